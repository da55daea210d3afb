// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	discoveryv1 "k8s.io/api/discovery/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	storeVersion   = "external-secrets.io/v1"
	mariaDBVersion = "k8s.mariadb.com/v1alpha1"
	routeVersion   = "gateway.networking.k8s.io/v1"
	vpaVersion     = "autoscaling.k8s.io/v1"
)

var fakeStore = map[string]any{"spec": map[string]any{"provider": map[string]any{"fake": map[string]any{"data": []any{}}}}}

// installCollaborators installs the CRDs of all collaborators on the hub. It also creates the
// secret store that a Cinder uses by default.
func installCollaborators(t *testing.T, lab *harness.Lab) {
	t.Helper()
	lab.Run(t, "crds", harness.HubName, "external-secrets", "gateway-api", "mariadb-operator", "rabbitmq", "vpa")
	lab.Hub.Apply(t, "test", "e2e", "faults", "testdata", "definitions.yaml")
	store := newUnstructured("ClusterSecretStore", storeVersion, "", v1alpha1.DefaultSecretStoreName)
	store.Object["spec"] = fakeStore["spec"]
	harness.Eventually(t, harness.ReadyTimeout, "the hub serves secret stores", func(ctx context.Context) error {
		return client.IgnoreAlreadyExists(lab.Hub.Client.Create(ctx, store))
	})
	setReady(t, lab.Hub, store)
	// The operator needs the addresses of the API server for network policies. The API servers of
	// the lab do not publish theirs, because they run on a loopback address.
	lab.Hub.Create(t, &discoveryv1.EndpointSlice{
		Namespace: metav1.NamespaceDefault, Name: "kubernetes",
		AddressType: discoveryv1.AddressTypeIPv4, Endpoints: []discoveryv1.Endpoint{{Addresses: []string{"192.0.2.1"}}},
	})
}

const readBeforeWatch = "the operator reads the object directly until its watch has started; in this test, the watch is faster"

// unusedPermissions are missing in the audit log. The values are the reasons why the operator needs
// them anyway.
var unusedPermissions = map[string]string{
	"external-secrets.io/clustersecretstores get": readBeforeWatch,
	"external-secrets.io/secretstores get":        readBeforeWatch,
	"k8s.mariadb.com/mariadbs get":                readBeforeWatch,
	"memcached.c5c3.io/memcacheds get":            readBeforeWatch,
	"rabbitmq.com/rabbitmqclusters get":           readBeforeWatch,
}

// checkPermissionsUsed fails the test for each unused permission for the API of a collaborator.
// The tests of the charts check the other permissions.
func checkPermissionsUsed(t *testing.T, lab *harness.Lab, begin harness.Mark) {
	t.Helper()
	rights := lab.Hub.Granted(t)
	if served := rights.Served(t, lab.Hub); len(served) != len(rights) {
		t.Errorf("the hub serves the resources of only %d of %d permissions; install the other CRDs, too", len(served), len(rights))
	}
	checkedElsewhere := rights.Served(t, lab.Targets[onPlain])
	maps.DeleteFunc(rights, func(right string, _ bool) bool {
		return checkedElsewhere[right] || strings.HasPrefix(right, v1alpha1.GroupName+"/")
	})
	rights.ExpectUsed(t, begin.Rights(t), unusedPermissions)
}

// setReady sets the condition Ready of an object to true, as the operator of the collaborator would
// do.
func setReady(t testing.TB, c *harness.Cluster, obj *unstructured.Unstructured) {
	t.Helper()
	setStatus(t, c, obj, map[string]any{"conditions": []any{map[string]any{
		"type": "Ready", "status": "True", "reason": "Test", "message": "set by the test", "lastTransitionTime": metav1.Now().UTC().Format(time.RFC3339),
	}}})
}

// setStatus waits until an object exists, and sets its status.
func setStatus(t testing.TB, c *harness.Cluster, obj *unstructured.Unstructured, status map[string]any) {
	t.Helper()
	harness.Eventually(t, harness.ReadyTimeout, fmt.Sprintf("the status of %s %s", obj.GetKind(), obj.GetName()), func(ctx context.Context) error {
		if err := c.Client.Get(ctx, client.ObjectKeyFromObject(obj), obj); err != nil {
			return err
		}
		obj.Object["status"] = status
		return c.Client.Status().Update(ctx, obj)
	})
}

// breakTarget registers two API groups whose servers are missing, as if the pods of an aggregated
// API were down. It also removes the account's permission for the health check.
func breakTarget(t *testing.T, c *harness.Cluster) {
	t.Helper()
	for group, version := range map[string]string{"gateway.networking.k8s.io": "v1", "autoscaling.k8s.io": "v1"} {
		u := newUnstructured("APIService", "apiregistration.k8s.io/v1", "", version+"."+group)
		u.Object["spec"] = map[string]any{
			"group": group, "version": version, "groupPriorityMinimum": int64(1000), "versionPriority": int64(10), "insecureSkipTLSVerify": true,
			"service": map[string]any{"namespace": harness.SystemNamespace, "name": "missing"},
		}
		c.Create(t, u)
	}
	role := &rbacv1.ClusterRole{Name: "c5c3-system-cinder-operator"}
	harness.Change(t, c, role, func(r *rbacv1.ClusterRole) {
		r.Rules = slices.DeleteFunc(r.Rules, func(rule rbacv1.PolicyRule) bool { return slices.Contains(rule.Resources, "services/proxy") })
	})
}
