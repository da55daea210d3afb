// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"strconv"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/ini"
)

// Cinder renders cinder.conf, which every process reads. The options of the operator are the same
// for every supported release.
func Cinder(c *v1alpha1.Cinder, f render.Facts) (text string, extra Extra, err error) {
	doc := base(c, f)
	extra = overlay(doc, &c.Spec)
	text, err = doc.Render()
	if err != nil {
		return "", Extra{}, err
	}
	return text, extra, nil
}

// Scheduler renders scheduler.conf. It gives the scheduler its own host name, so that the scheduler
// and the API have different rows in the service registry.
func Scheduler(c *v1alpha1.Cinder) (string, error) {
	doc := ini.New()
	doc.Set(ini.DefaultSection, "host", render.SchedulerHost(c.Name))
	return doc.Render()
}

func base(c *v1alpha1.Cinder, f render.Facts) *ini.Document {
	doc := ini.New()
	setDefaults(doc, c)
	for name, value := range f.SetupOptions {
		doc.Set(ini.DefaultSection, name, value)
	}
	for _, section := range []string{"cinder_sys_admin", "privsep_osbrick"} {
		doc.Set(section, "capabilities", "")
		doc.Set(section, "helper_command", "privsep-helper --config-file "+render.SharedConf+" --config-dir "+render.ConfigDir)
	}
	// secret.conf overrides this with the URL of a lock server.
	doc.Set(sectionCoordination, optionLockURL, "file://"+render.StateDir+"/coordination")
	setDatabase(doc, c)
	doc.Set("oslo_concurrency", "lock_path", render.StateDir+"/tmp")
	setNotifications(doc, c)
	for _, key := range []string{"rabbit_quorum_queue", "rabbit_transient_quorum_queue", "use_queue_manager"} {
		doc.Set("oslo_messaging_rabbit", key, "true")
	}
	// A service waits several times this many seconds for a silent broker, and the broker for a dead replica.
	// The default is 60. RabbitMQ recommends 5 to 20.
	doc.Set("oslo_messaging_rabbit", "heartbeat_timeout_threshold", "10")
	if c.Spec.Messaging.TLS != nil {
		doc.Set("oslo_messaging_rabbit", "ssl", "true")
		doc.Set("oslo_messaging_rabbit", "ssl_ca_file", render.BrokerCAFile)
	}
	if hasBrokerTLS(&c.Spec) {
		// The fix of OSSN-0096 in the stable branches of oslo.messaging checks the broker's name only with
		// this option. Version 18.3 always checks it, and a version without the fix ignores the option.
		// In the URL of the notifications, an unknown option would be an error.
		doc.Set("oslo_messaging_rabbit", "ssl_enforce_hostname_verification", "true")
	}
	if c.Spec.KeystoneEnabled() {
		setIdentity(doc, c)
		setTokenValidation(doc, c, f)
	}
	setKeyManager(doc, c)
	setCABundle(doc, c)
	if render.GatewayPrefix(c) != "" {
		// The route sends its path in X-Forwarded-Prefix. Without a path the API must not trust this
		// header, because it changes the path that access rules are compared with.
		doc.Set("oslo_middleware", "enable_proxy_headers_parsing", "true")
	}
	// The deprecated rules, which apply by default before 2026.2, let any role of a project delete its volumes.
	doc.Set("oslo_policy", "enforce_new_defaults", "true")
	// Without spec.policyOverrides these paths do not exist, and the default rules of Cinder apply.
	// The options must be set anyway: otherwise the API reads rules from /etc/cinder and
	// /etc/policy.d of its image.
	doc.Set("oslo_policy", "policy_dirs", render.ConfigDir+"/policy.d")
	doc.Set("oslo_policy", "policy_file", render.ConfigDir+"/"+render.KeyPolicy)
	return doc
}

func setDefaults(doc *ini.Document, c *v1alpha1.Cinder) {
	set := func(key, value string) { doc.Set(ini.DefaultSection, key, value) }
	logging := c.Spec.EffectiveLogging()
	set("api_paste_config", render.ImageDir+"/etc/cinder/api-paste.ini")
	set("auth_strategy", "noauth")
	if c.Spec.KeystoneEnabled() {
		set("auth_strategy", "keystone")
	}
	set("debug", strconv.FormatBool(logging.Debug))
	// 0 means no limit. The grace period of the pod already limits the shutdown, and a shorter
	// limit here would interrupt running work.
	set("graceful_shutdown_timeout", "0")
	set("host", c.Name)
	set("image_conversion_dir", render.ConversionDir)
	set("resource_query_filters_file", render.ImageDir+"/etc/cinder/resource_filters.json")
	// A restart of a volume service can take longer than Cinder's default of 60 seconds. The scheduler
	// would then put new volumes into error, instead of leaving the requests in the queue.
	set("service_down_time", "150")
	set("state_path", render.StateDir)
	set("use_stderr", "true")
	setStart(set)
	for _, option := range c.Spec.FixedOptions() {
		// A field that is added with Cinder's default must not restart the pods.
		if option.Value != "" && option.Value != option.Default {
			set(option.Name, option.Value)
		}
	}
	if c.Spec.GlanceEndpoint != "" {
		set("glance_api_servers", strings.TrimSpace(c.Spec.GlanceEndpoint))
	}
	if t := c.Spec.EffectiveInternalTenant(); t != nil {
		set(render.OptionInternalProject, t.ProjectID)
		set(render.OptionInternalUser, t.UserID)
	}
	if logging.Format == v1alpha1.LogFormatJSON {
		// With this option oslo.log ignores default_log_levels, so logging.ini sets the levels.
		set("log_config_append", render.ConfigDir+"/"+render.KeyLogging)
	} else if levels := textLevels(logging); levels != "" {
		set("default_log_levels", levels)
	}
}

// setStart makes a service ready soon after its start.
func setStart(set func(key, value string)) {
	// By default the API refuses the availability zone of a new backend for an hour.
	set("az_cache_duration", "10")
	// The scheduler sends backups only to services that reported their state. With the default
	// values, the first report can take two minutes.
	set("backup_driver_stats_polling_interval", "10")
	set("periodic_fuzzy_delay", "0")
	set("periodic_interval", "10")
	// By default a volume service loads all its volumes and snapshots at once.
	set("init_host_max_objects_retrieval", "500")
	// A driver retries its start for about a minute. Each pause is twice as long as the previous
	// one.
	set("reinit_driver_count", "6")
	// The service resumes interrupted deletions in the background, so that they do not delay new
	// requests.
	set("volume_service_inithost_offload", "true")
}
