// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"context"
	"fmt"
	"os/exec"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func (l chartLab) testInlineNFSPolicy(t *testing.T) {
	target := l.Targets[edge]
	install := []string{"upgrade", "--install", "target-cluster-access", l.Chart("target-cluster-access"), "--reset-values", "--create-namespace"}
	helm(t, target, append(install, "--set", "inlineNFSPolicy.enabled=false")...)
	user := harness.InlineNFSUser(l.Namespace(t, "other-user", target))
	target.Create(t, user)
	out, err := exec.Command(harness.Tool(t, "helm"), append(install, "--kubeconfig", target.Kubeconfig, "--namespace", harness.SystemNamespace)...).CombinedOutput()
	if err == nil || !strings.Contains(string(out), "would refuse the pods of these namespaces: other-user.") {
		t.Errorf("beside another user of inline volumes: %v\n%s", err, out)
	}
	target.Delete(t, user)
	target.WaitGone(t, time.Minute, user)
	helm(t, target, install...)
	target.ExpectInlineNFS(t, []string{namespace}, user.Namespace)
}

func (l chartLab) testRegistrationWarnings(t *testing.T) {
	var warnings strings.Builder
	config := rest.CopyConfig(l.Hub.Config)
	config.WarningHandlerWithContext, config.WarningHandler = nil, rest.NewWarningWriter(&warnings, rest.WarningWriterOptions{})
	hub, err := client.New(config, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	harness.Eventually(t, time.Minute, "the hub names the key", func(ctx context.Context) error {
		err := hub.Create(ctx, &corev1.Secret{
			Namespace: harness.ClustersNamespace, Name: "typo", Labels: map[string]string{v1alpha1.LabelKubeconfig: "true"},
			StringData: map[string]string{"kubeconfig": "none", "allowed-namespaces": "team"},
		}, client.DryRunAll)
		if err == nil && !strings.Contains(warnings.String(), "ignores the keys allowed-namespaces.") {
			err = fmt.Errorf("the warnings are %q", warnings.String())
		}
		return err
	})
}
