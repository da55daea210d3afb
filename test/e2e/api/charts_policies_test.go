// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func (l chartLab) testInlineNFSPolicy(t *testing.T) {
	target := l.Targets[edge]
	helm(t, target, "upgrade", "--install", "target-cluster-access", l.Chart("target-cluster-access"), "--set", "inlineNFSPolicy.enabled=true")
	t.Cleanup(func() {
		helm(t, target, "upgrade", "target-cluster-access", l.Chart("target-cluster-access"), "--reset-values")
	})
	create := func(ctx context.Context, ns, driver string) error {
		return target.Client.Create(ctx, &corev1.Pod{Namespace: ns, Name: "inline", Spec: corev1.PodSpec{
			Containers: []corev1.Container{{Name: "c", Image: "registry.example.org/c"}},
			Volumes:    []corev1.Volume{{Name: "v", CSI: &corev1.CSIVolumeSource{Driver: driver}}},
		}}, client.DryRunAll)
	}
	harness.Eventually(t, time.Minute, "only the namespaces of Cinders may mount exports", func(ctx context.Context) error {
		if err := create(ctx, "default", "nfs.csi.k8s.io"); !apierrors.IsForbidden(err) || !strings.Contains(err.Error(), "reserved for Cinder") {
			return fmt.Errorf("the answer for another namespace is %w", err)
		}
		return errors.Join(create(ctx, namespace, "nfs.csi.k8s.io"), create(ctx, "default", "other.example.org"))
	})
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
