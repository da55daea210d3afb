// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package restarts_test

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/restarts"
)

// TestRestarts of the controller compares the usual predictions with real Deployments.
func TestOf(t *testing.T) {
	t.Parallel()
	const all = "api scheduler volume-nfs backup"
	type edit = func(*admission.Specs)
	managed := func(s *admission.Specs) {
		s.Cinder.Spec.Database.Host, s.Cinder.Spec.Database.ClusterRef = "", &v1alpha1.ClusterRefSpec{Name: "db"}
	}
	secondTarget := func(s *admission.Specs) { s.BackupBackends = append(s.BackupBackends, *rendertest.S3Backup("s3")) }
	twoTargets := func(oneInUse metav1.ConditionStatus) edit {
		return func(s *admission.Specs) {
			secondTarget(s)
			s.Cinder.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionBackupBackendReady, Status: oneInUse}}
		}
	}
	compress := func(s *admission.Specs) { s.BackupBackends[0].Spec.Compression = "zstd" }
	dropTarget := func(s *admission.Specs) { s.BackupBackends = s.BackupBackends[1:] }
	for name, c := range map[string]struct {
		given, edit edit
		want        string
	}{
		"another spelling of the database host is another URL": {
			edit: func(s *admission.Specs) { s.Cinder.Spec.Database.Host += "." }, want: all,
		},
		"the key of a login that has fixed keys": {
			edit: func(s *admission.Specs) { s.Cinder.Spec.Database.SecretRef.Key = "unused" },
		},
		"the default port replaces that of a MariaDB": {
			given: managed, edit: func(s *admission.Specs) { s.Cinder.Spec.Database.Port = new(int32(3306)) }, want: all,
		},
		"the default port of another database": {
			edit: func(s *admission.Specs) { s.Cinder.Spec.Database.Port = new(int32(3306)) },
		},
		"its Service replaces the servers of a Memcached": {
			edit: func(s *admission.Specs) {
				s.Cinder.Spec.Cache = v1alpha1.CacheSpec{Servers: s.Cinder.Spec.Cache.EffectiveServers()}
			},
			want: "api",
		},
		"a pull policy replaces the default of the operator": {
			edit: func(s *admission.Specs) { s.Cinder.Spec.Image.PullPolicy = corev1.PullAlways }, want: all,
		},
		"a backend keeps its image against one of another release": {
			edit: func(s *admission.Specs) {
				s.Backends[0].Spec.Image = &v1alpha1.ImageSpec{Repository: "registry.example.org/vendor", Tag: "2026.2"}
			},
		},
		"the backup target is deleted":              {edit: dropTarget, want: "backup"},
		"a second backup target stops the service":  {edit: secondTarget, want: "backup"},
		"one of two targets is in use, and changes": {given: twoTargets(metav1.ConditionTrue), edit: compress, want: "backup"},
		"one of two targets is in use, and leaves":  {given: twoTargets(metav1.ConditionTrue), edit: dropTarget, want: "backup"},
		"one of two targets is in use, and stays":   {given: twoTargets(metav1.ConditionTrue), edit: func(*admission.Specs) {}},
		"none of two targets is in use":             {given: twoTargets(metav1.ConditionFalse), edit: dropTarget},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			specs := func() admission.Specs {
				s := admission.Specs{
					Cinder:         rendertest.KeystoneCinder(),
					Backends:       []v1alpha1.CinderBackend{*rendertest.NFSBackend("nfs")},
					BackupBackends: []v1alpha1.CinderBackupBackend{*rendertest.NFSBackup("nfs")},
				}
				if c.given != nil {
					c.given(&s)
				}
				return s
			}
			after := specs()
			c.edit(&after)
			if got, err := restarts.Of(specs(), after); err != nil || strings.Join(got, " ") != c.want {
				t.Errorf("restarts %q, error %v, want %q", got, err, c.want)
			}
		})
	}
}
