// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	kwait "k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

var gvkCluster = schema.GroupVersionKind{Group: "cluster.x-k8s.io", Version: "v1beta2", Kind: "Cluster"}

// clusterCRD lets the hub serve Clusters. No controller of Cluster API runs.
func clusterCRD(t *testing.T) {
	t.Helper()
	crds := []*apiextensionsv1.CustomResourceDefinition{{
		Name: "clusters." + gvkCluster.Group,
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: gvkCluster.Group, Scope: apiextensionsv1.NamespaceScoped,
			Names: apiextensionsv1.CustomResourceDefinitionNames{Plural: "clusters", Singular: "cluster", Kind: "Cluster", ListKind: "ClusterList"},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
				Name: gvkCluster.Version, Served: true, Storage: true,
				Subresources: &apiextensionsv1.CustomResourceSubresources{Status: &apiextensionsv1.CustomResourceSubresourceStatus{}},
				Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{
					Type: "object", XPreserveUnknownFields: new(true),
				}},
			}},
		},
	}}
	if _, err := envtest.InstallCRDs(hubConfig, envtest.CRDInstallOptions{CRDs: crds}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := envtest.UninstallCRDs(hubConfig, envtest.CRDInstallOptions{CRDs: crds}); err != nil {
			t.Error(err)
		}
		err := kwait.PollUntilContextTimeout(context.Background(), 20*time.Millisecond, 10*time.Second, true, func(ctx context.Context) (bool, error) {
			err := hubAdmin.Get(ctx, client.ObjectKeyFromObject(crds[0]), &apiextensionsv1.CustomResourceDefinition{})
			return apierrors.IsNotFound(err), client.IgnoreNotFound(err)
		})
		if err != nil {
			t.Errorf("the CRD stays: %v", err)
		}
	})
}

func (f *fleet) cluster(name string, annotations map[string]string) *unstructured.Unstructured {
	f.t.Helper()
	c := &unstructured.Unstructured{}
	c.SetGroupVersionKind(gvkCluster)
	c.SetNamespace(f.namespace)
	c.SetName(name)
	c.SetLabels(map[string]string{v1alpha1.LabelTarget: "true"})
	c.SetAnnotations(annotations)
	if err := hubAdmin.Create(f.t.Context(), c); err != nil {
		f.t.Fatal(err)
	}
	return c
}

func (f *fleet) initialize(c *unstructured.Unstructured) {
	f.t.Helper()
	if err := unstructured.SetNestedField(c.Object, true, "status", "initialization", "controlPlaneInitialized"); err != nil {
		f.t.Fatal(err)
	}
	if err := hubAdmin.Status().Update(f.t.Context(), c); err != nil {
		f.t.Fatal(err)
	}
}

// capiSecret creates the Secret in which Cluster API stores the kubeconfig of a cluster.
func (f *fleet) capiSecret(name string, kubeconfig []byte) {
	f.t.Helper()
	s := &corev1.Secret{}
	s.Namespace, s.Name = f.namespace, name+"-kubeconfig"
	s.Labels = map[string]string{"cluster.x-k8s.io/cluster-name": name}
	s.Data = map[string][]byte{"value": kubeconfig}
	if err := hubAdmin.Create(f.t.Context(), s); err != nil {
		f.t.Fatal(err)
	}
}

func TestClusterAPI_RegistersOnceTheControlPlaneIsReady(t *testing.T) {
	f := newFleet(t)
	f.unavailable("edge", CauseNotRegistered)
	clusterCRD(t)
	c := f.cluster("edge", map[string]string{
		v1alpha1.AnnotationAllowedNamespaces: "default", v1alpha1.AnnotationAPIServerCIDRs: "192.0.2.0/24, 2001:db8::/64",
	})
	f.shows("edge", v1alpha1.ConditionAccepted, v1alpha1.ReasonKubeconfigMissing)
	f.initialize(c)
	if message := f.unavailable("edge", CauseRefused); !strings.Contains(message, "Cluster "+f.namespace+"/edge") {
		t.Errorf("message %q", message)
	}
	f.capiSecret("edge", kubeconfig(t, targetConfig, ""))
	target := f.connected("edge")
	if cidrs, err := target.APIServerCIDRs(t.Context()); err != nil || !slices.Equal(cidrs, []string{"192.0.2.0/24", "2001:db8::/64"}) {
		t.Errorf("the API servers are at %v (%v), not where the annotation says", cidrs, err)
	}
	if _, err := f.resolve("edge", "other"); err == nil {
		t.Error("the annotation that limits who may use it is not heeded")
	}
	tc := f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
	if tc.Status.Source != v1alpha1.TargetClusterSourceClusterAPI || len(tc.OwnerReferences) != 1 || tc.OwnerReferences[0].Kind != "Cluster" {
		t.Errorf("source %s, owners %+v", tc.Status.Source, tc.OwnerReferences)
	}

	if !f.Unprepared("edge") || f.Unprepared("") {
		t.Error("only the cluster with the kubeconfig of Cluster API is unprepared")
	}

	secret := &corev1.Secret{Namespace: f.namespace, Name: "edge-kubeconfig"}
	if err := hubAdmin.Delete(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	f.unavailable("edge", CauseRefused)
	f.capiSecret("edge", kubeconfig(t, targetConfig, ""))
	f.connected("edge")

	c.SetLabels(nil)
	if err := hubAdmin.Update(t.Context(), c); err != nil {
		t.Fatal(err)
	}
	f.unavailable("edge", CauseNotRegistered)
}

// Cluster API sets no status.initialization.controlPlaneInitialized for such a Cluster.
func TestClusterAPI_WithoutControlPlaneRefWaitsForTheCondition(t *testing.T) {
	clusterCRD(t)
	f := newFleet(t)
	f.capiSecret("edge", kubeconfig(t, targetConfig, ""))
	c := f.cluster("edge", nil)
	report := func(initialized string) {
		c.Object["status"] = map[string]any{"conditions": []any{
			map[string]any{"type": "InfrastructureReady", "status": "True"},
			map[string]any{"type": "ControlPlaneInitialized", "status": initialized},
		}}
		if err := hubAdmin.Status().Update(t.Context(), c); err != nil {
			t.Fatal(err)
		}
	}
	report("True")
	f.connected("edge")
	// In the other order, the refusal could come from the Cluster without a status.
	report("False")
	f.unavailable("edge", CauseRefused)
}

func TestClusterAPI_NamesTheMissingKeyOfTheSecret(t *testing.T) {
	clusterCRD(t)
	f := newFleet(t)
	secret := &corev1.Secret{Namespace: f.namespace, Name: "edge-kubeconfig"}
	if err := hubAdmin.Create(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	f.initialize(f.cluster("edge", nil))
	testenv.Within(t, soon, "the refusal of a Secret without its key", func(context.Context) error {
		const want = `Secret edge-kubeconfig has no data under the key "value"`
		if message := f.unavailable("edge", CauseRefused); !strings.Contains(message, want) {
			return fmt.Errorf("message %q, want %q", message, want)
		}
		return nil
	})
}

func TestClusterAPI_SecretOfTheSameNameTakesPrecedence(t *testing.T) {
	clusterCRD(t)
	f := newFleet(t)
	c := f.cluster("edge", nil)
	f.initialize(c)
	f.capiSecret("edge", kubeconfig(t, targetConfig, ""))
	f.connected("edge")

	secret := f.register("edge", kubeconfig(t, targetConfig, ""), map[string]string{"allowedNamespaces": "default"})
	testenv.Within(t, soon, "the Secret to replace the Cluster as the source", func(ctx context.Context) error {
		tc, err := f.targetCluster("edge")
		if err != nil {
			return err
		}
		accepted := meta.FindStatusCondition(tc.Status.Conditions, v1alpha1.ConditionAccepted)
		if tc.Status.Source != v1alpha1.TargetClusterSourceSecret || !strings.Contains(accepted.Message, "Cluster "+f.namespace+"/edge") {
			return fmt.Errorf("source %s, Accepted %q: %w", tc.Status.Source, accepted.Message, errNotYet)
		}
		return nil
	})
	if got := f.awaitRecorded("Cluster/edge Warning ClusterRefused The Secret " + f.namespace + "/edge"); len(got) != 1 {
		t.Errorf("events: %v", f.recorded(""))
	}
	f.connected("edge")

	if err := hubAdmin.Delete(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	testenv.Within(t, soon, "the source is Cluster API", func(ctx context.Context) error {
		tc, err := f.targetCluster("edge")
		if err != nil {
			return err
		}
		if tc.Status.Source != v1alpha1.TargetClusterSourceClusterAPI {
			return errNotYet
		}
		return nil
	})
	f.connected("edge")
	f.awaitUp("edge", v1alpha1.TargetClusterSourceClusterAPI, 1)
	if len(f.recorded("ClusterDisconnected")) != 0 {
		t.Errorf("events: %v", f.recorded(""))
	}
}
