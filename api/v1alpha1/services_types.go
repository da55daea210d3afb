// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// CredentialsMode selects who creates the database credentials.
//
// +kubebuilder:validation:Enum=Static;Dynamic
type CredentialsMode string

// The credential modes.
const (
	CredentialsModeStatic  CredentialsMode = "Static"
	CredentialsModeDynamic CredentialsMode = "Dynamic"
)

// DatabaseTLSMode says how a connection to the database is encrypted and
// verified.
//
// +kubebuilder:validation:Enum=disabled;prefer;require;verify-ca;verify-full
type DatabaseTLSMode string

// The TLS modes of a database connection.
const (
	DatabaseTLSDisabled   DatabaseTLSMode = "disabled"
	DatabaseTLSPrefer     DatabaseTLSMode = "prefer"
	DatabaseTLSRequire    DatabaseTLSMode = "require"
	DatabaseTLSVerifyCA   DatabaseTLSMode = "verify-ca"
	DatabaseTLSVerifyFull DatabaseTLSMode = "verify-full"
)

// DatabaseDeletionPolicy says what happens to a managed database when its Cinder
// is deleted.
//
// +kubebuilder:validation:Enum=Delete;Retain
type DatabaseDeletionPolicy string

// The deletion policies of a database.
const (
	DatabaseDeletionPolicyDelete DatabaseDeletionPolicy = "Delete"
	DatabaseDeletionPolicyRetain DatabaseDeletionPolicy = "Retain"
)

// DatabaseSpec configures the connection to the SQL database: either a MariaDB
// resource on the cluster where the pods run (managed), or an existing server with
// host and port (brownfield).
//
// +kubebuilder:validation:XValidation:rule="has(self.clusterRef) != has(self.host)",message="exactly one of clusterRef or host must be set"
// +kubebuilder:validation:XValidation:rule="!has(self.credentialsMode) || self.credentialsMode != 'Dynamic' || has(self.clusterRef)",message="credentialsMode Dynamic requires clusterRef (managed mode)"
// +kubebuilder:validation:XValidation:rule="noEmptyKey()",message="has tls without a value; write its fields, or remove the key"
type DatabaseSpec struct {
	// clusterRef names a MariaDB resource. The operator waits until it is ready, and
	// creates the database, its user and its grants there.
	// +optional
	ClusterRef *ClusterRefSpec `json:"clusterRef,omitempty"`

	// host is the name or address of a database server that this operator does not
	// manage.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:Pattern=`^[a-zA-Z0-9._:-]+$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[a-zA-Z0-9._:-]+$')`,message="must be a host name or an IP address, without scheme, brackets and white space, such as mariadb.example.org"
	// +kubebuilder:validation:XValidation:rule="!self.matches('^[^:]*:[0-9]*$')",message="must not contain a port; set database.port instead"
	Host string `json:"host,omitempty"`

	// port is the TCP port of the server. Defaults to the port of the MariaDB of
	// clusterRef, and to 3306 with host.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port *int32 `json:"port,omitempty"`

	// database is the name of the database, at most 64 characters.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9_]+$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[A-Za-z0-9_]+$')`,message="must consist of letters, digits and underscores"
	Database string `json:"database"`

	// secretRef names the Secret with the credentials. With host or with Dynamic
	// credentials, it needs the keys username and password. With clusterRef and Static
	// credentials, it needs only password, and the user has the name of the Cinder.
	// +required
	SecretRef SecretRefSpec `json:"secretRef"`

	// credentialsMode is Static if the operator creates the database user, and Dynamic
	// if another system creates it and updates the Secret. Dynamic requires
	// clusterRef. Defaults to Static.
	// +optional
	CredentialsMode CredentialsMode `json:"credentialsMode,omitempty"`

	// tls configures TLS for the connection. By default it is not encrypted.
	// +optional
	// +nullable
	TLS *DatabaseTLSSpec `json:"tls,omitempty"` //nolint:kubeapilinter // a rule refuses the null

	// burstConnections is the number of connections that the managed account may open
	// in addition to those that the services need when idle. With 0, many simultaneous
	// requests fail. Defaults to the number with which every service can fill its
	// connection pool. At most 100000.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100000
	BurstConnections *int32 `json:"burstConnections,omitempty"`

	// deletionPolicy says what happens to a managed database when the Cinder is
	// deleted: Retain keeps it, and Delete drops it. If host is set, the operator
	// never drops the database. Defaults to Retain.
	// +optional
	DeletionPolicy DatabaseDeletionPolicy `json:"deletionPolicy,omitempty"`

	// replicas is accepted for compatibility and ignored: this operator creates no
	// database server.
	// +optional
	// +kubebuilder:default=3
	// +kubebuilder:validation:Minimum=1
	Replicas *int32 `json:"replicas,omitempty"`

	// storageSize is accepted for compatibility and ignored: this operator creates
	// no database server.
	// +optional
	// +kubebuilder:default="100Gi"
	// +kubebuilder:validation:Pattern=`^[0-9]+(Mi|Gi|Ti)$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[0-9]+(Mi|Gi|Ti)$')`,message="must be a whole number with the unit Mi, Gi or Ti, such as 100Gi"
	StorageSize string `json:"storageSize,omitempty"`
}

// DatabaseTLSSpec says how a connection to the database is encrypted and
// verified.
//
// +kubebuilder:validation:XValidation:rule="noEmptyKey()",message="has caBundleSecretRef without a value; write its fields, or remove the key"
type DatabaseTLSSpec struct {
	// mode is disabled, prefer, require, verify-ca (the server's certificate must be
	// signed by the given authority) or verify-full (it must also name the host).
	// Defaults to verify-full if caBundleSecretRef is set, and to require otherwise.
	// +optional
	Mode DatabaseTLSMode `json:"mode,omitempty"`

	// caBundleSecretRef names the Secret with the certificate authority. The key
	// defaults to ca.crt.
	// +optional
	// +nullable
	CABundleSecretRef *SecretRefSpec `json:"caBundleSecretRef,omitempty"` //nolint:kubeapilinter // a rule refuses the null

	// clientCertSecretRef names the Secret with the client's certificate and key,
	// under tls.crt and tls.key.
	// +optional
	ClientCertSecretRef *SecretRefSpec `json:"clientCertSecretRef,omitempty"`
}

// CacheSpec configures the connection to memcached: a managed Memcached, or a list
// of servers.
//
// +kubebuilder:validation:XValidation:rule="has(self.clusterRef) != (has(self.servers) && size(self.servers) > 0)",message="exactly one of clusterRef or servers must be set"
// +kubebuilder:validation:XValidation:rule="!has(self.clusterRef) || !self.clusterRef.name.matches('[\\\\n\\\\r]')",message="clusterRef.name must not contain a newline"
type CacheSpec struct {
	// clusterRef names a Memcached resource. The operator uses the servers in its
	// status, or <name>:11211 if the status has none.
	// +optional
	ClusterRef *ClusterRefSpec `json:"clusterRef,omitempty"`

	// servers are memcached servers as host:port. At most 32.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:Pattern=`^[^\n\r]+$`
	// +kubebuilder:validation:items:XValidation:rule=`self.matches(r'^[^\n\r]+$')`,message="must be one server on one line, such as memcached.example.org:11211"
	Servers []string `json:"servers,omitempty"`

	// backend is the dogpile.cache backend. Defaults to dogpile.cache.pymemcache.
	// +optional
	// +kubebuilder:default="dogpile.cache.pymemcache"
	Backend string `json:"backend,omitempty"`

	// replicas is accepted for compatibility and ignored: this operator creates no
	// memcached.
	// +optional
	// +kubebuilder:default=3
	// +kubebuilder:validation:Minimum=1
	Replicas *int32 `json:"replicas,omitempty"`
}

// MessagingSpec configures the connection to the message bus: a managed
// RabbitmqCluster, or a Secret with a transport URL. Every Cinder needs its own
// virtual host: if two Cinders share one, their services answer each other's
// requests.
//
// +kubebuilder:validation:XValidation:rule="has(self.clusterRef) != has(self.secretRef)",message="exactly one of clusterRef or secretRef must be set"
// +kubebuilder:validation:XValidation:rule="noEmptyKey()",message="has tls without a value; write its fields, or remove the key"
type MessagingSpec struct {
	// clusterRef names a RabbitmqCluster. The operator builds the transport URL from
	// the Secret of its default user.
	// +optional
	ClusterRef *ClusterRefSpec `json:"clusterRef,omitempty"`

	// secretRef names the Secret with the whole transport URL, such as
	// rabbit://user:password@host:5672/cinder. The key defaults to transport_url.
	// +optional
	SecretRef *SecretRefSpec `json:"secretRef,omitempty"`

	// tls enables TLS for the connection to the broker. By default it is not
	// encrypted.
	// +optional
	// +nullable
	TLS *MessagingTLSSpec `json:"tls,omitempty"` //nolint:kubeapilinter // a rule refuses the null

	// replicas is accepted for compatibility and ignored: this operator creates no
	// message broker.
	// +optional
	// +kubebuilder:validation:Minimum=1
	Replicas *int32 `json:"replicas,omitempty"`
}

// MessagingTLSSpec says how the broker's certificate is verified.
type MessagingTLSSpec struct {
	// caBundleSecretRef names the Secret with the certificate authority. The key
	// defaults to ca.crt.
	// +required
	CABundleSecretRef SecretRefSpec `json:"caBundleSecretRef"`
}
