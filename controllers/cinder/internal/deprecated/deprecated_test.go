// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package deprecated

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// The check of compatibility cannot compare these copies with the release, so this test uses all
// released fields and methods.
func TestFacts_KeepTheReleasedFieldsAndMethods(t *testing.T) {
	f := Facts{
		ConfigMapName: "c", ConfigKeys: []string{"k"}, DBConnectionHash: "d", AuthtokenHash: "a", TransportURLHash: "t", MigrationHash: "m",
		BrokerPorts: []int32{5671}, BrokerPort: 5673, CacheServers: []string{"cache:11211"}, InstalledRelease: "2026.1",
		PullPolicy: corev1.PullNever, LiveReplicas: new(int32(1)),
		Backends: []Backend{{Name: "b", SecretName: "s", NFS: &v1alpha1.NFSBackendSpec{}}, {Name: "a", RBD: &v1alpha1.RBDBackendSpec{}, KeyDigest: "k"}},
		Backup:   &BackupTarget{Name: "n", SecretName: "s", NFS: &v1alpha1.NFSBackupBackendSpec{}, RBD: &v1alpha1.RBDBackupBackendSpec{}, KeyDigest: "k"},
	}
	sorted := f.SortedBackends()
	if sorted[0] != f.Backends[1] || sorted[1] != f.Backends[0] {
		t.Errorf("the sorted backends are %v", sorted)
	}
	if got, want := fmt.Sprint(f.EffectiveBrokerPort(), f.EffectiveBrokerPorts(), f.EffectiveCacheServers(&v1alpha1.Cinder{})), "5673 [5671 5673] [cache:11211]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
