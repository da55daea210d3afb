// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// APISpec configures the API service.
//
// +kubebuilder:validation:XValidation:rule="!has(self.deployment) || (has(self.deployment.preStopSleepSeconds) ? self.deployment.preStopSleepSeconds : 5) < (has(self.deployment.terminationGracePeriodSeconds) ? self.deployment.terminationGracePeriodSeconds : 30)",message="preStopSleepSeconds must be strictly less than terminationGracePeriodSeconds",fieldPath=".deployment"
// +kubebuilder:validation:XValidation:rule="noEmptyKey()",message="has tls without a value; write its fields, or remove the key"
type APISpec struct {
	// deployment configures the Deployment.
	// +optional
	Deployment *DeploymentSpec `json:"deployment,omitempty"`

	// uwsgi configures the uWSGI server.
	// +optional
	UWSGI *UWSGISpec `json:"uwsgi,omitempty"`

	// serviceTokenRolesRequired makes the API refuse a request whose service token
	// lacks the role service. It has no effect without Keystone. Defaults to true.
	// +optional
	ServiceTokenRolesRequired *bool `json:"serviceTokenRolesRequired,omitempty"`

	// allowUnauthenticated opens an API without Keystone: everybody who can connect to
	// it is then an administrator. Otherwise it answers only port-forward, its probes
	// and the operator's Jobs. It cannot be true with keystoneEndpoint. Defaults to
	// false.
	// +optional
	AllowUnauthenticated *bool `json:"allowUnauthenticated,omitempty"`

	// service configures the Service.
	// +optional
	Service *APIServiceSpec `json:"service,omitempty"`

	// tls makes the API pods serve HTTPS instead of HTTP, on the same port.
	// +optional
	// +nullable
	TLS *APITLSSpec `json:"tls,omitempty"` //nolint:kubeapilinter // a rule refuses the null

	// auditLog writes a CADF event for each request with a valid token, and for its
	// response. Log is the log of the API pods, and Notifications is the bus of
	// spec.notifications. By default there is no audit log.
	// +optional
	AuditLog AuditDestination `json:"auditLog,omitempty"`
}

// SchedulerSpec configures the scheduler.
//
// +kubebuilder:validation:XValidation:rule="!has(self.deployment) || (has(self.deployment.preStopSleepSeconds) ? self.deployment.preStopSleepSeconds : 5) < (has(self.deployment.terminationGracePeriodSeconds) ? self.deployment.terminationGracePeriodSeconds : 30)",message="preStopSleepSeconds must be strictly less than terminationGracePeriodSeconds",fieldPath=".deployment"
type SchedulerSpec struct {
	// deployment configures the Deployment.
	// +optional
	Deployment *DeploymentSpec `json:"deployment,omitempty"`
}

// VolumeSpec configures the volume services. Each CinderBackend sets its own number
// of replicas. A new pod of a replica starts only when the old one is gone.
//
// +kubebuilder:validation:XValidation:rule="!has(self.deployment) || !has(self.deployment.replicas) || self.deployment.replicas == 1",message="volume/backup deployments run exactly one replica (the NFS drivers refuse active/active); for several pods, set spec.replicas of a CinderBackend",fieldPath=".deployment.replicas"
// +kubebuilder:validation:XValidation:rule="!has(self.deployment) || !has(self.deployment.strategy) || (has(self.deployment.strategy.type) ? self.deployment.strategy.type == 'Recreate' : !has(self.deployment.strategy.rollingUpdate))",message="volume/backup deployments must use the Recreate strategy",fieldPath=".deployment.strategy"
// +kubebuilder:validation:XValidation:rule="!has(self.deployment) || (has(self.deployment.preStopSleepSeconds) ? self.deployment.preStopSleepSeconds : 5) < (has(self.deployment.terminationGracePeriodSeconds) ? self.deployment.terminationGracePeriodSeconds : 900)",message="preStopSleepSeconds must be strictly less than terminationGracePeriodSeconds",fieldPath=".deployment"
type VolumeSpec struct {
	// deployment configures the Deployment of every backend.
	// +optional
	Deployment *DeploymentSpec `json:"deployment,omitempty"`

	// imageConversion gives each volume service a volume for the images that it
	// downloads and converts. By default the images are stored on the disk of the
	// node.
	// +optional
	ImageConversion *ImageConversionSpec `json:"imageConversion,omitempty"`
}

// BackupSpec configures the backup service. Several replicas need spec.coordination.
// A new pod of a replica starts only when the old one is gone.
//
// +kubebuilder:validation:XValidation:rule="self.?deployment.?replicas.orValue(1) <= 5",message="must be at most 5",fieldPath=".deployment.replicas"
// +kubebuilder:validation:XValidation:rule="!has(self.deployment) || !has(self.deployment.strategy) || (has(self.deployment.strategy.type) ? self.deployment.strategy.type == 'Recreate' : !has(self.deployment.strategy.rollingUpdate))",message="volume/backup deployments must use the Recreate strategy",fieldPath=".deployment.strategy"
// +kubebuilder:validation:XValidation:rule="!has(self.deployment) || (has(self.deployment.preStopSleepSeconds) ? self.deployment.preStopSleepSeconds : 5) < (has(self.deployment.terminationGracePeriodSeconds) ? self.deployment.terminationGracePeriodSeconds : 3600)",message="preStopSleepSeconds must be strictly less than terminationGracePeriodSeconds",fieldPath=".deployment"
type BackupSpec struct {
	// deployment configures the Deployment.
	// +optional
	Deployment *DeploymentSpec `json:"deployment,omitempty"`
}

// ServiceUserSpec is the identity of the services in Keystone.
type ServiceUserSpec struct {
	// username is the user's name. Defaults to cinder.
	// +optional
	Username string `json:"username,omitempty"`

	// projectName is the name of the user's project. Defaults to service.
	// +optional
	ProjectName string `json:"projectName,omitempty"`

	// userDomainName is the name of the user's domain. Defaults to Default.
	// +optional
	UserDomainName string `json:"userDomainName,omitempty"`

	// projectDomainName is the name of the project's domain. Defaults to Default.
	// +optional
	ProjectDomainName string `json:"projectDomainName,omitempty"`

	// secretRef names the Secret with the password. The key defaults to password.
	// +required
	SecretRef SecretRefSpec `json:"secretRef"`
}

// KeyManagerType is the kind of service that stores the keys of encrypted volumes.
//
// +kubebuilder:validation:Enum=Barbican
type KeyManagerType string

// KeyManagerBarbican keeps the keys in Barbican.
const KeyManagerBarbican KeyManagerType = "Barbican"

// KeyManagerSpec configures the service that stores the keys of encrypted volumes.
//
// +kubebuilder:validation:XValidation:rule="(self.type == 'Barbican') == has(self.barbican)",message="barbican must be set exactly when type is Barbican"
type KeyManagerSpec struct {
	// type is the kind of service.
	// +required
	Type KeyManagerType `json:"type"`

	// barbican configures the connection to Barbican. Required if type is Barbican.
	// +optional
	Barbican *BarbicanSpec `json:"barbican,omitempty"`
}

// BarbicanSpec configures the connection to Barbican.
type BarbicanSpec struct {
	// endpoint is Barbican's URL.
	// +required
	// +kubebuilder:validation:Pattern=`^\s*https?://`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^\s*https?://')`,message="must be a URL that starts with http:// or https://"
	Endpoint string `json:"endpoint"`
}

// InternalTenantSpec is the project and user that own volumes which Cinder creates
// for itself, such as the image cache's.
//
// +kubebuilder:validation:XValidation:rule="has(self.projectName) ? !has(self.projectID) && !has(self.userID) : has(self.projectID) && has(self.userID)",message="set either projectName, or projectID and userID"
type InternalTenantSpec struct {
	// projectID is the project's ID (not its name).
	// +optional
	// +kubebuilder:validation:MinLength=1
	ProjectID string `json:"projectID,omitempty"`

	// userID is the user's ID (not its name).
	// +optional
	// +kubebuilder:validation:MinLength=1
	UserID string `json:"userID,omitempty"`

	// projectName is the name of a project in the domain of the service user's project.
	// The operator gives it an unlimited quota for volumes, and with spec.registration it
	// also creates the project. The volumes belong to the service user. At most 255
	// characters.
	// +optional
	ProjectName OpenStackName `json:"projectName,omitempty"`
}

// DBPurgeSpec configures the CronJob that removes old soft-deleted rows from the
// database.
type DBPurgeSpec struct {
	// retentionDays is the number of days for which soft-deleted rows are kept. A run
	// removes all older rows in batches. If it reaches its deadline, the next run
	// continues. Defaults to 30.
	// +optional
	// +kubebuilder:validation:Minimum=1
	RetentionDays *int32 `json:"retentionDays,omitempty"`

	// schedule is the schedule in Cron format. Defaults to "1 0 * * *".
	// +optional
	Schedule string `json:"schedule,omitempty"`

	// suspend stops new runs. A run that has started continues. Defaults to false.
	// +optional
	Suspend *bool `json:"suspend,omitempty"`
}
