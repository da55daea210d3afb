// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	// privateName is the name of the objects in a namespace that the tenant has no access to.
	privateName = "private"
	// privateText is the content of these objects.
	privateText = "text-of-another-tenant"
)

// The tenant may write custom resources in one namespace of the hub, and all objects in the
// namespace of the same name on the targets. The webhooks are off.
func TestTenant_UsesOnlyWhatItIsAllowed(t *testing.T) {
	closed, open := lab.Targets["edge-1"], lab.Targets["edge-2"]
	owner, tenant, private := lab.Namespace(t, "tenant-a", closed, open), lab.Namespace(t, "tenant-b", closed, open), lab.Namespace(t, "tenant-c", closed, open)
	deleteNamespaceAtEnd(t, tenant, closed)
	installCRDs(t, closed, "mariadb-operator")
	installCRDs(t, open, "external-secrets", "gateway-api", "mariadb-operator", "rabbitmq")
	store := customObject("external-secrets.io/v1", "ClusterSecretStore", "", v1alpha1.DefaultSecretStoreName, map[string]any{"provider": map[string]any{"fake": map[string]any{"data": []any{}}}})
	createWithStatus(t, open, store, map[string]any{"conditions": []any{map[string]any{
		"type": "Ready", "status": "True", "reason": "Test", "message": "set by the test", "lastTransitionTime": "2026-01-01T00:00:00Z",
	}}})
	createPrivateObjects(t, open, private)

	lab.StartOperator(t)
	lab.Register(t, "closed", closed, func(s *corev1.Secret) { s.Data[v1alpha1.RegistrationKeyAllowedNamespaces] = []byte(owner) })
	lab.Register(t, "open", open)
	victim := deploy(t, lab, harness.Cinder(owner, "victim", "open"))
	before := children(t, open, victim)
	marks := []harness.Mark{lab.Hub.Mark(t), closed.Mark(t), open.Mark(t)}

	t.Run("a cluster that admits another namespace", func(t *testing.T) {
		mark := closed.Mark(t)
		thief := harness.Cinder(tenant, "thief", "closed")
		backend, backups := lab.Deploy(t, thief)
		for obj, typ := range map[client.Object]string{
			thief: v1alpha1.ConditionSecretsReady, backend: v1alpha1.ConditionCredentialsReady, backups: v1alpha1.ConditionCredentialsReady,
		} {
			lab.WaitFor(t, harness.ReadyTimeout, obj, harness.Want{
				Type: typ, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonTargetClusterUnavailable, Message: "does not admit Cinders of namespace",
			})
		}
		expectNoRequestsFor(t, mark, tenant)
	})
	t.Run("the deletion of children on such a cluster", func(t *testing.T) {
		// These children belong to an operator on the cluster itself, or this hub created them
		// before the registration excluded the tenant.
		labels := map[string]string{"openstack.c5c3.io/owner-kind": "Cinder", "openstack.c5c3.io/owner-name": "thief-of-data", "openstack.c5c3.io/owner-namespace": tenant}
		database := customObject("k8s.mariadb.com/v1alpha1", "Database", tenant, "thief-of-data", map[string]any{"name": "cinder", "mariaDbRef": map[string]any{"name": "mariadb"}})
		database.SetLabels(maps.Clone(labels))
		labels["openstack.c5c3.io/owner-hub"] = string(lab.Hub.UID(t))
		config := &corev1.ConfigMap{Namespace: tenant, Name: "thief-of-data", Labels: labels}
		closed.Create(t, database)
		closed.Create(t, config)
		mark := closed.Mark(t)
		thief := harness.Cinder(tenant, "thief-of-data", "closed")
		thief.Finalizers = []string{v1alpha1.FinalizerCinder, v1alpha1.FinalizerRemoteChildren}
		lab.Hub.Create(t, thief)
		lab.Hub.Delete(t, thief)
		lab.Hub.WaitGone(t, harness.ReadyTimeout, thief)
		closed.Get(t, keyOf(database), database)
		closed.Get(t, keyOf(config), config)
		expectNoRequestsFor(t, mark, tenant)
	})
	t.Run("names that the schema refuses", func(t *testing.T) {
		elsewhere := "../../" + private + "/secrets/" + privateName
		for field, change := range map[string]func(*v1alpha1.CinderSpec){
			"spec.database.secretRef.name":    func(s *v1alpha1.CinderSpec) { s.Database.SecretRef.Name = elsewhere },
			"spec.messaging.secretRef.name":   func(s *v1alpha1.CinderSpec) { s.Messaging.SecretRef.Name = private + "/" + privateName },
			"spec.targetClusterRef.name":      func(s *v1alpha1.CinderSpec) { s.TargetClusterRef.Name = "../open" },
			"spec.serviceUser.secretRef.name": func(s *v1alpha1.CinderSpec) { withKeystone(s, elsewhere) },
			"spec.messaging.tls.caBundleSecretRef.name": func(s *v1alpha1.CinderSpec) {
				s.Messaging.TLS = &v1alpha1.MessagingTLSSpec{CABundleSecretRef: v1alpha1.SecretRefSpec{Name: elsewhere}}
			},
			"spec.database.tls.caBundleSecretRef.name": func(s *v1alpha1.CinderSpec) {
				s.Database.TLS = &v1alpha1.DatabaseTLSSpec{Mode: "verify-ca", CABundleSecretRef: &v1alpha1.SecretRefSpec{Name: elsewhere}}
			},
		} {
			thief := harness.Cinder(tenant, "refused", "open")
			change(&thief.Spec)
			if err := lab.Hub.Client.Create(t.Context(), thief, client.DryRunAll); !apierrors.IsInvalid(err) || !strings.Contains(err.Error(), field) {
				t.Errorf("%s: %v", field, err)
			}
		}
	})
	t.Run("objects of another namespace", func(t *testing.T) { nameObjectsOf(t, open, tenant, private) })
	t.Run("another tenant's Cinder", func(t *testing.T) {
		for _, name := range []string{victim.Name, owner + "/" + victim.Name, "../" + owner + "/" + victim.Name} {
			parent := victim.DeepCopy()
			parent.Namespace, parent.Name = tenant, name
			backend := harness.Backend(parent, "thief-"+fmt.Sprint(len(name)))
			lab.Hub.Create(t, backend)
			t.Cleanup(func() { lab.Remove(t, backend) })
			lab.WaitFor(t, harness.ReadyTimeout, backend, harness.Want{Type: v1alpha1.ConditionCredentialsReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonWaitingForParent})
		}
		namesake := deploy(t, lab, harness.Cinder(tenant, victim.Name, "open"))
		lab.Hub.Delete(t, namesake.DeepCopy())
		lab.Hub.WaitGone(t, harness.ReadyTimeout, namesake)
		expectChildren(t, open, victim, before)
	})
	for _, m := range marks {
		expectNoRequestsFor(t, m, private)
	}
}

// nameObjectsOf creates Cinders of the tenant that name objects in another namespace. It uses every
// field for which the schema accepts such a value.
func nameObjectsOf(t *testing.T, on *harness.Cluster, tenant, private string) {
	t.Helper()
	path := func(resource string) string { return "../../" + private + "/" + resource + "/" + privateName }
	bus := customObject("rabbitmq.com/v1beta1", "RabbitmqCluster", tenant, "lying", map[string]any{})
	createWithStatus(t, on, bus, map[string]any{
		"conditions":  []any{},
		"defaultUser": map[string]any{"secretReference": map[string]any{"name": privateName, "namespace": private, "keys": map[string]any{}}},
	})
	secrets := func(reason string) harness.Want {
		return harness.Want{Type: v1alpha1.ConditionSecretsReady, Status: metav1.ConditionFalse, Reason: reason}
	}
	attempts := map[string]struct {
		change func(*v1alpha1.CinderSpec)
		want   harness.Want
	}{
		"policy": {func(s *v1alpha1.CinderSpec) {
			s.PolicyOverrides = &v1alpha1.PolicySpec{ConfigMapRef: &v1alpha1.ConfigMapRefSpec{Name: path("configmaps")}}
		}, secrets(v1alpha1.ReasonConfigError)},
		"store": {func(s *v1alpha1.CinderSpec) {
			s.SecretStoreRef = &v1alpha1.SecretStoreRefSpec{Kind: v1alpha1.SecretStoreKindNamespaced, Name: path("secretstores")}
		}, secrets(v1alpha1.ReasonSecretStoreNotReady)},
		"bus": {func(s *v1alpha1.CinderSpec) {
			s.Messaging = v1alpha1.MessagingSpec{ClusterRef: &v1alpha1.ClusterRefSpec{Name: path("rabbitmqclusters")}}
		}, secrets(v1alpha1.ReasonWaitingForMessagingCredentials)},
		"user-of-the-bus": {func(s *v1alpha1.CinderSpec) {
			s.Messaging = v1alpha1.MessagingSpec{ClusterRef: &v1alpha1.ClusterRefSpec{Name: bus.GetName()}}
		}, secrets(v1alpha1.ReasonWaitingForMessagingCredentials)},
		"database": {func(s *v1alpha1.CinderSpec) {
			s.Database.Host, s.Database.ClusterRef = "", &v1alpha1.ClusterRefSpec{Name: path("mariadbs")}
		}, secrets(v1alpha1.ReasonWaitingForDBCredentials)},
		"gateway": {func(s *v1alpha1.CinderSpec) {
			withKeystone(s, "cinder-db")
			s.Gateway = &v1alpha1.GatewaySpec{ParentRef: v1alpha1.GatewayParentRefSpec{Name: privateName, Namespace: private}, Hostname: "volume.example.org"}
		}, harness.Want{Type: v1alpha1.ConditionHTTPRouteReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonHTTPRouteNotAccepted}},
	}
	cinders := map[string]*v1alpha1.Cinder{}
	for name, a := range attempts {
		cinders[name] = harness.Cinder(tenant, name, "open")
		a.change(&cinders[name].Spec)
		lab.Deploy(t, cinders[name])
	}
	for name, a := range attempts {
		t.Run(name, func(t *testing.T) { lab.WaitFor(t, 2*harness.ReadyTimeout, cinders[name], a.want) })
	}
	configs, copies := &corev1.ConfigMapList{}, &corev1.SecretList{}
	if err := errors.Join(on.Client.List(t.Context(), configs, client.InNamespace(tenant)), on.Client.List(t.Context(), copies, client.InNamespace(tenant))); err != nil {
		t.Fatal(err)
	}
	for _, m := range configs.Items {
		if strings.Contains(fmt.Sprint(m.Data), privateText) {
			t.Errorf("ConfigMap %s has content from namespace %s", m.Name, private)
		}
	}
	for _, s := range copies.Items {
		if strings.Contains(fmt.Sprintf("%s", s.Data), privateText) {
			t.Errorf("Secret %s has content from namespace %s", s.Name, private)
		}
	}
}

func withKeystone(s *v1alpha1.CinderSpec, secret string) {
	s.KeystoneEndpoint = "https://keystone.example.org/v3"
	s.ServiceUser = &v1alpha1.ServiceUserSpec{SecretRef: v1alpha1.SecretRefSpec{Name: secret, Key: "password"}}
}

// createPrivateObjects creates a Secret and a ConfigMap in a namespace without Cinders.
func createPrivateObjects(t *testing.T, c *harness.Cluster, namespace string) {
	t.Helper()
	meta := metav1.ObjectMeta{Namespace: namespace, Name: privateName}
	c.Create(t, &corev1.Secret{ObjectMeta: meta, StringData: map[string]string{
		"username": "cinder", "password": privateText, "host": "rabbitmq.example.org", "port": "5672", "transport_url": "rabbit://cinder:" + privateText + "@rabbitmq:5672/",
	}})
	c.Create(t, &corev1.ConfigMap{ObjectMeta: meta, Data: map[string]string{"policy.yaml": `"volume:get": "` + privateText + `"`}})
}

// expectNoRequestsFor fails the test for each request of the operator that names a namespace. It
// ignores custom resources of the operator and events.
func expectNoRequestsFor(t *testing.T, since harness.Mark, namespace string) {
	t.Helper()
	for _, r := range since.Requests(t) {
		if strings.Contains(r.RequestURI, namespace) && r.ObjectRef.APIGroup != v1alpha1.GroupVersion.Group && r.ObjectRef.Resource != "events" {
			t.Errorf("the operator sent a request for namespace %s: %s %s", namespace, r.Verb, r.RequestURI)
		}
	}
}

// installCRDs installs CRDs of other operators until the end of the test.
func installCRDs(t *testing.T, c *harness.Cluster, names ...string) {
	t.Helper()
	lab.Run(t, append([]string{"crds", c.Name}, names...)...)
	t.Cleanup(func() { lab.Run(t, append([]string{"crds", c.Name, "--remove"}, names...)...) })
}

func customObject(apiVersion, kind, namespace, name string, spec map[string]any) *unstructured.Unstructured {
	u := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
	u.SetAPIVersion(apiVersion)
	u.SetKind(kind)
	u.SetNamespace(namespace)
	u.SetName(name)
	return u
}

// createWithStatus creates an object of another operator and sets its status. It repeats the
// request until the API server serves the new kind.
func createWithStatus(t *testing.T, c *harness.Cluster, obj *unstructured.Unstructured, status map[string]any) {
	t.Helper()
	harness.Eventually(t, time.Minute, "create "+obj.GetKind(), func(ctx context.Context) error { return c.Client.Create(ctx, obj) })
	obj.Object["status"] = status
	if err := c.Client.Status().Update(t.Context(), obj); err != nil {
		t.Fatal(err)
	}
}
