// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"slices"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestIndexes_ListReferencedObjects(t *testing.T) {
	t.Parallel()
	full := &v1alpha1.Cinder{Spec: v1alpha1.CinderSpec{
		Database:         v1alpha1.DatabaseSpec{SecretRef: v1alpha1.SecretRefSpec{Name: "db"}},
		ServiceUser:      &v1alpha1.ServiceUserSpec{SecretRef: v1alpha1.SecretRefSpec{Name: "shared"}},
		Messaging:        v1alpha1.MessagingSpec{SecretRef: &v1alpha1.SecretRefSpec{Name: "shared"}},
		PolicyOverrides:  &v1alpha1.PolicySpec{ConfigMapRef: &v1alpha1.ConfigMapRefSpec{Name: "policy"}},
		TargetClusterRef: &v1alpha1.TargetClusterRefSpec{Name: "edge"},
	}}
	rbd := &v1alpha1.CinderBackend{Spec: v1alpha1.CinderBackendSpec{
		CinderRef: v1alpha1.CinderRefSpec{Name: "cinder"},
		Type:      v1alpha1.CinderBackendTypeRBD,
		RBD:       &v1alpha1.RBDBackendSpec{KeySecretRef: v1alpha1.SecretNameRefSpec{Name: "key"}},
	}}
	backup := &v1alpha1.CinderBackupBackend{Spec: v1alpha1.CinderBackupBackendSpec{
		CinderRef: v1alpha1.CinderRefSpec{Name: "cinder"},
		Type:      v1alpha1.CinderBackupBackendTypeRBD,
		RBD:       &v1alpha1.RBDBackupBackendSpec{KeySecretRef: v1alpha1.SecretNameRefSpec{Name: "key"}},
	}}
	for name, c := range map[string]struct {
		fn   client.IndexerFunc
		obj  client.Object
		want []string
	}{
		"the Secrets of a Cinder, each once":   {indexerFunc(secretsOfCinder), full, []string{"db", "shared", "-digest-key"}},
		"a Cinder with a managed bus":          {indexerFunc(secretsOfCinder), &v1alpha1.Cinder{Spec: v1alpha1.CinderSpec{Database: full.Spec.Database}}, []string{"db", "-digest-key"}},
		"the ConfigMap of policy overrides":    {indexerFunc(configMapsOfCinder), full, []string{"policy", full.Name + "-script-files"}},
		"no policy overrides":                  {indexerFunc(configMapsOfCinder), &v1alpha1.Cinder{}, []string{"-script-files"}},
		"the target cluster":                   {indexerFunc(clusterOfCinder), full, []string{"edge"}},
		"children on the hub":                  {indexerFunc(clusterOfCinder), &v1alpha1.Cinder{}, nil},
		"the key Secret of an RBD backend":     {indexerFunc(secretsOfBackend), rbd, []string{"key"}},
		"an NFS backend names no Secret":       {indexerFunc(secretsOfBackend), &v1alpha1.CinderBackend{}, nil},
		"the key Secret of a backup target":    {indexerFunc(secretsOfBackupBackend), backup, []string{"key"}},
		"the parent of a backend":              {indexerFunc(singleValue(parentOfBackend)), rbd, []string{"cinder"}},
		"the parent of a backup target":        {indexerFunc(singleValue(parentOfBackupBackend)), backup, []string{"cinder"}},
		"an object of another kind has no key": {indexerFunc(secretsOfCinder), rbd, nil},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if got := c.fn(c.obj); !slices.Equal(got, c.want) {
				t.Errorf("index is %v, want %v", got, c.want)
			}
		})
	}
}
