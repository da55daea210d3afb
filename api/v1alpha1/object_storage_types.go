// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"cmp"
	"net/url"
	"strconv"
)

// ServerURL is the URL of a server, without user name, password and query.
//
// +kubebuilder:validation:MaxLength=253
// +kubebuilder:validation:Pattern=`^https?://([A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?(/[A-Za-z0-9._~/-]*)?$`
// +kubebuilder:validation:XValidation:rule=`self.matches(r'^https?://([A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?(/[A-Za-z0-9._~/-]*)?$')`,message="must be http:// or https://, a host name or an IP address, and an optional port and path, such as https://storage.example.org:8443"
type ServerURL string

// Port returns the TCP port of the server, or zero if the URL is invalid.
func (s ServerURL) Port() int32 {
	u, err := url.Parse(string(s))
	if err != nil || u.Hostname() == "" {
		return 0
	}
	port, err := strconv.ParseUint(cmp.Or(u.Port(), map[string]string{"http": "80", "https": "443"}[u.Scheme]), 10, 16)
	if err != nil {
		return 0
	}
	return int32(port)
}

// S3BackupBackendSpec is an S3 bucket that holds backups.
type S3BackupBackendSpec struct {
	// endpoint is the URL of the S3 server without the bucket, such as
	// https://s3.example.org. If you change it to another server, Cinder cannot
	// find the existing backups.
	// +required
	Endpoint ServerURL `json:"endpoint"`

	// bucket is the bucket for new backups. The backup service creates it if it
	// does not exist. Existing backups stay in their bucket.
	// +required
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9._-]+$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[A-Za-z0-9._-]+$')`,message="must consist of letters, digits, dots, underscores and hyphens, without white space"
	// +kubebuilder:validation:MaxLength=253
	Bucket string `json:"bucket"`

	// region is the region for which requests are signed. Defaults to us-east-1.
	// +optional
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9._-]+$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[A-Za-z0-9._-]+$')`,message="must consist of letters, digits, dots, underscores and hyphens, without white space"
	// +kubebuilder:validation:MaxLength=253
	Region string `json:"region,omitempty"`

	// credentialsSecretRef names the Secret with the keys accessKey and secretKey.
	// The Secret must be in this namespace, on the cluster where the pods run.
	// +required
	CredentialsSecretRef SecretNameRefSpec `json:"credentialsSecretRef"`

	// caBundleSecretRef names a Secret with the certificate authorities of the
	// server in PEM format. The key defaults to ca.crt. By default the backup
	// service trusts the authorities of its image.
	// +optional
	CABundleSecretRef *KeyRefSpec `json:"caBundleSecretRef,omitempty"`
}

// SwiftBackupBackendSpec is a Swift container that holds the backups of all
// projects. The backup service logs in to Keystone as one user, and uses the
// first public endpoint of the type object-store in the catalog.
type SwiftBackupBackendSpec struct {
	// authURL is the URL of Keystone, such as https://keystone.example.org/v3.
	// +required
	AuthURL ServerURL `json:"authURL"`

	// username is the name of the user in Keystone. It cannot contain a colon.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="!self.contains(':')",message="must not contain a colon, because Cinder reads the text before it as a project; use another user"
	Username string `json:"username"`

	// userDomainName is the domain of the user. Defaults to Default.
	// +optional
	UserDomainName string `json:"userDomainName,omitempty"`

	// projectName is the project that owns the container. If you change it, Cinder
	// cannot find the existing backups.
	// +required
	// +kubebuilder:validation:MinLength=1
	ProjectName string `json:"projectName"`

	// projectDomainName is the domain of the project. Defaults to Default.
	// +optional
	ProjectDomainName string `json:"projectDomainName,omitempty"`

	// credentialsSecretRef names the Secret with the password of the user under the
	// key swiftPassword. The Secret must be in this namespace, on the cluster where
	// the pods run.
	// +required
	CredentialsSecretRef SecretNameRefSpec `json:"credentialsSecretRef"`

	// container is the container for new backups. The backup service creates it if
	// it does not exist. Existing backups stay in their container.
	// +required
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9._-]+$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[A-Za-z0-9._-]+$')`,message="must consist of letters, digits, dots, underscores and hyphens, without white space"
	// +kubebuilder:validation:MaxLength=253
	Container string `json:"container"`

	// caBundleSecretRef names a Secret with the certificate authorities of both
	// Keystone and Swift in PEM format. The key defaults to ca.crt. By default the
	// backup service trusts the authorities of its image.
	// +optional
	CABundleSecretRef *KeyRefSpec `json:"caBundleSecretRef,omitempty"`
}

// EffectiveUserDomainName returns the domain of the user.
func (s *SwiftBackupBackendSpec) EffectiveUserDomainName() string {
	return cmp.Or(s.UserDomainName, DefaultServiceDomainName)
}

// EffectiveProjectDomainName returns the domain of the project.
func (s *SwiftBackupBackendSpec) EffectiveProjectDomainName() string {
	return cmp.Or(s.ProjectDomainName, DefaultServiceDomainName)
}
