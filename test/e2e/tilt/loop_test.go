// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package tilt

import (
	"bytes"
	"context"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// These steps are the same on the lab and in kind.

func (c checkout) waitForSamples(t *testing.T, logs func(string)) {
	logs("Successfully loaded Tiltfile")
	for _, resource := range []string{"edge-1: samples", "edge-2: samples"} {
		c.run(t, "wait", "--timeout=1m", "--for=create", "uiresource/"+resource)
		c.run(t, "wait", "--timeout="+(3*c.readyTimeout).String(), "--for=condition=Ready", "uiresource/"+resource)
	}
}

func (c checkout) editTheOperator(t *testing.T, l *harness.Lab, logs func(string)) {
	main, edited := filepath.Join(c.dir, "cmd", "cinder-operator", "main.go"), time.Now()
	write(t, main, read(t, main)+"\nfunc init() { println(\"the edited operator runs\") }\n")
	logs("the edited operator runs")
	l.WebhooksAnswer(t, c.readyTimeout)
	t.Logf("the operator answers %s after the edit", time.Since(edited).Round(100*time.Millisecond))
}

func (c checkout) clickTheButtons(t *testing.T, l *harness.Lab) {
	first, second := sample("edge-1"), sample("edge-2")
	c.click(t, "edge-1: stop")
	l.WaitFor(t, c.readyTimeout, first, harness.Want{Type: v1alpha1.ConditionSecretsReady, Reason: v1alpha1.ReasonTargetClusterUnavailable})
	c.click(t, "edge-1: start again")
	l.WaitReady(t, c.readyTimeout, first)

	before, after := &corev1.Secret{ObjectMeta: registration("edge-2")}, &corev1.Secret{}
	l.Hub.Get(t, client.ObjectKeyFromObject(before), before)
	c.click(t, "edge-2: rotate credentials")
	l.Hub.Get(t, client.ObjectKeyFromObject(before), after)
	if bytes.Equal(before.Data["kubeconfig"], after.Data["kubeconfig"]) {
		t.Error("the registration has the old token after the rotation")
	}

	// The upgrade on edge-2 needs the new token.
	c.click(t, "upgrade the samples to 2026.2")
	for _, cinder := range []*v1alpha1.Cinder{first, second} {
		l.WaitReady(t, c.readyTimeout, cinder)
		if cinder.Status.InstalledRelease != "2026.2" || cinder.Spec.Image.Tag != "2026.2" {
			t.Errorf("%s has the release %s and the tag %s, want 2026.2", cinder.Name, cinder.Status.InstalledRelease, cinder.Spec.Image.Tag)
		}
	}

	c.click(t, "restart the samples in waves")
	c.expectWaves(t, l, first, second)
}

// expectWaves waits until the rollout of the button has updated the canary, and then the other Cinder.
func (c checkout) expectWaves(t *testing.T, l *harness.Lab, canary, other *v1alpha1.Cinder) {
	t.Helper()
	rollout := &v1alpha1.CinderRollout{}
	harness.Eventually(t, 2*c.readyTimeout, "the rollout has updated both Cinders", func(ctx context.Context) error {
		err := l.Hub.Client.Get(ctx, client.ObjectKey{Namespace: harness.ClustersNamespace, Name: "samples"}, rollout)
		if err == nil && rollout.Status.Updated != 2 {
			err = fmt.Errorf("its status is %+v", rollout.Status)
		}
		return err
	})
	of := map[string]v1alpha1.RolloutCinderStatus{}
	for _, cinder := range rollout.Status.Cinders {
		of[cinder.Name] = cinder
	}
	if first, second := of[canary.Name], of[other.Name]; first.Wave != "canary" || second.Wave != "rest" || second.Since.Before(&first.Since) {
		t.Errorf("the rollout has the Cinders %+v, want %s in the wave canary before %s", rollout.Status.Cinders, canary.Name, other.Name)
	}
}
