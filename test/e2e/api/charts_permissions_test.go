// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"maps"
	"net/http"
	"strings"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// excused are the permissions that the audit logs of this test may lack. Each has the reason why
// the chart grants it.
var excused = map[string]string{
	"cinder.openstack.c5c3.io/cinders get":                  cacheIsBehind,
	"cinder.openstack.c5c3.io/cinderbackupbackends get":     cacheIsBehind,
	"cinder.openstack.c5c3.io/cinders/finalizers update":    "an API server with the admission plugin OwnerReferencesPermissionEnforcement checks it",
	"cinder.openstack.c5c3.io/targetclusters update":        "another registration with the same name becomes the owner of the TargetCluster",
	"cinder.openstack.c5c3.io/targetclusters delete":        "the garbage collector may delete it first",
	"cinder.openstack.c5c3.io/cinderrollouts create":        ownRollout,
	"cinder.openstack.c5c3.io/cinderrollouts patch":         "the operator keeps Flux from removing an annotation that kubectl has set",
	"cinder.openstack.c5c3.io/cinderrollouts/status update": ownRollout,
	"/serviceaccounts/token create":                         "only a registration with hub tokens needs it",
	"/events patch":                                         "the operator repeats an event",
	"apps/replicasets list":                                 "the operator looks for old revisions",
	"authentication.k8s.io/tokenreviews create":             readsMetrics,
	"authorization.k8s.io/subjectaccessreviews create":      readsMetrics,
}

const (
	cacheIsBehind = "the operator reads the object from the API server only if its cached copy may be outdated or missing"
	ownRollout    = "the operator of an earlier test may have created operator-update"
	readsMetrics  = "TestCharts/PrometheusReadsProtectedMetrics checks it"
)

// The charts grant exactly the permissions that the operator uses. This test checks the APIs that
// each cluster serves. TestEveryReasonIsReached checks the APIs of other projects.
func (l chartLab) testPermissions(t *testing.T) {
	l.install(t)
	target := l.Targets[edge]
	clusters := map[*harness.Cluster]harness.Mark{l.Hub: l.Hub.Mark(t), target: target.Mark(t)}
	// The operator of an earlier test may have left its Lease.
	l.Hub.Delete(t, &coordinationv1.Lease{Namespace: harness.SystemNamespace, Name: "cinder-operator.c5c3.io"})
	l.start(t)
	secret := &corev1.Secret{Namespace: harness.SystemNamespace, Name: harness.WebhookSecret}
	harness.Change(t, l.Hub, secret, func(s *corev1.Secret) { s.Data[corev1.TLSCertKey] = []byte("damaged") })
	registration := l.Register(t, edge, target, func(s *corev1.Secret) {
		s.Data[v1alpha1.RegistrationKeyNamespaces] = []byte(namespace)
	})
	l.Namespace(t, namespace, target)
	passed := t.Run("on the hub and the target", func(t *testing.T) {
		for name, c := range map[string]*harness.Cluster{"": l.Hub, edge: target} {
			t.Run(c.Name, func(t *testing.T) {
				t.Parallel()
				l.useEveryPermission(t, name, c)
			})
		}
	})
	if !passed {
		t.FailNow() // the audit logs lack the requests after the failure
	}
	l.Remove(t, registration)

	// Both clusters have the same rules for children. It is enough if the operator uses a
	// permission on one of them, because the garbage collector deletes most children on the hub.
	used, granted := usedPermissions(t, clusters), harness.Rights{}
	for c := range clusters {
		maps.Copy(granted, c.Granted(t).Served(t, c))
	}
	granted.ExpectUsed(t, used, excused)
}

// usedPermissions returns the permissions that the operator's account used since the marks. The
// test fails for each one that the charts do not grant.
func usedPermissions(t *testing.T, clusters map[*harness.Cluster]harness.Mark) harness.Rights {
	t.Helper()
	used := harness.Rights{}
	for c, begin := range clusters {
		expectNothingForbidden(t, begin)
		granted := c.Granted(t)
		for use := range begin.Rights(t) {
			used[use] = true
			everybodyMay := strings.HasPrefix(use, "authorization.k8s.io/selfsubject")
			if !granted[use] && !everybodyMay && use != "/ get" {
				t.Errorf("the operator used a permission on %s that the chart does not grant: %s", c.Name, use)
			}
		}
	}
	return used
}

func expectNothingForbidden(t *testing.T, begin harness.Mark) {
	t.Helper()
	for _, r := range begin.Requests(t) {
		if r.ResponseStatus.Code == http.StatusForbidden {
			t.Errorf("the API server rejected %s %s of the operator", r.Verb, r.RequestURI)
		}
	}
}

// useEveryPermission creates a Cinder on the cluster, makes it ready and deletes it. The operator
// needs each of its permissions for this.
func (l chartLab) useEveryPermission(t *testing.T, name string, c *harness.Cluster) {
	// The operator reads the API server's addresses from here for a NetworkPolicy. API servers on
	// loopback addresses do not write this object.
	c.Create(t, &discoveryv1.EndpointSlice{
		Namespace: metav1.NamespaceDefault, Name: "kubernetes",
		AddressType: discoveryv1.AddressTypeIPv4, Endpoints: []discoveryv1.Endpoint{{Addresses: []string{"192.0.2.1"}}},
	})
	class := &schedulingv1.PriorityClass{Name: "missing"}
	cinder := harness.Cinder(namespace, "rights-"+c.Name, name)
	cinder.Spec.Autoscaling = &v1alpha1.AutoscalingSpec{MaxReplicas: 5, TargetCPUUtilization: new(int32(80))}
	cinder.Spec.NetworkPolicy = &v1alpha1.NetworkPolicySpec{Ingress: []v1alpha1.NetworkPolicyIngressSource{{}}}
	cinder.Spec.Jobs = &v1alpha1.JobSpec{PriorityClassName: new(class.Name)}
	if c == l.Hub {
		// The webhooks require the class. The test deletes it before the first Job starts.
		c.Create(t, class)
	}
	backend, backup := l.Deploy(t, cinder)
	c.Delete(t, class)
	harness.CredentialSecrets(t, c, namespace)
	// Only an event contains the reason why a Job has no pod.
	l.WaitFor(t, 2*harness.ReadyTimeout, cinder, harness.Want{
		Type: v1alpha1.ConditionDatabaseReady, Reason: v1alpha1.ReasonDBSyncInProgress, Message: "no PriorityClass with name missing was found",
	})
	harness.Change(t, l.Hub, cinder, func(c *v1alpha1.Cinder) { c.Spec.Jobs = nil })
	l.waitReady(t, cinder, backend, backup)
	for _, obj := range []client.Object{backup, backend, cinder} {
		l.Hub.Delete(t, obj)
		l.Hub.WaitGone(t, harness.ReadyTimeout, obj)
	}
}
