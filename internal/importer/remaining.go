// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/advice"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/ini"
)

// rules match "section/name". They have the options that the renderer would accept, but that do harm in a pod.
var rules = []struct {
	options *regexp.Regexp
	class   Class
	note    string
}{
	{whole(`DEFAULT/(my_ip|host|cluster|enabled_backends|storage_availability_zone|target_ip_address|osapi_volume_(listen.*|workers)|backdoor_.*|rootwrap_config)`,
		`oslo_messaging_rabbit/(hostname|processname)|os_brick/lock_path|oslo_concurrency/.*|(privsep.*|cinder_sys_admin)/.*`), Dropped, "it describes the old node"},
	{whole(`DEFAULT/(log_(dir|file|config_append|rotat.*)|max_logfile_.*|use_(syslog|journal|stderr)|syslog_.*|watch_log_file)|oslo_reports/.*`), Dropped, "the pods log to their output"},
	{whole(`database/(max_pool_size|max_overflow|pool_timeout|max_retries)|keystone_authtoken/(memcache_security_strategy|service_type)|DEFAULT/(backup_use_same_host|enable_new_services)`,
		`oslo_messaging_rabbit/(amqp_.*|heartbeat_.*|rabbit_(ha_queues|stream_fanout|qos_prefetch_count|transient_.*)|ssl|ssl_ca_file|ssl_version)`), Dropped, noteOwned},
	{whole(`DEFAULT/config_(source|dir|file)`), Decision, "the import does not read this source; add its options as a further file"},
	{whole(`DEFAULT/osapi_volume_use_ssl|ssl/.*`), Decision, "for TLS, set spec.api.tls or spec.gateway"},
}

func whole(patterns ...string) *regexp.Regexp {
	return regexp.MustCompile("^(" + strings.Join(patterns, "|") + ")$")
}

// remaining sorts the options that no field and no backend has taken.
func (c *converter) remaining() {
	sections := map[string]bool{}
	for _, s := range c.services {
		for name := range s.sections {
			sections[name] = true
		}
	}
	delete(sections, backendDefaults) // each backend has a copy
	for _, section := range slices.Sorted(maps.Keys(sections)) {
		s := c.section(section)
		isBackend := !c.catalog.HasSection(section) && len(s["volume_driver"])+len(s["volume_backend_name"]) > 0
		for _, name := range s.names() {
			s[name] = slices.DeleteFunc(s[name], func(o *option) bool { return o.Class != 0 })
			if len(s[name]) > 0 && !isBackend {
				c.sortShared(s, section, name)
			}
		}
	}
}

func (c *converter) sortShared(s scope, section, name string) {
	for _, rule := range rules {
		if rule.options.MatchString(section + "/" + name) {
			s.use(name, rule.class, rule.note)
			return
		}
	}
	switch _, known := c.catalog.Option(section, name); {
	case !c.catalog.HasSection(section):
		s.use(name, Decision, "this section belongs neither to Cinder nor to an enabled backend; if a driver reads it, add it to spec.driver.extraSections")
	case !known && c.exact:
		s.use(name, Dropped, "Cinder "+c.catalog.Release()+" has no such option")
	case !known:
		s.use(name, Decision, "Cinder "+c.catalog.Release()+" has no such option; if your release has it, add it to spec.extraConfig")
	default:
		c.sortKnown(s, section, name)
	}
}

// sortKnown asks the renderer and admission about a Cinder with only this option.
func (c *converter) sortKnown(s scope, section, name string) {
	trial := c.out.Cinder.DeepCopy()
	trial.Spec.ExtraConfig = map[string]map[string]string{section: {name: ini.Literal(s.get(name))}}
	switch _, extra, _ := conf.Cinder(trial, render.Facts{}); {
	case len(extra.Overridden) > 0 || name == "service_down_time":
		c.sortOwned(s, section, name)
	case !c.passes(s, section, name, advice.ExtraConfig(admission.Specs{Cinder: trial})):
	case s[name][0].isCredential():
		c.setSecret(section, name, s.use(name, InSecret, ""))
	default:
		c.setExtra(section, name, s.use(name, Passed, ""))
	}
}

// sortOwned sorts an option that the operator sets too.
func (c *converter) sortOwned(s scope, section, name string) {
	text, _, _ := conf.Cinder(c.out.Cinder, render.Facts{})
	value := conf.Option(text, section, name)
	old, _ := strconv.Atoi(s.get(name))
	switch own, _ := strconv.Atoi(value); {
	case name == "service_down_time" && old > own:
		c.setExtra(section, name, s.use(name, Passed, ""))
	case section == "nova" && value != "" && !same(value, s.get(name)):
		s.use(name, Decision, "the operator sets another value; to keep yours, add it to spec.extraConfig")
	default:
		s.drop(name)
	}
}

// passes reports whether the pods can take an option as it is, and otherwise sorts it. section is that of the
// catalog, or empty if a driver may have other defaults. warnings are those of admission about the option.
func (c *converter) passes(s scope, section, name string, warnings []string) bool {
	o := s[name][0]
	fallback, hasDefault := c.catalog.Default(section, name)
	agree := !slices.ContainsFunc(s[name], func(other *option) bool { return !same(other.value(), o.value()) })
	switch {
	case agree && o.value() == "" && fallback == "":
		s.use(name, Dropped, noteEmpty)
	case agree && c.exact && hasDefault && same(fallback, o.value()):
		s.use(name, Dropped, noteDefault)
	case o.local:
		s.use(name, Decision, "it refers to the name or the address of the old node; add it with a value that fits a pod")
	case len(o.values) > 1 && c.catalog.Repeats(section, name):
		s.use(name, Decision, "it has several values, and only spec.driver.secretOptions can repeat an option")
	case len(warnings) > 0 && !o.isCredential():
		s.use(name, Decision, "it is left out, because of "+warnings[0])
	default:
		return true
	}
	return false
}

// newWarnings returns the warnings of admission that a trial has, but not the backend itself.
func (c *converter) newWarnings(backend, trial runtime.Object) []string {
	parent := admission.Specs{Cinder: c.out.Cinder}
	before := advice.For(backend, parent)
	return slices.DeleteFunc(advice.For(trial, parent), func(note string) bool { return slices.Contains(before, note) })
}

func (c *converter) setExtra(section, name, value string) {
	c.spec.ExtraConfig = with(c.spec.ExtraConfig, section, with(c.spec.ExtraConfig[section], name, ini.Literal(value)))
}

func (c *converter) setSecret(section, name, value string) {
	key := section + "." + name
	ref := v1alpha1.KeyRefSpec{Name: c.secret("options", key, value, key), Key: key}
	c.spec.SecretConfig = with(c.spec.SecretConfig, section, with(c.spec.SecretConfig[section], name, ref))
}

// with sets a key of a map that may be nil.
func with[M ~map[string]V, V any](m M, key string, value V) M {
	if m == nil {
		m = M{}
	}
	m[key] = value
	return m
}
