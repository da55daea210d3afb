// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"net/url"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
	"c5c3.io/cinder-operator/test/testutil/leaks"
)

// credential returns a new password that no other text contains.
func (f *fleetSample) credential(of string) string {
	f.credentials[of] = "pa$$w&rd-of-the-" + strings.ReplaceAll(of, " ", "-")
	return f.credentials[of]
}

// changeCredentials gives the Cinder and its cluster new credentials of every kind. The operator
// refuses the first ones and reports the reasons.
func (f *fleetSample) changeCredentials() {
	refused := harness.Want{Type: v1alpha1.ConditionSecretsReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonWaitingForMessagingCredentials}
	f.setSecret("cinder-messaging", "transport_url", "amqp://cinder:"+url.QueryEscape(f.credential("refused bus"))+"@rabbitmq")
	lab.WaitFor(f, harness.ReadyTimeout, f.cinder, refused)
	f.registerRefusedCluster()
	// The conditions name the reasons only now.
	for where, text := range f.readable() {
		f.refusals["while credentials were refused, "+where] = text
	}

	bus := url.URL{Scheme: "rabbit", User: url.UserPassword("cinder", f.credential("bus")), Host: "rabbitmq.openstack.svc.cluster.local:5672", Path: "/"}
	f.edge.Create(f, &corev1.Secret{ObjectMeta: f.named("service-user"), StringData: map[string]string{"password": f.credential("service user")}})
	f.setSecret("cinder-database", "password", f.credential("database"))
	f.setSecret("cinder-messaging", "transport_url", bus.String())
	harness.Change(f, lab.Hub, f.cinder, func(c *v1alpha1.Cinder) {
		c.Spec.KeystoneEndpoint = "https://keystone.example.org/v3"
		c.Spec.ServiceUser = &v1alpha1.ServiceUserSpec{SecretRef: v1alpha1.SecretRefSpec{Name: "service-user"}}
	})
	lab.WaitReady(f, harness.ReadyTimeout, f.cinder)
	f.useTLSAndManagedBroker()
}

// useTLSAndManagedBroker adds a client certificate for the database, and takes the credentials of
// the broker from the Secret that the RabbitMQ operator creates.
func (f *fleetSample) useTLSAndManagedBroker() {
	f.Helper()
	f.edge.Create(f, &corev1.Secret{ObjectMeta: f.named("database-client"), StringData: map[string]string{
		corev1.TLSCertKey: "a certificate", corev1.TLSPrivateKeyKey: f.credential("client key of the database"),
	}})
	f.edge.Create(f, &corev1.Secret{ObjectMeta: f.named("rabbitmq-default-user"), StringData: map[string]string{
		"username": "default_user", "password": f.credential("managed bus"), "host": "rabbitmq.openstack.svc", "port": "5672",
	}})
	broker := &unstructured.Unstructured{Object: map[string]any{}}
	broker.SetAPIVersion("rabbitmq.com/v1beta1")
	broker.SetKind("RabbitmqCluster")
	broker.SetNamespace(sampleNamespace)
	broker.SetName("rabbitmq")
	f.edge.Create(f, broker)
	broker.Object["status"] = map[string]any{
		"conditions":  []any{},
		"defaultUser": map[string]any{"secretReference": map[string]any{"name": "rabbitmq-default-user", "namespace": sampleNamespace, "keys": map[string]any{}}},
	}
	if err := f.edge.Client.Status().Update(f.Context(), broker); err != nil {
		f.Fatal(err)
	}
	harness.Change(f, lab.Hub, f.cinder, func(c *v1alpha1.Cinder) {
		c.Spec.Database.TLS = &v1alpha1.DatabaseTLSSpec{ClientCertSecretRef: &v1alpha1.SecretRefSpec{Name: "database-client"}}
		c.Spec.Messaging = v1alpha1.MessagingSpec{ClusterRef: &v1alpha1.ClusterRefSpec{Name: broker.GetName()}}
	})
	lab.WaitReady(f, harness.ReadyTimeout, f.cinder)
	transport := &corev1.Secret{}
	f.edge.Get(f, f.key("cinder-transport-url"), transport)
	if url := string(transport.Data["transport_url"]); !strings.Contains(url, "managed-bus") {
		f.Errorf("the operator does not use the credentials of the managed broker")
	}
}

// registerRefusedCluster registers a kubeconfig that the operator refuses. It also adds the tokens
// of the operator to the credentials.
func (f *fleetSample) registerRefusedCluster() {
	f.Helper()
	for name, c := range map[string]*harness.Cluster{"hub": lab.Hub, "target": f.edge} {
		kubeconfig, err := clientcmd.LoadFromFile(c.AccountKubeconfig())
		if err != nil {
			f.Fatal(err)
		}
		for _, user := range kubeconfig.AuthInfos {
			if user.Token == "" {
				f.Fatalf("the operator's account on the %s has no token", name)
			}
			f.credentials["token for the "+name] = user.Token
		}
	}
	bad := clientcmdapi.NewConfig()
	bad.Clusters["bad"] = &clientcmdapi.Cluster{Server: "https://192.0.2.1"}
	bad.AuthInfos["bad"] = &clientcmdapi.AuthInfo{Username: "cinder", Password: f.credential("refused cluster")}
	bad.Contexts["bad"] = &clientcmdapi.Context{Cluster: "bad", AuthInfo: "bad"}
	bad.CurrentContext = "bad"
	text, err := clientcmd.Write(*bad)
	if err != nil {
		f.Fatal(err)
	}
	lab.Register(f, "bad", f.edge, func(s *corev1.Secret) { s.Data[v1alpha1.RegistrationKeyKubeconfig] = text })
	shown := &v1alpha1.TargetCluster{Namespace: harness.ClustersNamespace, Name: "bad"}
	lab.WaitFor(f, harness.ReadyTimeout, shown, harness.Want{Type: v1alpha1.ConditionAccepted, Status: metav1.ConditionFalse})
}

// readable returns all texts that users without access to Secrets can read, by place.
func (f *fleetSample) readable() map[string]string {
	f.Helper()
	texts := map[string]string{"the operator's log": f.operator.Log(f), "the operator's metrics": f.operator.Metrics(f)}
	for _, c := range []*harness.Cluster{lab.Hub, f.edge} {
		maps.Copy(texts, c.Readable(f))
	}
	return texts
}

// searchCredentials checks that users without access to Secrets can read no credential, and no
// digest that helps to guess one.
func (f *fleetSample) searchCredentials() {
	finder := leaks.New(f.credentials)
	connection := &corev1.Secret{}
	f.edge.Get(f, f.key("cinder-db-connection"), connection)
	digest := sha256.Sum256(connection.Data["connection"])
	// The search must find this digest.
	known := &corev1.ConfigMap{ObjectMeta: f.named("reveals-a-password"), Data: map[string]string{"digest": hex.EncodeToString(digest[:])[:10]}}
	f.edge.Create(f, known)
	defer f.edge.Delete(f, known)

	texts := f.readable()
	maps.Copy(texts, f.refusals)
	for _, c := range []*harness.Cluster{lab.Hub, f.edge} {
		secrets := &corev1.SecretList{}
		if err := c.Client.List(f.Context(), secrets, client.InNamespace(metav1.NamespaceAll)); err != nil {
			f.Fatal(err)
		}
		if err := finder.DeriveSecrets(secrets.Items); err != nil {
			f.Fatal(err)
		}
	}
	found := false
	for _, where := range slices.Sorted(maps.Keys(texts)) {
		reveals := finder.Find(texts[where])
		if where == "ConfigMap openstack/reveals-a-password on edge-1" {
			found = len(reveals) > 0
		} else if len(reveals) > 0 {
			f.Errorf("%s reveals %q", where, reveals)
		}
	}
	if !found {
		f.Error("the search misses the digest of the database connection")
	}
}
