// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/scripts"
)

const scriptsMode int32 = 0o555

// addScripts mounts the files that a pod runs, and names its disabled corrections. Call it after the storage, which decides about host access.
func (m *mounts) addScripts(c *v1alpha1.Cinder, f render.Facts, pod scripts.Pod) {
	pod.HostAccess = len(m.host) > 0
	pod.Notifications = c.Spec.Notifications != nil
	pod.Coordination = c.Spec.Coordination != nil
	pod.IgnoresGlanceRegion = c.Spec.OpenStackRelease < "2026.1" && c.Spec.KeystoneEnabled() && c.Spec.EffectiveRegion() != ""
	m.add(volumeScripts, render.ScriptsDir, true, scriptFiles(c, pod.Items(f.ScriptKeys)))
	// The variable has only the names that the pod runs, so that a change restarts no other pod.
	disabled := slices.DeleteFunc(c.Spec.DisabledCorrectionsOf(pod.Component), func(name string) bool { return !pod.Runs(name) })
	if len(disabled) > 0 {
		m.env = append(m.env, corev1.EnvVar{Name: "CINDER_CORRECTIONS_DISABLED", Value: strings.Join(disabled, ",")})
	}
}

func scriptFiles(c *v1alpha1.Cinder, items []corev1.KeyToPath) corev1.VolumeSource {
	source := configMap(render.ScriptFilesName(c.Name), items...)
	source.ConfigMap.DefaultMode = new(scriptsMode)
	return source
}

// MountedScripts returns the name of the ConfigMap with the scripts that the pods of a template mount,
// or an empty string.
func MountedScripts(template corev1.PodTemplateSpec) string {
	for _, v := range template.Spec.Volumes {
		if v.Name == volumeScripts && v.ConfigMap != nil {
			return v.ConfigMap.Name
		}
	}
	return ""
}

// HasCorrection reports whether the pods of a template mount this operator's version of a correction.
func HasCorrection(template corev1.PodTemplateSpec, name string) bool {
	return slices.Contains(MountedKeys(template, MountedScripts(template)), scripts.Keys()[scripts.PathOf(name)])
}

// MountedKeys returns the keys of a ConfigMap that a template names. Its pods cannot start without them.
func MountedKeys(template corev1.PodTemplateSpec, configMap string) []string {
	var keys []string
	for _, v := range template.Spec.Volumes {
		if v.ConfigMap != nil && v.ConfigMap.Name == configMap {
			for _, item := range v.ConfigMap.Items {
				keys = append(keys, item.Key)
			}
		}
	}
	return keys
}
