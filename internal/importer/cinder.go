// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"maps"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/urls"
)

const (
	keyCA    = v1alpha1.DefaultCABundleKey
	noteFile = "the pods get the file from a Secret"
)

func (c *converter) names() {
	s := c.section(defaults)
	// Volume and backup services have their own zones.
	s[v1alpha1.OptionStorageZone] = slices.DeleteFunc(s[v1alpha1.OptionStorageZone], func(o *option) bool { return o.from != c.services[0] })
	c.spec.AvailabilityZone = v1alpha1.AvailabilityZone(s.field(v1alpha1.OptionStorageZone))
	// The volume services have named the data, whatever the files of the others say.
	volumes := c.running("volume", func(s *service) bool { return s.get(defaults, "enabled_backends") != "" })
	template := func(name, fallback string) v1alpha1.NameTemplate {
		delete(s, name)
		value := scopeOf(volumes, defaults).field(name)
		if slices.ContainsFunc(volumes, func(s *service) bool { return cmp.Or(s.get(defaults, name), fallback) != cmp.Or(value, fallback) }) {
			c.lacks("", "spec.nameTemplates", "the volume services differ in "+name+", and a Cinder has only one; rename the data of the others first")
		}
		return v1alpha1.NameTemplate(value)
	}
	templates := v1alpha1.NameTemplates{Volume: template(v1alpha1.OptionVolumeNameTemplate, "volume-%s"), Snapshot: template(v1alpha1.OptionSnapshotNameTemplate, "snapshot-%s")}
	if templates != (v1alpha1.NameTemplates{}) {
		c.spec.NameTemplates = &templates
	}
}

// databaseURL follows SQLAlchemy, which accepts passwords that are not valid in a URL.
var databaseURL = regexp.MustCompile(`^(?:mysql|mariadb)[\w+]*://([^:/]*):([^@]*)@(?:\[([\w:.]+)\]|([\w.-]+))(?::(\d{1,5}))?/([\w-]+)(?:\?([^@]*))?$`)

var (
	escaped  = regexp.MustCompile(`%[0-9A-Fa-f]{2}`)
	clientCA = regexp.MustCompile(`(?m)^ssl[-_]ca\s*=\s*(\S+)`)
)

// unescape decodes a part of a URL as Python does, which keeps a lone percent sign.
func unescape(text string) string {
	return escaped.ReplaceAllStringFunc(text, func(code string) string { plain, _ := url.PathUnescape(code); return plain })
}

func (c *converter) database() {
	s, db := c.section("database"), &c.spec.Database
	parts := databaseURL.FindStringSubmatch(s.get("connection"))
	if len(parts) == 0 {
		s.use("connection", Decision, "it does not have the form mysql+pymysql://USER:PASSWORD@HOST/NAME")
		c.lacks("", "spec.database", "add the file with [database] connection")
		return
	}
	s.use("connection", InSecret, "its address is in spec.database")
	db.Host, db.Database = parts[3]+parts[4], parts[6]
	if port, err := strconv.ParseInt(parts[5], 10, 32); err == nil {
		db.Port = new(int32(port))
	}
	c.secret("database", render.KeyUsername, unescape(parts[1]), "the user of the database")
	db.SecretRef.Name = c.secret("database", render.KeyPassword, unescape(parts[2]), "the password of the database")
	query, _ := url.ParseQuery(parts[7])
	// Red Hat's operator has the settings for TLS in a file.
	if content, found := c.content(c.services[0], query.Get("read_default_file")); found {
		if ca := clientCA.FindStringSubmatch(content); len(ca) > 0 {
			query.Set("ssl_ca", ca[1])
			query.Del("read_default_file")
		}
	}
	if isTrue(query.Get("ssl_disabled")) { // PyMySQL then ignores the other parameters for TLS
		maps.DeleteFunc(query, func(name string, _ []string) bool { return strings.HasPrefix(name, "ssl") })
	}
	for name := range query {
		if strings.HasPrefix(name, "ssl") {
			db.TLS = &v1alpha1.DatabaseTLSSpec{Mode: v1alpha1.DatabaseTLSRequire}
		} else if name != "charset" {
			c.decide("the URL of the database has the parameter %s; if it enables TLS, set spec.database.tls, and otherwise connection_parameters in spec.extraConfig.database", name)
		}
	}
	if query.Has("ssl_ca") || isTrue(query.Get("ssl_verify_cert")) {
		db.TLS.Mode, db.TLS.CABundleSecretRef = v1alpha1.DatabaseTLSVerifyFull, &v1alpha1.SecretRefSpec{Name: c.fileSecret("database", keyCA, query.Get("ssl_ca"))}
		// With ssl_verify_cert, PyMySQL checks the name only on request.
		onlyCA := query.Has("ssl_verify_cert") && !isTrue(query.Get("ssl_verify_identity"))
		if onlyCA || isFalse(query.Get("ssl_check_hostname")) {
			db.TLS.Mode = v1alpha1.DatabaseTLSVerifyCA
		}
	}
	if query.Has("ssl_cert") {
		c.fileSecret("database", "tls.key", cmp.Or(query.Get("ssl_key"), query.Get("ssl_cert")))
		db.TLS.ClientCertSecretRef = &v1alpha1.SecretRefSpec{Name: c.fileSecret("database", "tls.crt", query.Get("ssl_cert"))}
	}
}

// bus is a transport URL.
type bus struct {
	urls.Transport
	// servers is the URL up to the virtual host, and query the part after it.
	servers, query, user string
	tls                  *v1alpha1.MessagingTLSSpec
}

// readBus moves the parameters for TLS out of a URL, because they name files of the old node.
func (c *converter) readBus(raw, suffix string) (b bus, err error) {
	address, parameters, _ := strings.Cut(raw, "?")
	if b.Transport, err = urls.ParseTransport(address); err != nil {
		return b, err
	}
	hosts, _, _ := strings.Cut(strings.TrimPrefix(address, "rabbit://"), "/")
	b.servers, b.user = "rabbit://"+hosts+"/", "guest"
	if user, _, _ := strings.Cut(hosts, ":"); strings.Contains(hosts, "@") {
		b.user = unescape(user)
	}
	query, _ := url.ParseQuery(parameters)
	rabbit := scopeOf(c.services, "oslo_messaging_rabbit")
	if isTrue(cmp.Or(query.Get("ssl"), rabbit.get("ssl"))) {
		rabbit.changed("ssl", "it follows from the field tls")
		ca := cmp.Or(query.Get("ssl_ca_file"), rabbit.use("ssl_ca_file", InSecret, noteFile))
		b.tls = &v1alpha1.MessagingTLSSpec{CABundleSecretRef: v1alpha1.SecretRefSpec{Name: c.fileSecret(suffix, keyCA, ca)}}
	}
	for _, name := range []string{"ssl", "ssl_ca_file", "ssl_version"} {
		query.Del(name)
	}
	b.query = strings.TrimSuffix("?"+query.Encode(), "?")
	return b, nil
}

func (c *converter) messaging() {
	const key = "transport_url"
	s := c.section(defaults)
	rpc, err := c.readBus(s.get(key), "messaging")
	var transportURL string
	if err != nil {
		s.use(key, Decision, err.Error())
	} else {
		vhost := notInName.ReplaceAllString(c.Cinder.Namespace+"-"+c.Cinder.Name, "-")
		if vhost == rpc.VirtualHost {
			vhost += "-new"
		}
		s.use(key, InSecret, "it has a new virtual host")
		transportURL = rpc.servers + vhost + rpc.query
		c.decide("create the new virtual host: rabbitmqctl add_vhost %[1]s && rabbitmqctl set_permissions -p %[1]s %[2]s '.*' '.*' '.*'", vhost, shellWord(rpc.user))
	}
	c.spec.Messaging.TLS = rpc.tls
	c.spec.Messaging.SecretRef = &v1alpha1.SecretRefSpec{Name: c.secret("messaging", key, transportURL, "a URL of RabbitMQ with a new virtual host")}
	c.notifications(rpc)
}

func shellWord(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }

func (c *converter) notifications(rpc bus) {
	const key = "transport_url"
	s, rabbit := c.section("oslo_messaging_notifications"), c.section("oslo_messaging_rabbit")
	var drivers []string
	for _, o := range s["driver"] {
		drivers = append(drivers, slices.DeleteFunc(slices.Clone(o.values), func(driver string) bool { return driver == "noop" || driver == "" })...)
	}
	queue := v1alpha1.QueueClassic
	if isTrue(rabbit.get("rabbit_quorum_queue")) {
		queue = v1alpha1.QueueQuorum
	} else if isTrue(rabbit.get("amqp_durable_queues")) {
		queue = v1alpha1.QueueDurableClassic
	}
	if len(drivers) == 0 {
		s.drop(s.names()...)
		return
	}
	address, _, _ := strings.Cut(s.get(key), "?")
	own, err := urls.ParseTransport(address)
	oldBus := own.VirtualHost == rpc.VirtualHost && slices.ContainsFunc(own.Hosts, func(host string) bool { return slices.Contains(rpc.Hosts, host) })
	if err != nil || oldBus || slices.ContainsFunc(drivers, func(driver string) bool { return driver != "messagingv2" }) {
		note := "notifications are off, because they lack a virtual host of their own or have another driver than messagingv2; " +
			"if a consumer reads them, set spec.notifications with its URL and the queueType " + string(queue)
		s.use("driver", Decision, note)
		s.use(key, Decision, note)
		return
	}
	s.field("driver")
	b, _ := c.readBus(s.use(key, InSecret, "the operator adds parameters"), "notifications")
	name := c.secret("notifications", key, address+b.query, "")
	c.spec.Notifications = &v1alpha1.NotificationsSpec{SecretRef: v1alpha1.SecretRefSpec{Name: name}, TLS: b.tls, QueueType: queue}
}

// integrations fills the fields for the other services of the site.
func (c *converter) integrations() {
	s := c.section(defaults)
	if isTrue(s.get("debug")) {
		c.spec.Logging = &v1alpha1.LoggingSpec{Debug: new(isTrue(s.field("debug")))}
	}
	if servers := s.get("glance_api_servers"); strings.HasPrefix(servers, "http") && !strings.Contains(servers, ",") {
		c.spec.GlanceEndpoint = s.field("glance_api_servers")
	}
	if s.get(render.OptionInternalProject) != "" && s.get(render.OptionInternalUser) != "" {
		c.spec.InternalTenant = &v1alpha1.InternalTenantSpec{ProjectID: s.field(render.OptionInternalProject), UserID: s.field(render.OptionInternalUser)}
	}
	// Barbican is Cinder's default, but the backup service gets its login only if the configuration has a key manager.
	if len(c.section("barbican")) > 0 && len(c.section("key_manager")) == 0 {
		c.setExtra("key_manager", "backend", "barbican")
	}
	locks := c.section("coordination")
	switch server, err := urls.ParseLockServer(locks.get("backend_url")); {
	case strings.HasPrefix(cmp.Or(locks.get("backend_url"), "file:"), "file:"):
		locks.drop("backend_url")
	case err != nil || strings.Contains(server.Parameters.Encode(), "=%2F"): // a parameter names a file
		locks.use("backend_url", Decision, "only replicas need a lock server; for them, set spec.coordination with etcd or Valkey, and with its certificates in tls")
	default:
		name := c.secret("coordination", "backend_url", locks.use("backend_url", InSecret, "it is the lock server of spec.coordination"), "")
		c.spec.Coordination = &v1alpha1.CoordinationSpec{SecretRef: v1alpha1.SecretRefSpec{Name: name}}
	}
}

// policy copies the API's rules. Cinder reads policy.yaml and policy.d without an option.
func (c *converter) policy() {
	s, api := c.section("oslo_policy"), c.services[0]
	const note = "copy these rules to spec.policyOverrides, if they differ from Cinder's"
	if entries, _ := os.ReadDir(filepath.Join(api.dir, "policy.d")); len(entries) > 0 {
		c.decide("the folder policy.d: %s", note)
	}
	s.use("policy_dirs", Decision, note)
	file := cmp.Or(s.get("policy_file"), "policy.yaml")
	content, found := c.content(api, file)
	var rules map[string]v1alpha1.PolicyRule
	if !found {
		s.use("policy_file", Decision, note)
		return
	}
	if err := yaml.Unmarshal([]byte(content), &rules); err != nil {
		c.decide("%s is not a map of rules: %s", file, note)
	}
	s.changed("policy_file", "its rules are in spec.policyOverrides")
	for name, rule := range rules {
		rules[name] = cmp.Or(rule, "@") // both allow everybody
	}
	if len(rules) > 0 {
		c.spec.PolicyOverrides = &v1alpha1.PolicySpec{Rules: rules}
	}
}
