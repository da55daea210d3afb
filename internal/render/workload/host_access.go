// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"cmp"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

const (
	// onHost is the script that runs a command on the node.
	onHost = "on-host"
	// hostDefaults has the default options of a pod with host access.
	hostDefaults       = render.ScriptsDir + "/host-access.conf"
	volumeHostCommands = "host-commands"
	// hostLocks is the lock_path in hostDefaults. All pods that attach volumes to a node must share it.
	hostLocks = "/var/locks/openstack/os-brick"
	// scsiID is a command that os-brick calls by its path.
	scsiID = "/lib/udev/scsi_id"
)

// hostMount is a path of the node in the pod.
type hostMount struct {
	typ      corev1.HostPathType
	readOnly bool
}

// hostNeeds is the sum of what the backends of one pod need from the node.
type hostNeeds struct {
	paths    map[string]hostMount
	commands []string
	network  bool
}

func sumOf(all []*v1alpha1.HostAccessSpec) hostNeeds {
	needs := hostNeeds{paths: map[string]hostMount{}}
	for _, access := range all {
		needs.network = needs.network || access.HostNetwork
		for _, command := range access.HostCommands {
			needs.commands = append(needs.commands, string(command))
		}
		for _, path := range access.HostPaths {
			earlier, mounted := needs.paths[path.Path]
			writable := mounted && !earlier.readOnly
			needs.paths[path.Path] = hostMount{readOnly: path.ReadOnly && !writable}
		}
	}
	// A privileged container has a writable /sys, but only a copy of /dev without the devices that appear later.
	needs.paths["/dev"], needs.paths[hostLocks] = hostMount{typ: corev1.HostPathDirectory}, hostMount{typ: corev1.HostPathDirectoryOrCreate}
	delete(needs.paths, scsiID)
	for _, access := range all {
		for _, protocol := range access.Protocols {
			needs.commands = append(needs.commands, "cryptsetup", "multipath", "multipathd")
			switch protocol {
			case v1alpha1.HostProtocolISCSI:
				// iscsiadm must have the version of the node's iscsid.
				needs.commands = append(needs.commands, "iscsiadm")
				needs.paths["/etc/iscsi"] = hostMount{corev1.HostPathDirectory, true}
			case v1alpha1.HostProtocolFibreChannel:
				needs.commands = append(needs.commands, "lsscsi")
			case v1alpha1.HostProtocolNVMeoF:
				// os-brick creates the file hostnqn if the node has none.
				needs.commands = append(needs.commands, "nvme")
				needs.paths["/etc/nvme"] = hostMount{typ: corev1.HostPathDirectoryOrCreate}
			}
		}
	}
	return needs
}

// withHostAccess makes the pod of a service root on its node, unless the list is empty.
func withHostAccess(c *v1alpha1.Cinder, f render.Facts, d *appsv1.Deployment, all []*v1alpha1.HostAccessSpec) *appsv1.Deployment {
	if len(all) == 0 {
		return d
	}
	needs, pod := sumOf(all), &d.Spec.Template.Spec
	container := &pod.Containers[0]
	container.SecurityContext = &corev1.SecurityContext{
		Privileged: new(true), RunAsUser: new(int64(0)), RunAsNonRoot: new(false), ReadOnlyRootFilesystem: new(true),
	}
	pod.HostPID = true
	// The default path would create a file in /dev of the node.
	container.TerminationMessagePath = render.TempDir + "/termination-log"
	// The first file has the lowest precedence.
	container.Command = slices.Insert(container.Command, 2, "--config-file", hostDefaults)
	container.Env = append(container.Env,
		// These are Cinder's defaults. cinder.conf has no capabilities, because other pods have none.
		corev1.EnvVar{Name: "OS_CINDER_SYS_ADMIN__CAPABILITIES", Value: "CAP_CHOWN,CAP_DAC_OVERRIDE,CAP_DAC_READ_SEARCH,CAP_FOWNER,CAP_NET_ADMIN,CAP_SYS_ADMIN"},
		corev1.EnvVar{Name: "OS_PRIVSEP_OSBRICK__CAPABILITIES", Value: "CAP_DAC_READ_SEARCH,CAP_SYS_ADMIN"},
		// An array knows the node by its name and address. Two pods on one node still need different queues.
		fromField("OS_DEFAULT__MY_IP", "status.hostIP"), fromField("OS_OSLO_MESSAGING_RABBIT__HOSTNAME", "metadata.name"))
	if needs.network {
		pod.HostNetwork, pod.DNSPolicy = true, corev1.DNSClusterFirstWithHostNet
		container.Env = append(container.Env, corev1.EnvVar{Name: "CINDER_HOST_NETWORK", Value: "true"})
	} else {
		container.Env = append(container.Env, fromField("CINDER_NODE_NAME", "spec.nodeName"))
	}

	m := &mounts{volumes: pod.Volumes, mounts: container.VolumeMounts}
	for _, path := range slices.Sorted(maps.Keys(needs.paths)) {
		mount := needs.paths[path]
		m.add("host-"+render.Digest(path)[:10], path, mount.readOnly, corev1.VolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: path, Type: &mount.typ}})
	}
	var commands []corev1.KeyToPath
	for _, name := range slices.Compact(slices.Sorted(slices.Values(append(needs.commands, "scsi_id")))) {
		commands = append(commands, corev1.KeyToPath{Key: cmp.Or(f.ScriptKeys[onHost], onHost), Path: name})
	}
	m.add(volumeHostCommands, render.HostCommandsDir, true, scriptFiles(c, commands))
	m.mounts = append(m.mounts, corev1.VolumeMount{Name: volumeHostCommands, MountPath: scsiID, SubPath: "scsi_id", ReadOnly: true})
	pod.Volumes, container.VolumeMounts = m.volumes, m.mounts
	return d
}

func fromField(name, path string) corev1.EnvVar {
	return corev1.EnvVar{Name: name, ValueFrom: &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{APIVersion: "v1", FieldPath: path}}}
}

// HasHostAccess reports whether the operator has made the pods of a Deployment root on their node.
func HasHostAccess(template corev1.PodTemplateSpec) bool {
	return slices.ContainsFunc(template.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == volumeHostCommands })
}
