// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

var s3Restarts = []restart{
	{"CinderBackupBackend spec.s3", "b", "", nil, func(s *storage) { s.edit(s.target, func() { s.target.Spec.S3.Region = "north" }) }},
	{"Secret of spec.s3.credentialsSecretRef", "b", "", nil, func(s *storage) { s.setKey("objects", "secretKey", "another") }},
	{"Secret of spec.s3.caBundleSecretRef", "b", "", nil, func(s *storage) { s.setKey("objects", "ca.crt", certificate("MAMCAQI=")) }},
}

var swiftRestarts = []restart{
	{"CinderBackupBackend spec.swift", "b", "", nil, func(s *storage) { s.edit(s.target, func() { s.target.Spec.Swift.Username = "other" }) }},
	{"Secret of spec.swift.credentialsSecretRef", "b", "", nil, func(s *storage) { s.setKey("objects", "swiftPassword", "another") }},
	{"Secret of spec.swift.caBundleSecretRef", "b", "", nil, func(s *storage) { s.setKey("objects", "ca.crt", certificate("MAMCAQM=")) }},
}

func TestRestarts_OfObjectStorage(t *testing.T) {
	t.Parallel()
	s := withStorage(t)
	s.secret("objects", map[string]string{"accessKey": "id", "secretKey": "key", "swiftPassword": "password", "ca.crt": certificate("MAMCAQE=")})
	credentials, ca := v1alpha1.SecretNameRefSpec{Name: "objects"}, &v1alpha1.KeyRefSpec{Name: "objects"}
	days := int32(100)
	// settle waits until the backup service has a new template, and then for one more complete pass.
	settle := func(done func(template string) bool) {
		testenv.Eventually(s, "a new template of the backup service", func(context.Context) error {
			if s.endJobs(); !done(s.templates()["cinder-backup"]) {
				return errors.New("it has another one")
			}
			return nil
		})
		days++
		s.changeAndWait(func(c *v1alpha1.Cinder) { c.Spec.DBPurge = &v1alpha1.DBPurgeSpec{RetentionDays: new(days)} })
	}
	for _, c := range []struct {
		spec v1alpha1.CinderBackupBackendSpec
		rows []restart
	}{
		{v1alpha1.CinderBackupBackendSpec{Type: v1alpha1.CinderBackupBackendTypeS3, S3: &v1alpha1.S3BackupBackendSpec{
			Endpoint: "https://s3.example.org", Bucket: "b", CredentialsSecretRef: credentials, CABundleSecretRef: ca,
		}}, s3Restarts},
		{v1alpha1.CinderBackupBackendSpec{Type: v1alpha1.CinderBackupBackendTypeSwift, Swift: &v1alpha1.SwiftBackupBackendSpec{
			AuthURL: "https://keystone.example.org", Username: "u", ProjectName: "p", Container: "c", CredentialsSecretRef: credentials, CABundleSecretRef: ca,
		}}, swiftRestarts},
	} {
		if err := s.hub.Delete(s.Context(), s.target); err != nil {
			t.Fatal(err)
		}
		s.collect("cinder-backup")
		c.spec.CinderRef = s.target.Spec.CinderRef
		s.target = &v1alpha1.CinderBackupBackend{Namespace: s.ns, Name: strings.ToLower(string(c.spec.Type)), Spec: c.spec}
		s.create(s.hub, s.target)
		s.sayCredentials(s.target, &s.target.Status.Conditions, metav1.ConditionTrue, v1alpha1.ReasonCredentialsAvailable)
		settle(func(template string) bool { return strings.Contains(template, "cinder-backup-"+s.target.Name+"-") })
		for _, line := range c.rows {
			before, specs := s.templates(), s.specs()
			s.ended = nil
			line.change(s)
			settle(func(template string) bool { return template != before["cinder-backup"] })
			s.wantRestarts(line, before)
			if !strings.HasPrefix(line.field, "Secret") {
				s.wantPrediction(line, specs)
			}
		}
	}
}
