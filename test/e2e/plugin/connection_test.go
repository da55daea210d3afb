// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"strings"
	"testing"

	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/internal/plugin/cli"
)

func environment(t *testing.T, args ...string) *cli.Env {
	t.Helper()
	env := cli.New(genericiooptions.NewTestIOStreamsDiscard())
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	env.AddFlags(flags)
	if err := flags.Parse(append([]string{"--kubeconfig", lab.Hub.Kubeconfig}, args...)); err != nil {
		t.Fatal(err)
	}
	return env
}

func TestTarget_IsReachedWithItsRegistration(t *testing.T) {
	edge := lab.Targets["edge-1"]
	lab.Register(t, "edge-1", edge)
	env := environment(t)
	hub, err := env.Hub()
	if err != nil {
		t.Fatal(err)
	}
	target, err := env.Target(t.Context(), hub, "edge-1")
	if err != nil {
		t.Fatal(err)
	}
	kubeSystem := &corev1.Namespace{}
	if err := target.Get(t.Context(), client.ObjectKey{Name: metav1.NamespaceSystem}, kubeSystem); err != nil {
		t.Fatal(err)
	}
	if kubeSystem.UID != edge.UID(t) {
		t.Error("another cluster answers")
	}
	if same, err := env.Target(t.Context(), hub, ""); same != hub || err != nil {
		t.Errorf("a Cinder without a target lives on the hub, got %v, %v", same, err)
	}
}

func TestTarget_SaysWhyItIsNotShown(t *testing.T) {
	lab.Register(t, "edge-1", lab.Targets["edge-1"])
	for _, c := range []struct {
		name, target string
		args         []string
		want         string
	}{
		{"not registered", "edge-9", nil, `target cluster "edge-9" is not registered: there is no Secret c5c3-clusters/edge-9 on the hub`},
		{"no right to read", "edge-1", []string{"--as", "somebody"}, `target cluster "edge-1": you have no permission to read its registration: secrets "edge-1" is forbidden`},
	} {
		t.Run(c.name, func(t *testing.T) {
			env := environment(t, c.args...)
			hub, err := env.Hub()
			if err != nil {
				t.Fatal(err)
			}
			if _, err = env.Target(t.Context(), hub, c.target); err == nil || !strings.HasPrefix(err.Error(), c.want) {
				t.Errorf("got %v, want %s", err, c.want)
			}
		})
	}
}
