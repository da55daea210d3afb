// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// CatalogURL is the URL of an endpoint in Keystone's catalog.
//
// +kubebuilder:validation:XValidation:rule=`self.matches(r'^https?://[^\s/@]+(/\S*)?/v3(/[%$]\((project|tenant)_id\)s)?/?$')`,message="must be a URL with the version of the API, such as https://cinder.example.org/v3"
type CatalogURL string

// RegistrationSpec lets the operator create the service user, the services and the
// endpoints in Keystone. It never deletes them.
type RegistrationSpec struct {
	// adminSecretRef names the Secret with the login of an administrator. It has the keys
	// username and password, and optionally projectName (admin), userDomainName and
	// projectDomainName (both Default). Only a Job on the cluster of the pods reads it.
	// Without the Secret, that Job only checks the registration.
	// +required
	AdminSecretRef SecretNameRefSpec `json:"adminSecretRef"`

	// publicURL is the URL of the public endpoints. Defaults to status.endpoint with the
	// path v3.
	// +optional
	PublicURL CatalogURL `json:"publicURL,omitempty"`

	// internalURL is the URL of the internal endpoints, which the hypervisors must reach.
	// Defaults to publicURL.
	// +optional
	InternalURL CatalogURL `json:"internalURL,omitempty"`
}

// QueueType is a type of queue in RabbitMQ.
//
// +kubebuilder:validation:Enum=Quorum;Classic;DurableClassic
type QueueType string

// The types of queues.
const (
	QueueQuorum         QueueType = "Quorum"
	QueueClassic        QueueType = "Classic"
	QueueDurableClassic QueueType = "DurableClassic"
)

// NotificationsSpec configures the message bus for notifications.
//
// +kubebuilder:validation:XValidation:rule="noEmptyKey()",message="has tls without a value; write its fields, or remove the key"
type NotificationsSpec struct {
	// secretRef names the Secret with the whole transport URL, such as
	// rabbit://user:password@host:5672/billing. The key defaults to transport_url.
	// +required
	SecretRef SecretRefSpec `json:"secretRef"`

	// tls enables TLS for this connection. By default it is not encrypted, whatever
	// spec.messaging says.
	// +optional
	// +nullable
	TLS *MessagingTLSSpec `json:"tls,omitempty"` //nolint:kubeapilinter // a rule refuses the null

	// queueType must be the type that the other users of the virtual host give the queue
	// notifications.info. Defaults to Quorum.
	// +optional
	QueueType QueueType `json:"queueType,omitempty"`

	// usageAudit sends a notification for each volume, snapshot and backup after each
	// period, from a CronJob. Periods are in UTC. By default no usage audit runs.
	// +optional
	UsageAudit UsageAuditPeriod `json:"usageAudit,omitempty"`
}

// UsageAuditPeriod says how often the usage audit runs.
//
// +kubebuilder:validation:Enum=Hourly;Daily;Monthly
type UsageAuditPeriod string

// The periods of the usage audit.
const (
	UsageAuditHourly  UsageAuditPeriod = "Hourly"
	UsageAuditDaily   UsageAuditPeriod = "Daily"
	UsageAuditMonthly UsageAuditPeriod = "Monthly"
)

// AuditDestination says where the audit log goes.
//
// +kubebuilder:validation:Enum=Log;Notifications
type AuditDestination string

// The destinations of the audit log.
const (
	AuditToLog           AuditDestination = "Log"
	AuditToNotifications AuditDestination = "Notifications"
)

// APITLSSpec has the certificate of the API pods.
type APITLSSpec struct {
	// secretRef names a Secret with the keys tls.crt and tls.key, and with ca.crt for a
	// private authority. A new certificate restarts the API pods, one at a time.
	// +required
	SecretRef SecretNameRefSpec `json:"secretRef"`
}

// APITLS returns spec.api.tls, or nil.
func (s *CinderSpec) APITLS() *APITLSSpec {
	if s.API == nil {
		return nil
	}
	return s.API.TLS
}

// AuditLog returns spec.api.auditLog, or an empty string.
func (s *CinderSpec) AuditLog() AuditDestination {
	if s.API == nil {
		return ""
	}
	return s.API.AuditLog
}

// UsageAudit returns spec.notifications.usageAudit, or an empty string.
func (s *CinderSpec) UsageAudit() UsageAuditPeriod {
	if s.Notifications == nil {
		return ""
	}
	return s.Notifications.UsageAudit
}

// InternalProjectName returns spec.internalTenant.projectName, or an empty string.
func (s *CinderSpec) InternalProjectName() OpenStackName {
	if s.InternalTenant == nil {
		return ""
	}
	return s.InternalTenant.ProjectName
}
