// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

const (
	// identity is the user ID and group ID of every process, unless the cluster chooses them.
	identity int64 = 42424
	// debianGroup is the group ID that Debian reserves for Cinder. In Debian images only this group
	// can read /etc/cinder, where the configuration is mounted.
	debianGroup int64 = 64061
)

// podSecurity returns the security context of every pod. Together with containerSecurity it meets
// the Pod Security Standard `restricted`.
func podSecurity() *corev1.PodSecurityContext {
	return &corev1.PodSecurityContext{
		RunAsNonRoot:       new(true),
		RunAsUser:          new(identity),
		RunAsGroup:         new(identity),
		FSGroup:            new(identity),
		SupplementalGroups: []int64{debianGroup},
		SeccompProfile:     &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
	}
}

// leaveIDsToCluster removes the user ID and the group IDs, except for the group that a Debian image
// needs. The cluster may set no fsGroup.
func leaveIDsToCluster(pod *corev1.PodSpec) {
	pod.SecurityContext.RunAsUser, pod.SecurityContext.RunAsGroup = nil, nil
	removeFSGroup(pod)
}

// protectExports removes the fsGroup of a pod that mounts NFS exports. With it, the kubelet would
// change the group and the mode of their files, and lock their other users out.
func protectExports(pod *corev1.PodSpec) {
	if !slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool { return v.CSI != nil && v.CSI.Driver == NFSDriver }) {
		return
	}
	// A new volume belongs to root, and only an fsGroup lets the service write there.
	if !slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == volumeConversion }) {
		removeFSGroup(pod)
	}
}

// FSGroupMount is a writable NFS export in a pod that has an fsGroup, or may get one from the cluster.
type FSGroupMount struct {
	// Export is the export as `server:path`.
	Export string
	// FromCluster says that the cluster chooses the group.
	FromCluster bool
}

// FSGroupMounts returns the exports whose files the kubelet gives to the group of the pod, if the CSIDriver has the fsGroupPolicy File.
func FSGroupMounts(pod *corev1.PodSpec) []FSGroupMount {
	ids := cmp.Or(pod.SecurityContext, &corev1.PodSecurityContext{})
	if ids.FSGroup == nil && ids.RunAsUser != nil {
		return nil
	}
	var all []FSGroupMount
	for _, v := range pod.Volumes {
		if v.CSI != nil && v.CSI.Driver == NFSDriver && !ptr.Deref(v.CSI.ReadOnly, false) {
			export := v1alpha1.NFSExportSpec{Server: v.CSI.VolumeAttributes["server"], Path: v.CSI.VolumeAttributes["share"]}
			all = append(all, FSGroupMount{Export: export.Export(), FromCluster: ids.FSGroup == nil})
		}
	}
	return all
}

// removeFSGroup also lets every user of the container read the mounted Secrets, which then belong to root.
func removeFSGroup(pod *corev1.PodSpec) {
	const readable int32 = 0o444
	pod.SecurityContext.FSGroup = nil
	for _, volume := range pod.Volumes {
		switch {
		case volume.Secret != nil:
			volume.Secret.DefaultMode = new(readable)
		case volume.Projected != nil:
			volume.Projected.DefaultMode = new(readable)
		}
	}
}

func containerSecurity() *corev1.SecurityContext {
	return &corev1.SecurityContext{
		AllowPrivilegeEscalation: new(false),
		Capabilities:             &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		ReadOnlyRootFilesystem:   new(true),
		RunAsNonRoot:             new(true),
	}
}

// finishContainer sets the fields that are the same for every container of a Cinder.
func finishContainer(c *v1alpha1.Cinder, f render.Facts, container *corev1.Container) {
	container.Image = c.Spec.Image.Reference()
	container.ImagePullPolicy = c.Spec.Image.EffectivePullPolicy(f.PullPolicy)
	container.SecurityContext = containerSecurity()
	if cmp.Or(c.Spec.Image.Release(), c.Spec.OpenStackRelease) < "2026.1" {
		// On Python 3.13, the PyMySQL of these releases cannot be imported by a user without a name.
		container.Env = append(slices.Clip(container.Env), corev1.EnvVar{Name: "USER", Value: "cinder"})
	}
	// A failed process reports the reason only in its log. Kubernetes copies the end of the log to
	// the status of the pod, and the operator copies it to the conditions of the Cinder.
	container.TerminationMessagePolicy = corev1.TerminationMessageFallbackToLogsOnError
}
