// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package render

// The labels that all children share.
const (
	LabelName      = "app.kubernetes.io/name"
	LabelInstance  = "app.kubernetes.io/instance"
	LabelComponent = "app.kubernetes.io/component"
	LabelManagedBy = "app.kubernetes.io/managed-by"

	// LabelAppliedSpecs, on the Deployment of the scheduler, has a digest of the specs that were applied last.
	LabelAppliedSpecs = "cinder.openstack.c5c3.io/applied-specs"

	// LabelTestRun is on the pod of a volume test. Its value is the name of the Job.
	LabelTestRun = "cinder.c5c3.io/test-run"

	// LabelRunFor is on the Jobs of the plugin, which are no children, and on their pods. Its value is the UID of the Cinder.
	LabelRunFor = "cinder.c5c3.io/run-for"

	// AppName and ManagedBy are the values of LabelName and LabelManagedBy on every child.
	AppName   = "cinder"
	ManagedBy = "cinder-operator"
)

// Values of LabelComponent. VolumeComponent returns the value for a volume service.
const (
	ComponentAPI       = "api"
	ComponentScheduler = "scheduler"
	ComponentBackup    = "backup"
	ComponentReporter  = "reporter"
	ComponentJob       = "job"
)

// VolumeComponent returns the value of LabelComponent for the volume service of a backend.
func VolumeComponent(backend string) string { return Replica{Backend: backend}.Component() }

// Annotations of pods and Jobs.
const (
	// These annotations are digests of credentials. A process reads its credentials only when it
	// starts, so a changed digest must restart the pods.
	AnnotationDBConnectionHash = "cinder.c5c3.io/db-connection-hash"
	AnnotationAuthtokenHash    = "cinder.c5c3.io/authtoken-hash"
	AnnotationTransportURLHash = "cinder.c5c3.io/transport-url-hash"
	// AnnotationInstalledRelease restarts the scheduler, volume and backup services once more after
	// an upgrade. Each service caches the RPC versions of its peers when it starts, so it would
	// continue to use the old versions.
	AnnotationInstalledRelease = "cinder.c5c3.io/installed-release"
	// AnnotationRestartedAt is the time of the last "kubectl cinder restart". The operator neither sets nor removes it.
	AnnotationRestartedAt = "cinder.c5c3.io/restarted-at"

	// AnnotationAppliedImage is the image that the operator has applied to the Deployment of a service. It is
	// never in a pod template.
	AnnotationAppliedImage = "cinder.c5c3.io/applied-image"

	// AnnotationJobHash is the digest of the pod template and the other annotations of a Job.
	AnnotationJobHash = "cinder.c5c3.io/job-spec-hash"
	// AnnotationCreatedAt is the time at which the operator has created a Job, by its own clock. It is not part of the digest.
	AnnotationCreatedAt = "cinder.c5c3.io/created-at"
	// AnnotationRerunKey is the reason for which a Job runs. A Job that succeeded runs again when
	// the value changes.
	AnnotationRerunKey = "cinder.c5c3.io/rerun-key"
	// AnnotationCopiedFrom is the name of the user's CronJob from which a Job has its pod.
	AnnotationCopiedFrom = "cinder.c5c3.io/copied-from"
	// AnnotationLastCheck is the time at which the predecessor of a db-sync Job found heartbeats.
	AnnotationLastCheck = "cinder.c5c3.io/last-heartbeat-check"
	// AnnotationAdminSecretVersion is the resourceVersion that the administrator's Secret had at the start of a Job.
	AnnotationAdminSecretVersion = "cinder.c5c3.io/admin-secret-version"
	// AnnotationBackendUID is the UID of the CinderBackend that a service-remove Job removes from
	// the service registry.
	AnnotationBackendUID = "cinder.c5c3.io/backend-uid"
	// AnnotationCountedBackendUID is the UID of the CinderBackend whose volumes a Job counts.
	AnnotationCountedBackendUID = "cinder.c5c3.io/counted-backend-uid"
)

// InstanceLabels returns the labels that select every pod of a Cinder, including the pods of Jobs.
func InstanceLabels(cinder string) map[string]string {
	return map[string]string{LabelName: AppName, LabelInstance: cinder}
}

// SelectorLabels returns the labels that select the pods of one component. Never add a label here:
// the selector of an existing Deployment is immutable.
func SelectorLabels(cinder, component string) map[string]string {
	return map[string]string{LabelName: AppName, LabelInstance: cinder, LabelComponent: component}
}

// Labels returns the labels of a child and of its pods.
func Labels(cinder, component string) map[string]string {
	labels := SelectorLabels(cinder, component)
	labels[LabelManagedBy] = ManagedBy
	return labels
}

// CommonLabels returns the labels of a child that belongs to no component.
func CommonLabels(cinder string) map[string]string {
	labels := InstanceLabels(cinder)
	labels[LabelManagedBy] = ManagedBy
	return labels
}
