// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"os"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
)

func withoutKubeconfig(t *testing.T) *cli.Env {
	t.Setenv("KUBECONFIG", os.DevNull)
	return cli.New(genericiooptions.NewTestIOStreamsDiscard())
}

func TestFindProblems_NamesTheNextStepForEach(t *testing.T) {
	condition := func(kind string, status metav1.ConditionStatus, reason string) metav1.Condition {
		return metav1.Condition{Type: kind, Status: status, Reason: reason, Message: "because"}
	}
	accepted := condition(v1alpha1.ConditionAccepted, metav1.ConditionTrue, v1alpha1.ReasonAccepted)
	connected := condition(v1alpha1.ConditionConnected, metav1.ConditionTrue, v1alpha1.ReasonConnected)
	cinder := v1alpha1.Cinder{Namespace: "openstack", Name: "cinder"}
	const register = "kubectl cinder clusters register edge-1 --target-context edge-1"
	for _, tc := range []struct {
		name   string
		status v1alpha1.TargetClusterStatus
		want   []string
	}{
		{"a cluster that serves", v1alpha1.TargetClusterStatus{Conditions: []metav1.Condition{accepted, connected}}, nil},
		{"an operator that has not reported", v1alpha1.TargetClusterStatus{}, []string{"kubectl cinder health"}},
		{
			"a refused address, which alone counts",
			v1alpha1.TargetClusterStatus{Conditions: []metav1.Condition{
				condition(v1alpha1.ConditionAccepted, metav1.ConditionFalse, v1alpha1.ReasonLocalAddressRefused),
				condition(v1alpha1.ConditionConnected, metav1.ConditionUnknown, v1alpha1.ReasonPending),
			}},
			[]string{register + " --server https://HOST:PORT"},
		},
		{
			"a token that is not accepted",
			v1alpha1.TargetClusterStatus{Conditions: []metav1.Condition{accepted, condition(v1alpha1.ConditionConnected, metav1.ConditionFalse, v1alpha1.ReasonUnauthorized)}},
			[]string{register},
		},
		{
			"a kubeconfig of Cluster API that is not accepted",
			v1alpha1.TargetClusterStatus{
				Source:     v1alpha1.TargetClusterSourceClusterAPI,
				Conditions: []metav1.Condition{accepted, condition(v1alpha1.ConditionConnected, metav1.ConditionFalse, v1alpha1.ReasonUnauthorized)},
			},
			[]string{"kubectl describe clusters.cluster.x-k8s.io edge-1 -n c5c3-clusters"},
		},
		{
			"missing permissions",
			v1alpha1.TargetClusterStatus{
				Conditions:         []metav1.Condition{accepted, connected},
				MissingPermissions: []v1alpha1.MissingPermission{{Verb: "patch", Group: "apps", Resource: "deployments"}},
			},
			[]string{register},
		},
		{
			"a Cinder of a namespace that is not listed",
			v1alpha1.TargetClusterStatus{
				Conditions: []metav1.Condition{accepted, connected}, AllowedNamespaces: []string{"staging"}, Namespaces: []string{"staging"},
			},
			[]string{
				register + " --allowed-namespaces openstack,staging",
				register + " --namespaces openstack,staging",
			},
		},
		{
			"a Cinder on a cluster that admits none",
			v1alpha1.TargetClusterStatus{Conditions: []metav1.Condition{accepted, connected}, Admits: v1alpha1.AdmitsNone},
			[]string{register + " --allowed-namespaces openstack"},
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			target := &v1alpha1.TargetCluster{Namespace: "c5c3-clusters", Name: "edge-1", Status: tc.status}
			var got []string
			for _, p := range findProblems(target, []v1alpha1.Cinder{cinder}) {
				got = append(got, p.next.line(withoutKubeconfig(t), target.Name))
			}
			if !slices.Equal(got, tc.want) {
				t.Errorf("next steps:\n%s\nwant:\n%s", strings.Join(got, "\n"), strings.Join(tc.want, "\n"))
			}
		})
	}
}

func TestFindProblems_KeepsServedCindersInAFirstList(t *testing.T) {
	target := &v1alpha1.TargetCluster{Name: "edge-1", Status: v1alpha1.TargetClusterStatus{Admits: v1alpha1.AdmitsNone, Conditions: []metav1.Condition{
		{Type: v1alpha1.ConditionAccepted, Status: metav1.ConditionTrue}, {Type: v1alpha1.ConditionConnected, Status: metav1.ConditionTrue},
	}}}
	served, added := v1alpha1.Cinder{Namespace: "old", Name: "cinder"}, v1alpha1.Cinder{Namespace: "new", Name: "cinder"}
	served.Status.TargetCluster = &v1alpha1.TargetClusterStatusRef{Name: target.Name}
	if got := findProblems(target, []v1alpha1.Cinder{served}); len(got) > 0 {
		t.Errorf("a served Cinder has the problems %v", got)
	}
	got := findProblems(target, []v1alpha1.Cinder{served, added})
	if len(got) != 1 || !strings.HasSuffix(got[0].what, ": new/cinder") || got[0].next.command != " --allowed-namespaces new,old" {
		t.Errorf("got %v", got)
	}
}

func TestFindProblems_NamesTheCausesThatCindersReport(t *testing.T) {
	target := &v1alpha1.TargetCluster{Name: "edge-1", Status: v1alpha1.TargetClusterStatus{Conditions: []metav1.Condition{
		{Type: v1alpha1.ConditionAccepted, Status: metav1.ConditionTrue}, {Type: v1alpha1.ConditionConnected, Status: metav1.ConditionTrue},
	}}}
	cinder := func(namespace, name string, cause v1alpha1.Cause) v1alpha1.Cinder {
		c := v1alpha1.Cinder{Namespace: namespace, Name: name}
		c.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionSecretsReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonTargetClusterUnavailable}}
		if cause != "" {
			c.Status.Causes = []v1alpha1.ConditionCause{{Condition: v1alpha1.ConditionSecretsReady, Cause: cause}}
		}
		return c
	}
	withoutCause := cinder("older", "cinder", "")
	type printed struct{ what, next string }
	want := []printed{
		{"the cluster has no namespace openstack, which these Cinders need: openstack/a, openstack/b", "kubectl --context edge-1 create namespace openstack"},
		{"the cluster is deleting the namespace volumes, which these Cinders need: volumes/cinder",
			"kubectl --context edge-1 wait --for=delete namespace/volumes --timeout=5m && kubectl --context edge-1 create namespace volumes"},
		{"the operator reports the cluster as unavailable for these Cinders: older/cinder", "kubectl describe cinders -n older"},
		{": moved/cinder", "kubectl cinder clusters register edge-1 --target-context edge-1"},
	}
	got := findProblems(target, []v1alpha1.Cinder{
		cinder("volumes", "cinder", v1alpha1.CauseNamespaceTerminating), cinder("moved", "cinder", v1alpha1.CauseAnotherCluster), withoutCause,
		cinder("openstack", "a", v1alpha1.CauseNamespaceMissing), cinder("openstack", "b", v1alpha1.CauseNamespaceMissing),
		{Namespace: "openstack", Name: "ready"},
	})
	env := withoutKubeconfig(t)
	if !slices.EqualFunc(got, want, func(g problem, w printed) bool {
		return strings.HasSuffix(g.what, w.what) && g.next.line(env, target.Name) == w.next
	}) {
		t.Errorf("got %v", got)
	}

	target.Status.Conditions[1].Status = metav1.ConditionFalse
	if got := findProblems(target, []v1alpha1.Cinder{withoutCause}); len(got) != 1 {
		t.Errorf("a cluster that is not connected has the problems %v, want one", got)
	}
}

func TestPermissionList_HasOneLineForEachResource(t *testing.T) {
	got := permissionList([]v1alpha1.MissingPermission{
		{Verb: "get", Resource: "secrets"}, {Verb: "list", Resource: "secrets"},
		{Verb: "patch", Group: "apps", Resource: "deployments", Namespace: "openstack"},
	})
	if want := "  get, list secrets\n  patch deployments.apps in namespace openstack"; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
