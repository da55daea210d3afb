// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package sharing

import (
	"slices"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestSharedConnections_NameOnlyCindersOfTheSameNamespace(t *testing.T) {
	t.Parallel()
	key := func(namespace, name string) client.ObjectKey {
		return client.ObjectKey{Namespace: namespace, Name: name}
	}
	for name, c := range map[string]struct {
		others []client.ObjectKey
		want   []string
	}{
		"beside it":     {[]client.ObjectKey{key("a", "two"), key("a", "one")}, []string{"Cinder one", "Cinder two"}},
		"one elsewhere": {[]client.ObjectKey{key("b", "one")}, []string{"1 Cinder of another namespace"}},
		"some of each":  {[]client.ObjectKey{key("b", "one"), key("a", "two"), key("c", "one")}, []string{"Cinder two", "2 Cinders of other namespaces"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if got := describeCinders(c.others, "a"); !slices.Equal(got, c.want) {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}
