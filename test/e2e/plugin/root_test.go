// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"strings"
	"testing"

	"c5c3.io/cinder-operator/internal/plugin/cli"
)

func TestMain_AnUnknownCommandFailsWithOneLine(t *testing.T) {
	got := run(t, "frobnicate")
	if want := "error: unknown command \"frobnicate\" for \"kubectl cinder\"\n"; got.Err != want || got.Code != cli.ExitFailed {
		t.Errorf("got %d %q, want %q", got.Code, got.Err, want)
	}
}

func TestMain_HelpNamesEveryCommand(t *testing.T) {
	got := run(t, "--help")
	if got.Code != cli.ExitOK || !strings.Contains(got.Out, "kubectl cinder [command]") {
		t.Errorf("got %d:\n%s", got.Code, got.Out)
	}
}

func TestMain_TheContextOfATargetIsNotAHub(t *testing.T) {
	for _, command := range []string{
		"backups -A", "status", "status -A", "status cinder", "report", "report cinder", "logs cinder api", "pause cinder", "stop cinder", "restart cinder api",
		"audit cinder", "test cinder", "apply-now cinder", "orphans list", "clusters list", "rollout status", "rollout forget production",
	} {
		t.Run(command, func(t *testing.T) {
			got := runAs(t, lab.Targets["edge-1"].Kubeconfig, strings.Fields(command)...)
			if got.Code == cli.ExitOK || !strings.Contains(got.Err, "Choose the context of the hub with --context") {
				t.Errorf("got %d:\n%s", got.Code, got.Err)
			}
		})
	}
}
