// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// removeDuplicates prepares the pod of a user for server-side apply, which refuses a list with two equal keys. The pod behaves as before.
func removeDuplicates(pod *corev1.PodSpec) {
	pod.ImagePullSecrets = firstOfEach(pod.ImagePullSecrets, func(s corev1.LocalObjectReference) string { return s.Name })
	names := map[string][]string{}
	for _, alias := range pod.HostAliases {
		names[alias.IP] = append(names[alias.IP], alias.Hostnames...)
	}
	pod.HostAliases = firstOfEach(pod.HostAliases, func(alias corev1.HostAlias) string { return alias.IP })
	for i := range pod.HostAliases {
		pod.HostAliases[i].Hostnames = names[pod.HostAliases[i].IP]
	}
	for _, containers := range [][]corev1.Container{pod.InitContainers, pod.Containers} {
		for i := range containers {
			c := &containers[i]
			c.Ports = firstOfEach(c.Ports, func(port corev1.ContainerPort) string { return fmt.Sprint(port.ContainerPort, port.Protocol) })
			renameHiddenVariables(c.Env)
		}
	}
}

func firstOfEach[T any](items []T, key func(T) string) (first []T) {
	seen := map[string]bool{}
	for _, item := range items {
		if !seen[key(item)] {
			first = append(first, item)
		}
		seen[key(item)] = true
	}
	return first
}

// renameHiddenVariables renames each variable that is set again later. The variables up to that one may refer to its value.
func renameHiddenVariables(env []corev1.EnvVar) {
	for i := range env {
		name, later := env[i].Name, env[i+1:]
		next := slices.IndexFunc(later, func(v corev1.EnvVar) bool { return v.Name == name })
		if next < 0 {
			continue
		}
		env[i].Name = fmt.Sprintf("OVERRIDDEN_%d_%s", i, name)
		// Two dollar signs are no reference.
		references := strings.NewReplacer("$$", "$$", "$("+name+")", "$("+env[i].Name+")")
		for j := range next + 1 {
			later[j].Value = references.Replace(later[j].Value)
		}
	}
}
