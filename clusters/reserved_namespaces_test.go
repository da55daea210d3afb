// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"encoding/base64"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/rest"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// accountToken returns an unsigned token of a ServiceAccount. Only its namespace is read.
func accountToken(subject string) string {
	return "header." + base64.RawURLEncoding.EncodeToString([]byte(`{"iss":"hub","sub":"`+subject+`"}`)) + ".signature"
}

func isReserved(err error) bool {
	u, ok := AsUnavailable(err)
	return ok && u.Cause == CauseNamespaceReserved
}

func TestRegistry_ServesNothingInANamespaceOfTheOperator(t *testing.T) {
	inUse := []string{"openstack", "clusters", "system", "account"}
	r, err := New(Options{
		Scheme: testScheme, ChildSelector: labels.Everything(), NamespacesInUse: func(context.Context, string) ([]string, error) { return inUse, nil },
		Hub: hubCluster(t, &rest.Config{BearerToken: accountToken("system:serviceaccount:account:operator")}), Recorder: &fleet{},
		ClustersNamespace: "clusters", OperatorNamespaces: []string{"system"},
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, ref := range []*v1alpha1.TargetClusterRefSpec{nil, {Name: "edge-1"}} {
		for _, namespace := range inUse {
			_, err := r.Resolve(t.Context(), &v1alpha1.Cinder{Namespace: namespace, Spec: v1alpha1.CinderSpec{TargetClusterRef: ref}})
			if isReserved(err) == (namespace == "openstack") {
				t.Errorf("a Cinder of %q with the cluster %v: %v", namespace, ref, err)
			}
			if _, err := r.ResolveForDeletion(t.Context(), ref, namespace); isReserved(err) {
				t.Errorf("the deletion of a Cinder of %q is refused: %v", namespace, err)
			}
		}
	}
	watched, err := r.connections.NamespacesInUse(t.Context(), "")
	if err != nil || !slices.Equal(watched, []string{"openstack"}) {
		t.Errorf("watched are the namespaces %v, %v", watched, err)
	}
	if err := r.CheckNamespace(""); err != nil {
		t.Errorf("all namespaces together are refused: %v", err)
	}
}

func TestHubAccount(t *testing.T) {
	file := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(file, []byte(accountToken("system:serviceaccount:file:operator")+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		cfg  rest.Config
		want string
	}{
		"a token":                   {rest.Config{BearerToken: accountToken("system:serviceaccount:system:operator")}, "system"},
		"a file with a token":       {rest.Config{BearerTokenFile: file}, "file"},
		"a user's token":            {rest.Config{BearerToken: accountToken("jane")}, ""},
		"an opaque token":           {rest.Config{BearerToken: "abcdef.0123456789abcdef"}, ""},
		"a token that is no JSON":   {rest.Config{BearerToken: "a.bm90IGpzb24.c"}, ""},
		"a token that is no base64": {rest.Config{BearerToken: "a.%.c"}, ""},
		"a client certificate":      {rest.Config{}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			if got, err := hubAccountNamespace(&tc.cfg); err != nil || got != tc.want {
				t.Errorf("the account's namespace is %q, %v; want %q", got, err, tc.want)
			}
		})
	}
	if _, err := hubAccountNamespace(&rest.Config{BearerTokenFile: file + ".missing"}); err == nil {
		t.Error("a token that cannot be read is taken for none")
	}
}
