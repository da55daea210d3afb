// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"iter"
	"maps"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/ini"
)

// SameFor reports whether a process reads the same values from two revisions of the shared
// configuration. The process then needs no restart. If SameFor misses an option that the process
// does read, the new value takes effect at the next start, because every process mounts the whole
// configuration.
func SameFor(process v1alpha1.Component, a, b map[string]string) bool {
	return maps.Equal(readBy(process, a), readBy(process, b))
}

// WithSecret returns the shared configuration as a process sees it: the options of secret.conf
// follow those of cinder.conf. The result contains credentials, and must stay in memory.
func WithSecret(shared map[string]string, secretConf string) map[string]string {
	all := maps.Clone(shared)
	all[render.KeyCinderConf] += secretConf
	return all
}

// ReadsIdentity reports whether a process logs in to Keystone as the service user. The scheduler
// does so only with custom filters, because some of them ask Nova. The backup service does so only
// with a key manager, which has the keys of encrypted volumes.
func ReadsIdentity(process v1alpha1.Component, cinderConf string) bool {
	switch process {
	case v1alpha1.ComponentScheduler:
		return hasOwnFilters(cinderConf)
	case v1alpha1.ComponentBackup:
		return strings.Contains("\n"+cinderConf, "\n["+sectionKeyManager+"]\n")
	}
	return true
}

const sectionKeyManager = "key_manager"

// hasOwnFilters reports whether the configuration replaces the default filters of the scheduler.
// Custom filters may ask Nova or read the policy.
func hasOwnFilters(cinderConf string) bool {
	return strings.Contains("\n"+cinderConf, "\nscheduler_default_filters = ")
}

// identity are the sections that a process reads only if it logs in to Keystone as the service
// user.
var identity = []string{"barbican", "barbican_service_user", "glance", sectionKeyManager, "keystone_authtoken", "nova", "service_user"}

// tokenChecks are the options of keystone_authtoken with which the API checks the tokens of clients.
var tokenChecks = []string{"memcache_security_strategy", "memcached_servers", "service_token_roles_required", "service_type", "www_authenticate_uri"}

// onlyAPI are the sections that only the API reads.
var onlyAPI = []string{"cors", "oslo_middleware", "oslo_policy"}

// readBy returns the parts of the shared configuration that a process reads. The keys are file
// names, and `section/option` for the options of cinder.conf.
func readBy(process v1alpha1.Component, data map[string]string) map[string]string {
	text := data[render.KeyCinderConf]
	api, own := process == v1alpha1.ComponentAPI, process == v1alpha1.ComponentScheduler && hasOwnFilters(text)
	out := map[string]string{render.KeyLogging: data[render.KeyLogging]}
	if api || own {
		out[render.KeyPolicy] = data[render.KeyPolicy]
	}
	loggedIn := ReadsIdentity(process, text)
	if loggedIn {
		out[render.KeyCABundle] = data[render.KeyCABundle]
	}
	if process == v1alpha1.ComponentScheduler {
		out[render.KeySchedulerConf] = data[render.KeySchedulerConf]
	}
	for option := range renderedOptions(text) {
		if own || reads(process, option.section, option.name, loggedIn) {
			out[option.section+"/"+option.name] = option.value
		}
	}
	return out
}

// renderedOptions returns the options of a file that the package ini has written.
func renderedOptions(text string) iter.Seq[setting] {
	return func(yield func(setting) bool) {
		section := ""
		for line := range strings.Lines(text) {
			line = strings.TrimSuffix(line, "\n")
			if strings.HasPrefix(line, "[") {
				section = strings.Trim(line, "[]")
				continue
			}
			name, value, _ := strings.Cut(line, " =")
			if line != "" && !yield(setting{section: section, name: name, value: strings.TrimSpace(value)}) {
				return
			}
		}
	}
}

// DefaultOption returns the value of an option of [DEFAULT] in a rendered cinder.conf, or an empty string.
func DefaultOption(cinderConf, name string) string {
	return Option(cinderConf, ini.DefaultSection, name)
}

// Option is DefaultOption for any section.
func Option(cinderConf, section, name string) string {
	for option := range renderedOptions(cinderConf) {
		if option.section == section && option.name == name {
			return strings.ReplaceAll(v1alpha1.Unquote(option.value), `\$`, "$")
		}
	}
	return ""
}

// reads reports whether a process reads an option. It returns true for every option that it does
// not know, because a needless restart is safer than an old value. loggedIn is the result of
// ReadsIdentity.
func reads(process v1alpha1.Component, section, option string, loggedIn bool) bool {
	api, volume := process == v1alpha1.ComponentAPI, process == v1alpha1.ComponentVolume
	switch {
	case slices.Contains(onlyAPI, section):
		return api
	case slices.Contains(identity, section) && !loggedIn:
		return false
	case section == "keystone_authtoken" && slices.Contains(tokenChecks, option):
		return api
	case section == "nova":
		return process != v1alpha1.ComponentBackup
	case section != "DEFAULT":
		return true
	case strings.HasPrefix(option, "cinder_internal_tenant_"):
		return volume // the volume service creates the volumes of the image cache
	case option == "glance_api_servers" || option == "glance_ca_certificates_file":
		return api || volume
	case strings.HasPrefix(option, "osapi_"), option == render.OptionDefaultVolumeType:
		return api
	case strings.HasPrefix(option, "scheduler_"):
		return process == v1alpha1.ComponentScheduler
	}
	return true
}
