// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package orphans

import (
	"slices"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/projection"
)

func TestChoose(t *testing.T) {
	var found []projection.Orphan
	for _, name := range []string{"a/Deployment", "a/Secret", "a/Database", "b/ConfigMap", "b/PersistentVolumeClaim"} {
		o := projection.Orphan{OwnerNamespace: "openstack",
			Name: name}
		o.OwnerName, o.GroupVersionKind.Kind, _ = strings.Cut(name, "/")
		found = append(found, o)
	}
	const keptData, lostData, credentials, keptPods = "add --delete-data", "WITH ALL THEIR DATA", "may hold credentials", "add --running openstack/a"
	pods := map[string][]string{"openstack/a": {"a-volume"}}
	for _, tc := range []struct {
		name     string
		flags    deletion
		withPods map[string][]string
		want     string
		warnings []string
	}{
		{"data is kept", deletion{}, nil, "a/Deployment a/Secret b/ConfigMap", []string{keptData, credentials}},
		{"--delete-data", deletion{data: true}, nil, "a/Deployment a/Secret a/Database b/ConfigMap b/PersistentVolumeClaim", []string{lostData, credentials}},
		{"a Cinder with pods is kept", deletion{yes: true}, pods, "b/ConfigMap", []string{keptPods, keptData}},
		{"--delete-data keeps a Cinder with pods", deletion{data: true}, pods, "b/ConfigMap b/PersistentVolumeClaim", []string{keptPods, lostData}},
		{"--running keeps data", deletion{running: []string{"openstack/a"}}, pods, "a/Deployment a/Secret b/ConfigMap", []string{keptData, credentials}},
		{"--running with other names", deletion{running: []string{"a", "staging/a", "openstack/b"}}, pods, "b/ConfigMap", []string{keptPods, keptData}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			chosen, warnings := tc.flags.choose(found, tc.withPods)
			var names []string
			for _, o := range chosen {
				names = append(names, o.Name)
			}
			if got := strings.Join(names, " "); got != tc.want {
				t.Errorf("deletes %q, want %q", got, tc.want)
			}
			if !slices.EqualFunc(warnings, tc.warnings, strings.Contains) {
				t.Errorf("warns %q, want %q", warnings, tc.warnings)
			}
		})
	}
}

func TestChoose_KeepsTheChildrenThatWaitForASuccessor(t *testing.T) {
	found := []projection.Orphan{{OwnerNamespace: "openstack", OwnerName: "a"}, {OwnerNamespace: "openstack", OwnerName: "a", Offered: true}}
	if chosen, warnings := (&deletion{}).choose(found, nil); len(chosen) > 0 || len(warnings) != 1 {
		t.Errorf("deletes %v, and warns %q", chosen, warnings)
	}
	if chosen, _ := (&deletion{running: []string{"openstack/a"}}).choose(found, nil); len(chosen) != len(found) {
		t.Errorf("with --running, deletes %v", chosen)
	}
}
