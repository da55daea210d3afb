// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
)

// ReporterSpec configures the reporter: a small Deployment that reads the state
// of the services, the capacity and the running work from Cinder. Its pod has the
// placement, labels and annotations of the scheduler's pods.
type ReporterSpec struct {
	// enabled runs the reporter. Without it, the Cinder has no capacity in its
	// status, and no conditions ServicesUp, VolumesHealthy and Upgradeable. Defaults
	// to true.
	// +optional
	Enabled *bool `json:"enabled,omitempty"`

	// resources are the requests and limits of the container. Defaults to a request
	// of 10m CPU, and 128Mi of memory as request and limit.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`!has(self.limits) || ['cpu', 'memory', 'ephemeral-storage'].all(k, !(k in self.limits) || type(self.limits[k]) == int || self.limits[k].matches(r'[eE]\PL') || isQuantity(self.limits[k]))`,message="cpu, memory and ephemeral-storage must be numbers with an optional unit, such as 500m, 512Mi or 2Gi",fieldPath=".limits"
	// +kubebuilder:validation:XValidation:rule=`!has(self.requests) || ['cpu', 'memory', 'ephemeral-storage'].all(k, !(k in self.requests) || type(self.requests[k]) == int || self.requests[k].matches(r'[eE]\PL') || isQuantity(self.requests[k]))`,message="cpu, memory and ephemeral-storage must be numbers with an optional unit, such as 500m, 512Mi or 2Gi",fieldPath=".requests"
	Resources *corev1.ResourceRequirements `json:"resources,omitempty"`
}

// ReporterEnabled reports whether the Cinder has a reporter.
func (s *CinderSpec) ReporterEnabled() bool {
	return s.Reporter == nil || s.Reporter.Enabled == nil || *s.Reporter.Enabled
}

// ServiceType is the kind of a service of Cinder that sends heartbeats.
type ServiceType string

// The types of services.
const (
	ServiceScheduler ServiceType = "Scheduler"
	ServiceVolume    ServiceType = "Volume"
	ServiceBackup    ServiceType = "Backup"
)

// ServiceState says whether a service can work.
type ServiceState string

// The states of a service.
const (
	// ServiceUp means that Cinder gives the service new work.
	ServiceUp ServiceState = "Up"
	// ServiceRunning means that a pod is ready, and that no report says more.
	ServiceRunning ServiceState = "Running"
	// ServiceNotReady means that no pod is ready.
	ServiceNotReady ServiceState = "NotReady"
	// ServiceDown means that the service sends no heartbeat, or that its driver cannot reach the storage.
	ServiceDown ServiceState = "Down"
	// ServiceDisabled means that an administrator has disabled the service in Cinder.
	ServiceDisabled ServiceState = "Disabled"
	// ServiceFrozen means that an administrator has frozen the backend in Cinder.
	ServiceFrozen ServiceState = "Frozen"
	// ServiceFull means that the scheduler finds no room for a new volume on the backend.
	ServiceFull ServiceState = "Full"
	// ServiceUnknownToScheduler means that the service is up, but the scheduler has no pool of it.
	ServiceUnknownToScheduler ServiceState = "UnknownToScheduler"
	// ServiceStopped means that spec.stopped stops the service.
	ServiceStopped ServiceState = "Stopped"
	// ServiceUnknown means that the cluster of the service is unavailable.
	ServiceUnknown ServiceState = "Unknown"
)

// ServiceStatus is the state of one service.
type ServiceStatus struct {
	// type is Scheduler, Volume or Backup.
	// +optional
	Type ServiceType `json:"type,omitempty"`

	// backend is the name of the CinderBackend of a volume service, or that of a
	// CinderBackupBackend with a zone.
	// +optional
	Backend string `json:"backend,omitempty"`

	// state is Up if Cinder gives the service new work, and Running if its pod is
	// ready and no report says more. The other states are NotReady, Down, Disabled,
	// Frozen, Full, UnknownToScheduler, Stopped and Unknown.
	// +optional
	State ServiceState `json:"state,omitempty"`

	// capacity is the capacity of the backend, if it is known.
	// +optional
	Capacity *CapacityStatus `json:"capacity,omitempty"`

	// volumes is the number of volumes on the backend, if it is known. It changes
	// only when the exact number differs by more than a tenth.
	// +optional
	Volumes *int32 `json:"volumes,omitempty"`
}

// CapacityStatus is the capacity of a backend in rounded figures. The metrics
// have the exact ones. Backends on the same storage report the same space, so
// their sum means nothing.
type CapacityStatus struct {
	// size is the size of the storage.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=100
	// +kubebuilder:validation:Pattern=`^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$`
	Size *resource.Quantity `json:"size,omitempty"`

	// fullPercent is the higher of two shares: the used space of the size, and the
	// provisioned space of the limit that over-subscription allows.
	// +optional
	FullPercent *int32 `json:"fullPercent,omitempty"`
}

// ServiceOf returns the state of a service. backend is as in ServiceStatus. The result is empty if the
// status does not list the service.
func (s *CinderStatus) ServiceOf(typ ServiceType, backend string) ServiceStatus {
	for _, service := range s.Services {
		if service.Type == typ && service.Backend == backend {
			return service
		}
	}
	return ServiceStatus{}
}
