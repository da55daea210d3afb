// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package storage

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

type s3Backups struct {
	objectStore

	s3 *v1alpha1.S3BackupBackendSpec
}

func newS3Backups(spec *v1alpha1.CinderBackupBackendSpec) s3Backups {
	s3 := orEmpty(spec.S3)
	return s3Backups{objectStore{spec, s3.CABundleSecretRef}, s3}
}

func (s s3Backups) key(name string) v1alpha1.KeyRefSpec {
	return v1alpha1.KeyRefSpec{Name: s.s3.CredentialsSecretRef.Name, Key: name}
}

// Secrets implements Driver.
func (s s3Backups) Secrets() []SecretRef {
	return s.secrets("s3", oneLine(s.key("accessKey"), "S3 access key"), oneLine(s.key("secretKey"), "S3 secret key"))
}

// Validate implements Driver.
func (s s3Backups) Validate(Values) error { return checkURL("spec.s3.endpoint", s.s3.Endpoint) }

// Plan uses variables of boto3 for what Cinder has no option for.
func (s s3Backups) Plan(values Values) Plan {
	plan := s.plan("cinder.backup.drivers.s3.S3BackupDriver", "backup_s3_", values)
	plan.Options = append(plan.Options,
		Option{Name: "backup_s3_endpoint_url", Value: string(s.s3.Endpoint)},
		Option{Name: "backup_s3_store_bucket", Value: s.s3.Bucket},
		Option{Name: "backup_s3_store_access_key", Value: values[s.key("accessKey")], Secret: true},
		Option{Name: "backup_s3_store_secret_key", Value: values[s.key("secretKey")], Secret: true},
	)
	plan.Pod.Env = []corev1.EnvVar{
		{Name: "AWS_DEFAULT_REGION", Value: cmp.Or(s.s3.Region, "us-east-1")},
		// The pod never uses the identity of its node.
		{Name: "AWS_EC2_METADATA_DISABLED", Value: "true"},
		// Many servers refuse the checksums that boto3 1.36 and later adds. Cinder sends Content-MD5.
		{Name: "AWS_REQUEST_CHECKSUM_CALCULATION", Value: "when_required"},
		{Name: "AWS_RESPONSE_CHECKSUM_VALIDATION", Value: "when_required"},
	}
	plan.Egress = Egress{Protocol: "S3", BackupOnly: true, Ports: []PortRange{{First: cmp.Or(s.s3.Endpoint.Port(), 443)}}}
	// The row of a backup names its bucket, so that does not count.
	plan.Place = Place{Kind: "S3", AddressOption: "backup_s3_endpoint_url"}
	plan.Probe = Probe{ProbeS3, []string{"backup_s3_store_bucket"}}
	return plan
}
