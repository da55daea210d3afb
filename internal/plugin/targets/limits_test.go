// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"strings"
	"testing"

	"c5c3.io/cinder-operator/clusters"
)

func TestFollowLists(t *testing.T) {
	// A value is "ALLOWED/TARGETS".
	scope := func(lists, limits string) *clusters.Registration {
		allowed, targets, _ := strings.Cut(lists, "/")
		return &clusters.Registration{
			AllowedNamespaces: clusters.SplitList(allowed), AllowedTargetNamespaces: clusters.SplitList(targets), Namespaces: clusters.SplitList(limits),
		}
	}
	for name, tc := range map[string]struct{ limits, before, after, want string }{
		"a renewal":                              {"a,extra", "a,b", "a,b", "a,extra"},
		"a longer list":                          {"a", "a", "a,b", "a,b"},
		"a shorter list":                         {"a,b,extra", "a,b", "a", "a,extra"},
		"a first list":                           {"a", "", "a,b", "a,b"},
		"a list in place of all":                 {"a,b", "*", "a", "a"},
		"another region for the same namespace":  {"t", "a/t", "a,b/t", "t"},
		"a target namespace beside one in use":   {"a", "a", "a/t", "a,t"},
		"no target namespace any more":           {"t", "a/a=t", "a", "a"},
		"the only namespace with rights is gone": {"a", "a,b", "b", "b"},
		"no list is left":                        {"t", "/t", "", "t"},
	} {
		t.Run(name, func(t *testing.T) {
			if got := strings.Join(followLists(scope(tc.before, tc.limits), scope(tc.after, tc.limits)), ","); got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}
