// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Finalizers the operator puts on its resources.
const (
	// FinalizerCinder holds a Cinder until what it made in a managed database is deleted.
	FinalizerCinder = "cinder.openstack.c5c3.io/finalizer"

	// FinalizerRemoteChildren holds a Cinder until its children on a target cluster are deleted: no garbage collector
	// reaches across clusters.
	FinalizerRemoteChildren = "openstack.c5c3.io/remote-children"

	// FinalizerServiceRemove holds a CinderBackend until its row is removed from Cinder's service registry.
	FinalizerServiceRemove = "cinder.openstack.c5c3.io/service-remove"
)

// Annotations with which a user tells the operator something about one Cinder or CinderBackend.
const (
	// AnnotationAbandonChildren, with the value "true" on a Cinder that is being deleted, gives up its children on a
	// target cluster that cannot be reached. On a CinderBackend that is being deleted, it gives up its volume service and
	// the row of that service in Cinder's database, if the cluster or the database cannot be reached.
	AnnotationAbandonChildren = "cinder.openstack.c5c3.io/abandon-children"

	// AnnotationAbandonUntil is the time in RFC 3339 at which AnnotationAbandonChildren expires, so that a forgotten one does not
	// act in a later outage. The operator sets it, and sets a new time if a user removes it.
	AnnotationAbandonUntil = "cinder.openstack.c5c3.io/abandon-children-until"

	// AnnotationDetachWithVolumes, with the value "true" on a CinderBackend that is being deleted, detaches it although
	// Cinder still has volumes there.
	AnnotationDetachWithVolumes = "cinder.openstack.c5c3.io/detach-with-volumes"

	// AnnotationPaused, with the value "true" on a Cinder, stops every change to its children, to those of its backends and
	// backup targets, and to Cinder's database. The operator goes on reporting. A deletion waits until the annotation is
	// removed.
	AnnotationPaused = "cinder.openstack.c5c3.io/paused"

	// AnnotationPausedReason says in a few words why a Cinder is paused. The message of Ready repeats it.
	AnnotationPausedReason = "cinder.openstack.c5c3.io/paused-reason"

	// AnnotationAcceptCluster names, by the UID of its kube-system namespace, a cluster that has taken the name of the
	// one a Cinder was created on, and lets the Cinder be created anew there.
	AnnotationAcceptCluster = "cinder.openstack.c5c3.io/accept-cluster"

	// AnnotationAcceptDatabase, on a Cinder that starts after a stop, accepts a restored database for the release of the spec,
	// also for an earlier one. StopStatus.Acceptance returns the value, which counts for one start.
	AnnotationAcceptDatabase = "cinder.openstack.c5c3.io/accept-database"

	// AnnotationAcceptDataLoss, on a Cinder, lets it change to a database or a storage that lacks its data. The value has the IDs
	// that the conditions name, separated by commas. With "always", the operator checks no such change.
	AnnotationAcceptDataLoss = "cinder.openstack.c5c3.io/accept-data-loss"

	// AnnotationSkipImageCheck, with the value "true" on a Cinder, lets its pods use images that lack a command or a module, or have another release.
	AnnotationSkipImageCheck = "cinder.openstack.c5c3.io/skip-image-check"

	// AnnotationAllowSharing, with the value "true" on a Cinder, lets it use a database or a virtual host that another Cinder names.
	AnnotationAllowSharing = "cinder.openstack.c5c3.io/allow-sharing"

	// AnnotationIgnoreStaleServices, with the value "true" on a Cinder, lets an upgrade start although Upgradeable is False.
	AnnotationIgnoreStaleServices = "cinder.openstack.c5c3.io/ignore-stale-services"

	// AnnotationApplyNow, on a Cinder, has the IDs of waiting changes that begin at once, separated by commas.
	AnnotationApplyNow = "cinder.openstack.c5c3.io/apply-now"

	// AnnotationApplyNowWithoutUpgrade, on a Cinder, has the ID of a waiting change. The operator applies that change at
	// once, except for its OpenStack release and its images, which go on waiting.
	AnnotationApplyNowWithoutUpgrade = "cinder.openstack.c5c3.io/apply-now-without-upgrade"

	// AnnotationForgetRollout, on a Cinder, has the IDs of waiting changes that do not wait for their missing
	// CinderRollout any longer, separated by commas. They still wait for a maintenance window.
	AnnotationForgetRollout = "cinder.openstack.c5c3.io/forget-rollout"
)

// Annotations with which an administrator controls a CinderRollout.
const (
	// AnnotationSuspended, with the value "true", keeps the rollout from letting changes begin.
	AnnotationSuspended = "cinder.openstack.c5c3.io/suspended"

	// AnnotationApprove approves the changes that status.approvalID stands for, if it has that value.
	AnnotationApprove = "cinder.openstack.c5c3.io/approve"

	// AnnotationResume lets a stopped rollout go on, if it has the value of status.stopID.
	AnnotationResume = "cinder.openstack.c5c3.io/resume"
)

// Paused tells whether somebody paused the Cinder, by annotation or in the spec.
func (c *Cinder) Paused() bool { return c.Annotations[AnnotationPaused] == "true" || c.Suspended() }

// Suspended reports whether the spec asks for a pause.
func (c *Cinder) Suspended() bool { return c.Spec.Suspend != nil && *c.Spec.Suspend }

// How target clusters are registered.
const (
	// LabelKubeconfig, with the value "true", makes a Secret in the clusters namespace a registration.
	LabelKubeconfig = "sigs.k8s.io/multicluster-runtime-kubeconfig"

	// LabelTarget, with the value "true", makes a Cluster of Cluster API a registration. The Cluster must be in
	// the clusters namespace, or in one of --cluster-api-namespaces.
	LabelTarget = "cinder.openstack.c5c3.io/target"

	// LabelClusterNamespace is on the TargetCluster of a Cluster outside the clusters namespace. Its value is the
	// namespace of that Cluster.
	LabelClusterNamespace = "cinder.openstack.c5c3.io/cluster-namespace"

	// AnnotationNamespaces carries, on a Cluster of Cluster API, what the key namespaces carries in a Secret.
	AnnotationNamespaces = "cinder.openstack.c5c3.io/namespaces"

	// AnnotationAllowedNamespaces carries, on a Cluster of Cluster API, what the key allowedNamespaces carries in a
	// Secret.
	AnnotationAllowedNamespaces = "cinder.openstack.c5c3.io/allowed-namespaces"

	// AnnotationAllowedTargetNamespaces carries, on a Cluster of Cluster API, what the key allowedTargetNamespaces
	// carries in a Secret.
	AnnotationAllowedTargetNamespaces = "cinder.openstack.c5c3.io/allowed-target-namespaces"

	// AnnotationHostAccessNamespaces carries, on a Cluster of Cluster API, what the key hostAccessNamespaces carries
	// in a Secret.
	AnnotationHostAccessNamespaces = "cinder.openstack.c5c3.io/host-access-namespaces"

	// AnnotationAPIServerCIDRs carries, on a Cluster of Cluster API, what the key apiServerCIDRs carries in a Secret.
	AnnotationAPIServerCIDRs = "cinder.openstack.c5c3.io/api-server-cidrs"

	// AnnotationAuthentication chooses the Authentication for a Cluster of Cluster API. Defaults to Kubeconfig.
	AnnotationAuthentication = "cinder.openstack.c5c3.io/authentication"

	// RegistrationKeyKubeconfig is the key of a registration Secret that holds the kubeconfig.
	RegistrationKeyKubeconfig = "kubeconfig"

	// RegistrationKeyNamespaces is the key of a registration Secret that holds the namespaces on the target that the
	// operator is limited to, separated by commas.
	RegistrationKeyNamespaces = "namespaces"

	// RegistrationKeyAllowedNamespaces is the key of a registration Secret that holds the hub's namespaces whose
	// Cinders may use the cluster, separated by commas; "*" is all.
	RegistrationKeyAllowedNamespaces = "allowedNamespaces"

	// RegistrationKeyAllowedTargetNamespaces is the key of a registration Secret that holds the allowed values of
	// spec.targetNamespace, separated by commas: HUB=TARGET for one namespace of the hub, or TARGET for all admitted ones.
	RegistrationKeyAllowedTargetNamespaces = "allowedTargetNamespaces"

	// RegistrationKeyHostAccessNamespaces is the key of a registration Secret that holds the namespaces whose
	// backends may be root on the nodes of the cluster, separated by commas.
	RegistrationKeyHostAccessNamespaces = "hostAccessNamespaces"

	// RegistrationKeyAPIServerCIDRs is the key of a registration Secret that holds the networks the target's API
	// servers reach pods from, separated by commas.
	RegistrationKeyAPIServerCIDRs = "apiServerCIDRs"
)
