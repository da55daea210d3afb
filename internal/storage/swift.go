// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package storage

import "c5c3.io/cinder-operator/api/v1alpha1"

// swiftBackups writes all backups as one user. Cinder's other mode writes with the token of the
// caller: that token can expire during a backup, and a probe has none.
type swiftBackups struct {
	objectStore

	swift *v1alpha1.SwiftBackupBackendSpec
}

func newSwiftBackups(spec *v1alpha1.CinderBackupBackendSpec) swiftBackups {
	swift := orEmpty(spec.Swift)
	return swiftBackups{objectStore{spec, swift.CABundleSecretRef}, swift}
}

// password has a key that no other Secret of a Cinder has. The service sends the value to a server
// that the spec names, so the spec must not be able to pick the password of the database.
func (s swiftBackups) password() v1alpha1.KeyRefSpec {
	return v1alpha1.KeyRefSpec{Name: s.swift.CredentialsSecretRef.Name, Key: "swiftPassword"}
}

// Secrets implements Driver.
func (s swiftBackups) Secrets() []SecretRef {
	return s.secrets("swift", oneLine(s.password(), "Swift password"))
}

// Validate implements Driver.
func (s swiftBackups) Validate(Values) error { return checkURL("spec.swift.authURL", s.swift.AuthURL) }

// Plan implements Driver.
func (s swiftBackups) Plan(values Values) Plan {
	plan := s.plan("cinder.backup.drivers.swift.SwiftBackupDriver", "backup_swift_", values)
	plan.Options = append(plan.Options,
		Option{Name: "backup_swift_auth", Value: "single_user"},
		Option{Name: "backup_swift_auth_version", Value: "3"},
		Option{Name: "backup_swift_auth_url", Value: string(s.swift.AuthURL)},
		Option{Name: "backup_swift_user", Value: s.swift.Username},
		Option{Name: "backup_swift_user_domain", Value: s.swift.EffectiveUserDomainName()},
		Option{Name: "backup_swift_key", Value: values[s.password()], Secret: true},
		Option{Name: "backup_swift_project", Value: s.swift.ProjectName},
		Option{Name: "backup_swift_project_domain", Value: s.swift.EffectiveProjectDomainName()},
		Option{Name: "backup_swift_container", Value: s.swift.Container},
	)
	// The address of Swift is in the catalog, which the operator cannot read. Swift listens on a usual
	// port, or it is behind the same proxy as Keystone.
	plan.Egress = Egress{Protocol: "Swift", BackupOnly: true, Ports: []PortRange{{First: 443}, {First: 8080}}}
	if port := s.swift.AuthURL.Port(); port != 0 {
		plan.Egress.CustomPorts = []int32{port}
	}
	// The row of a backup names its container, so that does not count.
	plan.Place = Place{Kind: "Swift project", NameOptions: []string{"backup_swift_project_domain", "backup_swift_project"}, AddressOption: "backup_swift_auth_url"}
	plan.Probe = Probe{ProbeSwift, []string{"backup_swift_container"}}
	return plan
}
