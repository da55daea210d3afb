// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// regions returns a fleet that reads the Clusters of two further namespaces. They may name the API servers of the suite.
func regions(t *testing.T, change ...func(*Options)) (f *fleet, one, two string) {
	t.Helper()
	one, two = newNamespace(t, hubAdmin), newNamespace(t, hubAdmin)
	var hosts []string
	for _, cfg := range []*rest.Config{hubConfig, targetConfig} {
		server, err := url.Parse(cfg.Host)
		must(t, err)
		hosts = append(hosts, server.Host)
	}
	servers, err := ParseServers(hosts)
	must(t, err)
	allow := func(o *Options) { o.ClusterAPINamespaces, o.ClusterAPIServers = []string{one, two}, servers }
	return newFleet(t, append([]func(*Options){longTimeouts, allow}, change...)...), one, two
}

// workload creates the Cluster "workload", which allows the target namespace openstack.
func workload(t *testing.T, namespace string, kubeconfig []byte, with v1alpha1.Authentication) *unstructured.Unstructured {
	t.Helper()
	in := &fleet{t: t, namespace: namespace}
	in.capiSecret("workload", kubeconfig)
	cluster := in.cluster("workload", map[string]string{
		v1alpha1.AnnotationAuthentication: string(with), v1alpha1.AnnotationAllowedTargetNamespaces: "openstack", v1alpha1.AnnotationAllowedNamespaces: "*",
	})
	cluster.SetLabels(map[string]string{v1alpha1.LabelTarget: "true", "stage": "canary", v1alpha1.LabelClusterNamespace: "other"})
	must(t, hubAdmin.Update(t.Context(), cluster))
	in.initialize(cluster)
	return cluster
}

func onOwnCluster(namespace string) *v1alpha1.Cinder {
	cr := cinderOn("workload", namespace, "openstack")
	cr.Spec.TargetClusterRef.Namespaced = true
	return cr
}

func TestNamespacedClusters_StayApart(t *testing.T) {
	f, one, two := regions(t)
	f.refuses(onOwnCluster(one), CauseNotRegistered, "create the Cluster "+one+"/workload")
	f.refuses(onOwnCluster("default"), CauseNotRegistered, "--cluster-api-namespaces")
	clusterCRD(t)
	cluster := workload(t, one, kubeconfig(t, targetConfig, ""), "")
	workload(t, two, kubeconfig(t, hubConfig, ""), "")
	first := f.admits(onOwnCluster(one))
	if second := f.admits(onOwnCluster(two)); first.UID() == second.UID() || first.Name() != "workload."+one {
		t.Fatalf("the Cinders got %s and %s", first, second)
	}
	f.refuses(cinderOn(first.Name(), two, "openstack"), CauseNamespaceNotAllowed, "in the namespace of the Cluster")
	f.refuses(cinderOn("workload", one, ""), CauseNotRegistered, "namespaced: true")

	tc := f.shows(first.Name(), v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
	if !maps.Equal(tc.Labels, map[string]string{v1alpha1.LabelClusterNamespace: one}) || tc.Status.Admits != one || len(tc.OwnerReferences) > 0 {
		t.Errorf("the TargetCluster has the labels %v and the owners %v, and admits %s", tc.Labels, tc.OwnerReferences, tc.Status.Admits)
	}

	// Pods on the hub could mount the kubeconfigs.
	f.admits(cinderOn("workload."+one, one, ""))
	onHub := cinderOn("workload."+two, two, "")
	f.refuses(onHub, CauseNamespaceReserved, "kubeconfigs of Cluster API")
	onHub.Spec.TargetClusterRef = nil
	f.refuses(onHub, CauseNamespaceReserved, "kubeconfigs of Cluster API")

	// A shared registration with the same name moves no Cinder, and lends no host access.
	f.register("workload", kubeconfig(t, hubConfig, ""), map[string]string{v1alpha1.RegistrationKeyHostAccessNamespaces: one})
	if shared := f.connected("workload"); shared == first || f.admits(onOwnCluster(one)) != first {
		t.Error("one registration hides the other")
	}
	if refusal, err := f.HostAccessRefusal(onOwnCluster(one).Spec.TargetClusterRef, one); !strings.Contains(refusal, "Cluster "+one+"/workload") {
		t.Errorf("host access: %q, %v", refusal, err)
	}
	must(t, hubAdmin.Delete(t.Context(), cluster))
	f.refuses(onOwnCluster(one), CauseNotRegistered, "create the Cluster")
}

func TestNamespacedClusters_GetNeitherNameNorTokensOfAnotherRegistration(t *testing.T) {
	clusterCRD(t)
	f, one, two := regions(t)
	expectAudience := func(namespace, name string) {
		t.Helper()
		got := f.shows("workload."+namespace, v1alpha1.ConditionAccepted, v1alpha1.ReasonAccepted).Status.Credential.Audience
		if !strings.HasPrefix(got, "cinder-operator:"+name+":") {
			t.Errorf("the audience of %s is %s", name, got)
		}
	}
	f.register("workload."+one, addressOnly(targetConfig))
	for _, namespace := range []string{one, two} {
		workload(t, namespace, kubeconfig(t, targetConfig, ""), v1alpha1.AuthenticationHubToken)
	}
	f.awaitRecorded("takes precedence")
	expectAudience(one, "workload."+one)
	expectAudience(two, two+"/workload")
}

func TestNamespacedClusters_ReachOnlyAllowedAddresses(t *testing.T) {
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("the hub has called the proxy") }))
	defer other.Close()
	clusterCRD(t)
	f, one, two := regions(t)
	workload(t, one, kubeconfig(t, targetConfig, "https://"+other.Listener.Addr().String()), "")
	workload(t, two, kubeconfig(t, targetConfig, "", func(cluster, _ fields) { cluster["proxy-url"] = other.URL }), "")
	f.refuses(onOwnCluster(one), CauseRefused, "AddressNotAllowed: clusters[].cluster.server")
	f.refuses(onOwnCluster(two), CauseRefused, "AddressNotAllowed: clusters[].cluster.proxy-url")
}

// withoutRightsIn sends the requests for one namespace as a user without roles.
type withoutRightsIn struct {
	namespace string
	next      http.RoundTripper
}

func (w withoutRightsIn) RoundTrip(request *http.Request) (*http.Response, error) {
	if strings.Contains(request.URL.Path, w.namespace) {
		request = request.Clone(request.Context())
		request.Header.Set("Impersonate-User", "nobody")
	}
	return w.next.RoundTrip(request)
}

func TestNamespacedClusters_AForbiddenNamespaceDelaysNoOther(t *testing.T) {
	clusterCRD(t)
	f, forbidden, other := regions(t, func(o *Options) {
		cfg := rest.CopyConfig(hubConfig)
		cfg.Wrap(func(next http.RoundTripper) http.RoundTripper {
			return withoutRightsIn{o.ClusterAPINamespaces[0], next}
		})
		o.Hub = hubCluster(t, cfg)
	})
	f.refuses(onOwnCluster(other), CauseNotRegistered, "create the Cluster")
	f.unavailable("edge", CauseNotRegistered)
	// Without an answer, a deleted Cinder must not abandon its children.
	f.refuses(onOwnCluster(forbidden), CauseConnecting, "bind the ClusterRole")

	stored := &v1alpha1.TargetCluster{Name: "workload." + forbidden}
	stored.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue}}
	if registered, err := f.Describe(stored); !registered || stored.Status.Conditions[0].Status != metav1.ConditionUnknown {
		t.Errorf("the TargetCluster of an earlier process has %v (%v), want Unknown", stored.Status.Conditions, err)
	}
}
