// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/scripts"
)

// The variables of api_access.py. Any value of envAPIOpen opens the API, and says why it is open.
const (
	envAPIKey, envAPIOpen        = "CINDER_API_KEY", "CINDER_API_OPEN"
	openOnPurpose, openUndecided = "allowUnauthenticated", "undecided"
)

// accessEnv returns the variables that protect the API.
func accessEnv(c *v1alpha1.Cinder, f render.Facts) []corev1.EnvVar {
	switch {
	case c.Spec.KeystoneEnabled() && conf.SetsTokenCacheKey(&c.Spec):
		return nil
	case c.Spec.KeystoneEnabled():
		return []corev1.EnvVar{fromSecret("OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY", render.APIKeysName(c.Name), render.KeyTokenCache)}
	case c.Spec.OpensAPI():
		return []corev1.EnvVar{{Name: envAPIOpen, Value: openOnPurpose}}
	case f.APIOpenUndecided && !c.Spec.DecidesAPIAccess():
		return []corev1.EnvVar{{Name: envAPIOpen, Value: openUndecided}}
	}
	return []corev1.EnvVar{apiKey(c.Name)}
}

func apiKey(cinder string) corev1.EnvVar {
	return fromSecret(envAPIKey, render.APIKeysName(cinder), render.KeyAPIAccess)
}

// OpenUndecided reports whether the API pods of a template serve everybody, although no spec has asked for that. Up to version
// 0.5.0, all pods without Keystone do. A template that has merely lost a variable does not count.
func OpenUndecided(template corev1.PodTemplateSpec) bool {
	api := OwnContainer(&template.Spec)
	for _, e := range api.Env {
		if e.Name == envAPIOpen || e.Name == envAPIKey {
			return e.Value == openUndecided
		}
	}
	checksAccess := slices.ContainsFunc(template.Spec.Volumes, func(v corev1.Volume) bool {
		return v.ConfigMap != nil && slices.ContainsFunc(v.ConfigMap.Items, func(item corev1.KeyToPath) bool { return item.Path == scripts.APIAccess })
	})
	return api.Name == ContainerAPI && !AsksKeystone(template) && !checksAccess
}
