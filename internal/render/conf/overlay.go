// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"iter"
	"maps"
	"slices"
	"strconv"
	"strings"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/ini"
)

// Extra lists the options of spec.extraConfig and spec.secretConfig that the user should know
// about. All lists are sorted, and each entry has the form `[section] option`.
type Extra struct {
	// Overridden are the options that replace a value of the operator. The list also contains the
	// options that the user cannot set. These are not rendered and have the suffix notHonoured.
	Overridden []string
	// Unknown are the options that the option catalog of the release does not contain, and empty
	// sections that it does not contain. The options are rendered anyway.
	Unknown []string
	// Credentials are the options of extraConfig that are rendered into secret.conf.
	Credentials []string
}

// notHonoured marks an option that is not rendered.
const notHonoured = " (not honoured)"

// tunable are the options for which the operator only sets a default. Another value is no conflict.
var tunable = []string{
	"[DEFAULT] init_host_max_objects_retrieval", "[DEFAULT] service_down_time",
	// The schema allows these three only with the value of their field.
	"[DEFAULT] snapshot_name_template", "[DEFAULT] storage_availability_zone", "[DEFAULT] volume_name_template",
	"[barbican] barbican_region_name", "[barbican] send_service_user_token", "[barbican_service_user] auth_section",
	"[database] max_overflow", "[database] max_pool_size", "[database] pool_timeout",
	"[glance] auth_section", "[glance] region_name",
	"[keystone_authtoken] http_connect_timeout", "[keystone_authtoken] memcache_security_strategy",
	"[keystone_authtoken] service_token_roles_required", "[keystone_authtoken] service_type",
	"[oslo_messaging_notifications] retry", "[oslo_messaging_rabbit] heartbeat_timeout_threshold",
	"[oslo_middleware] enable_proxy_headers_parsing", "[oslo_policy] enforce_new_defaults",
}

// setting is an option with its value.
type setting struct {
	// section has the spelling under which oslo.config stores it.
	section, name, value string
	// secret marks an option of spec.secretConfig. Its value is empty here.
	secret bool
}

func (o setting) String() string { return "[" + o.section + "] " + o.name }

func (o setting) credential() bool { return catalog.IsCredential(o.section, o.name, o.value) }

func (o setting) rejected() bool {
	if o.secret {
		return v1alpha1.RejectsSecretConfig(o.section, o.name)
	}
	return v1alpha1.RejectsExtraConfig(o.section, o.name)
}

// extraOptions returns the options of spec.extraConfig in sorted order. oslo.config ignores the case
// of section names, so sections that differ only in case are one section, and the last value wins.
func extraOptions(spec *v1alpha1.CinderSpec) iter.Seq[setting] {
	return func(yield func(setting) bool) {
		for _, section := range slices.Sorted(maps.Keys(spec.ExtraConfig)) {
			for _, name := range slices.Sorted(maps.Keys(spec.ExtraConfig[section])) {
				if !yield(setting{section: catalog.SectionName(section), name: name, value: spec.ExtraConfig[section][name]}) {
					return
				}
			}
		}
	}
}

// userOptions returns the options of spec.extraConfig, and then those of spec.secretConfig.
func userOptions(spec *v1alpha1.CinderSpec) []setting {
	options := slices.Collect(extraOptions(spec))
	for section, refs := range spec.SecretConfig {
		for name := range refs {
			options = append(options, setting{section: catalog.SectionName(section), name: name, secret: true})
		}
	}
	return options
}

// specSets reports whether the user has set an option.
func specSets(spec *v1alpha1.CinderSpec, section, name string) bool {
	return slices.ContainsFunc(userOptions(spec), func(o setting) bool { return o.section == section && o.name == name })
}

// ReportInterval returns the seconds between two heartbeats of a service: the number in spec.extraConfig, or Cinder's default.
func ReportInterval(spec *v1alpha1.CinderSpec) int64 {
	interval := int64(10)
	for o := range extraOptions(spec) {
		if o.section != ini.DefaultSection || o.name != "report_interval" {
			continue
		}
		if n, err := strconv.ParseInt(v1alpha1.Unquote(strings.TrimSpace(o.value)), 10, 32); err == nil {
			interval = max(n, 0)
		}
	}
	return interval
}

// overlay writes extraConfig over the options of the operator, except for its credentials. It reports
// overridden and unknown options, because Cinder logs nothing about them.
func overlay(doc *ini.Document, spec *v1alpha1.CinderSpec) Extra {
	var extra Extra
	var plain []setting
	known, hasCatalog := catalog.For(spec.OpenStackRelease)
	for section, options := range spec.ExtraConfig {
		if hasCatalog && len(options) == 0 && !known.HasSection(section) {
			extra.Unknown = append(extra.Unknown, "["+catalog.SectionName(section)+"]")
		}
	}
	for _, option := range userOptions(spec) {
		name := option.String()
		if option.rejected() {
			extra.Overridden = append(extra.Overridden, name+notHonoured)
			continue
		}
		switch {
		case inNovaLogin(spec, option):
		case namesOtherUser(spec, option):
			extra.Overridden = append(extra.Overridden, name+sharedPassword(option.section))
		case doc.Has(option.section, option.name) && !slices.Contains(tunable, name):
			extra.Overridden = append(extra.Overridden, name)
		}
		if hasCatalog {
			if _, ok := known.Option(option.section, option.name); !ok {
				extra.Unknown = append(extra.Unknown, name)
			}
		}
		switch {
		case option.secret:
		case option.credential():
			extra.Credentials = append(extra.Credentials, name)
		default:
			plain = append(plain, option)
		}
	}
	for _, option := range plain {
		doc.SetVerbatim(option.section, option.name, withSessionSetup(spec, option.section, option.name, option.value))
	}
	for _, list := range []*[]string{&extra.Overridden, &extra.Unknown, &extra.Credentials} {
		slices.Sort(*list)
		*list = slices.Compact(*list)
	}
	return extra
}
