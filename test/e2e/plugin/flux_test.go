// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fluxcd/pkg/ssa"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// flux applies an object to the hub as Flux's kustomize-controller does, and returns the stored object.
func flux(t *testing.T, inGit client.Object) *unstructured.Unstructured {
	t.Helper()
	gvk, err := apiutil.GVKForObject(inGit, cli.Scheme)
	if err != nil {
		t.Fatal(err)
	}
	obj := &unstructured.Unstructured{}
	if obj.Object, err = runtime.DefaultUnstructuredConverter.ToUnstructured(inGit); err != nil {
		t.Fatal(err)
	}
	obj.SetGroupVersionKind(gvk)
	delete(obj.Object, "status")
	const controller = "kustomize-controller"
	opts := ssa.DefaultApplyOptions()
	opts.Cleanup.Annotations = []string{corev1.LastAppliedConfigAnnotation}
	opts.Cleanup.FieldManagers = []ssa.FieldManager{{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationApply}}
	for _, prefix := range []string{"kubectl", "before-first-apply", controller} {
		opts.Cleanup.FieldManagers = append(opts.Cleanup.FieldManagers, ssa.FieldManager{Name: prefix, OperationType: metav1.ManagedFieldsOperationUpdate})
	}
	manager := ssa.NewResourceManager(lab.Hub.Client, nil, ssa.Owner{Field: controller, Group: "kustomize.toolkit.fluxcd.io"})
	if _, err := manager.ApplyAll(t.Context(), []*unstructured.Unstructured{obj}, opts); err != nil {
		t.Fatal(err)
	}
	lab.Hub.Get(t, client.ObjectKeyFromObject(obj), obj)
	return obj
}

func kubectlOn(t *testing.T, obj *unstructured.Unstructured, verb string, args ...string) {
	t.Helper()
	lab.Run(t, append([]string{"kubectl", "hub", "--", verb, obj.GetKind(), obj.GetName(), "-n", obj.GetNamespace()}, args...)...)
}

// No operator runs.
func TestFlux_KeepsThePauseOfThePlugin(t *testing.T) {
	inGit := harness.Cinder(lab.Namespace(t, "flux-plugin"), "cinder", "edge-1")
	stored := flux(t, inGit)
	t.Cleanup(func() { lab.Remove(t, stored) })
	if got := run(t, "pause", "cinder", "-n", inGit.Namespace, "--reason", "repair", "--wait=false"); got.Code != cli.ExitOK {
		t.Fatal(got.both())
	}
	kubectlOn(t, stored, "annotate", "example.org/removed=true")
	kubectlOn(t, stored, "annotate", "example.org/kept=true", "--field-manager=flux-client-side-apply")
	want := map[string]string{v1alpha1.AnnotationPaused: "true", v1alpha1.AnnotationPausedReason: "repair", "example.org/kept": "true"}
	if got := flux(t, inGit).GetAnnotations(); !maps.Equal(got, want) {
		t.Errorf("annotations %v, want %v", got, want)
	}
}

func TestFlux_KeepsTheAnnotationsOfKubectlThatTheOperatorReads(t *testing.T) {
	lab.StartOperator(t)
	cinder := harness.Cinder(lab.Namespace(t, "flux-kubectl"), "cinder", "edge-1")
	rollout := &v1alpha1.CinderRollout{Namespace: harness.ClustersNamespace, Name: "from-git"}
	rollout.Spec.Namespaces = []string{cinder.Namespace}
	for inGit, keys := range map[client.Object][]string{
		rollout: {v1alpha1.AnnotationSuspended, v1alpha1.AnnotationApprove, v1alpha1.AnnotationResume},

		cinder: {v1alpha1.AnnotationPaused, v1alpha1.AnnotationPausedReason, v1alpha1.AnnotationAcceptCluster, v1alpha1.AnnotationAbandonChildren, v1alpha1.AnnotationApplyNow},

		harness.Backend(cinder, "nfs"): {v1alpha1.AnnotationDetachWithVolumes, v1alpha1.AnnotationAbandonChildren},
	} {
		stored := flux(t, inGit)
		t.Cleanup(func() { lab.Remove(t, stored) })
		want := map[string]string{}
		set, unset := []string{"example.org/removed=true"}, []string{}
		for _, key := range keys {
			want[key], set, unset = "true", append(set, key+"=true"), append(unset, key+"-")
		}
		kubectlOn(t, stored, "annotate", set...)
		harness.Eventually(t, 30*time.Second, "the operator manages the annotations", func(ctx context.Context) error {
			if err := lab.Hub.Client.Get(ctx, client.ObjectKeyFromObject(stored), stored); err != nil {
				return err
			}
			if !slices.ContainsFunc(stored.GetManagedFields(), func(e metav1.ManagedFieldsEntry) bool {
				return e.Operation == metav1.ManagedFieldsOperationApply && strings.HasPrefix(e.Manager, "cinder-operator")
			}) {
				return fmt.Errorf("managed fields: %v", stored.GetManagedFields())
			}
			return nil
		})
		got := flux(t, inGit).GetAnnotations()
		if _, abandons := want[v1alpha1.AnnotationAbandonChildren]; abandons {
			want[v1alpha1.AnnotationAbandonUntil] = stored.GetAnnotations()[v1alpha1.AnnotationAbandonUntil]
		}
		if !maps.Equal(got, want) {
			t.Errorf("%s has the annotations %v, want %v", stored.GetKind(), got, want)
		}

		kubectlOn(t, stored, "annotate", unset...)
		harness.Eventually(t, 30*time.Second, "the annotations are gone, with the expiry", func(context.Context) error {
			if got := flux(t, inGit).GetAnnotations(); len(got) > 0 {
				return fmt.Errorf("%s has the annotations %v", stored.GetKind(), got)
			}
			return nil
		})
	}
}

// Git has only the list of namespaces, and the plugin adds the credential and the label.
func TestFlux_KeepsTheRegistrationOfThePlugin(t *testing.T) {
	edge := lab.Targets["edge-2"]
	bare(t, edge)
	lab.StartOperator(t, harness.QuickProbes()...)
	inGit := &corev1.Secret{
		Namespace: harness.ClustersNamespace, Name: "from-git",
		Data: map[string][]byte{v1alpha1.RegistrationKeyAllowedNamespaces: []byte("default\r\nkube-public,\r\n")},
	}
	stored := flux(t, inGit)
	t.Cleanup(func() { lab.Remove(t, stored) })
	if got := register(t, "from-git", edge, "--force", "--namespaces", ",\n"); got.Code != cli.ExitFailed || !strings.Contains(got.Err, "namespaces is empty") {
		t.Fatalf("a list without a name: %d\n%s", got.Code, got.both())
	}
	if got := register(t, "from-git", edge, "--force", "--namespaces", "default\nkube-public,"); got.Code != cli.ExitOK {
		t.Fatal(got.both())
	}
	flux(t, inGit)
	secret := &corev1.Secret{}
	lab.Hub.Get(t, client.ObjectKeyFromObject(inGit), secret)
	if secret.Labels[v1alpha1.LabelKubeconfig] != "true" || len(secret.Data[v1alpha1.RegistrationKeyKubeconfig]) == 0 {
		t.Errorf("the registration has the labels %v and the keys %v", secret.Labels, slices.Sorted(maps.Keys(secret.Data)))
	}
	if got := string(secret.Data[v1alpha1.RegistrationKeyNamespaces]); got != "default,kube-public" {
		t.Errorf("namespaces %q", got)
	}
	if got := run(t, "clusters", "remove", "from-git", "--target-kubeconfig", edge.Kubeconfig); got.Code != cli.ExitOK {
		t.Error(got.both())
	}
}
