// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

var (
	// endsWithPort matches an IPv6 address whose last group is a usual port of MariaDB, Ceph or NFS.
	endsWithPort = regexp.MustCompile(`^[0-9A-Fa-f:]*:[0-9A-Fa-f]*:(3306|3300|6789|2049)$`)
	// meantAsIPv4 matches a host that ends with a number, or has three numbers before its last part.
	meantAsIPv4 = regexp.MustCompile(`(^|\.)\d+\.?$|^(\d+\.){3}\d[^.]*$`)
	// hostName allows underscores and all letters, because resolvers and HTTP clients do.
	hostName = regexp.MustCompile(`^([\pL\pN_]([\pL\pN_-]{0,61}[\pL\pN_])?(\.|$))+$`)
	// separator matches the characters with which configuration files join a list.
	separator = regexp.MustCompile(`[,;\s]`)
	// urlParts has the groups host with port, and rest. url.Parse refuses the %(project_id)s of a catalog.
	urlParts = regexp.MustCompile(`(?s)^https?://(?:[^/?#]*@)?([^/?#]*)(.*)$`)
	// hostAndPort has the groups address in brackets, other host, and colon with port.
	hostAndPort = regexp.MustCompile(`^(?:\[([^\]]*)\]|([^:]*))(:[^:]*)?$`)
	// apiVersion matches a version in the path of a URL. The group is the last version, with the rest of the path.
	apiVersion = regexp.MustCompile(`^.*(/[vV]\d[\d.]*(?:/.*)?)$`)
)

// AddressWarnings returns the warnings about addresses and URLs that the schemas accept, but that probably do not work.
// obj is a Cinder, a CinderBackend or a CinderBackupBackend. The functions that validate these kinds return the same
// warnings. No warning quotes a value, because a URL may have a password.
func AddressWarnings(obj runtime.Object) []string {
	c := &check{}
	c.addresses(obj)
	return c.warnings
}

// refused reports whether a field has an error already, so that it needs no warning.
func (c *check) refused(path *field.Path) bool {
	return slices.ContainsFunc(c.errs, func(err *field.Error) bool { return err.Field == path.String() })
}

func (c *check) addresses(obj runtime.Object) {
	switch path := field.NewPath("spec"); obj := obj.(type) {
	case *v1alpha1.Cinder:
		c.cinderAddresses(path, &obj.Spec)
	case *v1alpha1.CinderBackend:
		c.backendAddresses(path, &obj.Spec)
	case *v1alpha1.CinderBackupBackend:
		c.backupAddresses(path, &obj.Spec)
	}
}

func (c *check) cinderAddresses(path *field.Path, spec *v1alpha1.CinderSpec) {
	c.bareHost(path.Child("database", "host"), spec.Database.Host, "set the port in spec.database.port")
	c.otherMachine(path.Child("database", "host"), spec.Database.Host)
	for i, server := range spec.Cache.Servers {
		c.cacheServer(path.Child("cache", "servers").Index(i), strings.TrimSpace(server))
	}
	c.keystoneURL(path.Child("keystoneEndpoint"), spec.KeystoneEndpoint)
	c.keystoneURL(path.Child("keystonePublicEndpoint"), spec.KeystonePublicEndpoint)
	c.url(path.Child("glanceEndpoint"), spec.GlanceEndpoint)
	if k := spec.KeyManager; k != nil && k.Barbican != nil {
		at := path.Child("keyManager", "barbican", "endpoint")
		if apiVersion.MatchString(c.url(at, k.Barbican.Endpoint)) {
			c.warn("%s: the client of Barbican appends /v1 itself; remove the version from the URL", at)
		}
	}
	if r := spec.Registration; r != nil {
		c.url(path.Child("registration", "publicURL"), string(r.PublicURL))
		c.url(path.Child("registration", "internalURL"), string(r.InternalURL))
	}
	if g := spec.Gateway; g != nil && meantAsIPv4.MatchString(g.Hostname) {
		c.warn("%s: an HTTPRoute cannot have an IP address; write a host name, such as volume.example.org", path.Child("gateway", "hostname"))
	}
}

func (c *check) backendAddresses(path *field.Path, spec *v1alpha1.CinderBackendSpec) {
	if nfs := spec.NFS; nfs != nil {
		c.nfsServer(path.Child("nfs"), nfs.Server)
		for i, export := range nfs.AdditionalExports {
			c.nfsServer(path.Child("nfs", "additionalExports").Index(i), export.Server)
		}
	}
	if spec.RBD != nil {
		c.monitorAddresses(path.Child("rbd", "monitors"), spec.RBD.Monitors)
	}
	if d := spec.Driver; d != nil {
		for i, export := range d.Exports {
			c.nfsServer(path.Child("driver", "exports").Index(i), export.Server)
		}
		if d.Probe != nil {
			c.bareHost(path.Child("driver", "probe", "host"), d.Probe.Host, "set the port in spec.driver.probe.port")
		}
	}
}

func (c *check) backupAddresses(path *field.Path, spec *v1alpha1.CinderBackupBackendSpec) {
	switch {
	case spec.NFS != nil:
		c.nfsServer(path.Child("nfs"), spec.NFS.Server)
	case spec.RBD != nil:
		c.monitorAddresses(path.Child("rbd", "monitors"), spec.RBD.Monitors)
	case spec.S3 != nil:
		c.url(path.Child("s3", "endpoint"), string(spec.S3.Endpoint))
	case spec.Swift != nil:
		c.keystoneURL(path.Child("swift", "authURL"), string(spec.Swift.AuthURL))
	}
}

func (c *check) nfsServer(export *field.Path, server string) {
	c.bareHost(export.Child("server"), server, "remove the port")
}

func (c *check) monitorAddresses(path *field.Path, monitors []v1alpha1.CephHost) {
	for i, monitor := range monitors {
		for _, address := range monitor.Addresses() {
			before := len(c.warnings)
			if host, _ := v1alpha1.SplitCephAddress(address); host == address {
				c.bareHost(path.Index(i), host, `write a port as in "[2001:db8::1]:3300"`)
			} else {
				c.host(path.Index(i), host)
			}
			if len(c.warnings) > before {
				break // both addresses of a monitor usually have the same host
			}
		}
	}
}

// bareHost checks a host that has neither brackets nor a port. portAdvice says what to do with a port.
func (c *check) bareHost(path *field.Path, host, portAdvice string) {
	if endsWithPort.MatchString(host) {
		c.warn("%s: the last group counts as a part of the IPv6 address; %s", path, portAdvice)
		return
	}
	c.host(path, host)
}

// host checks a host name or an IP address. It may be empty.
func (c *check) host(path *field.Path, host string) {
	switch _, err := netip.ParseAddr(host); {
	case host == "" || err == nil || c.refused(path):
	case strings.Contains(host, ":"):
		c.warn("%s: the host is not a valid IPv6 address; correct it", path)
	case meantAsIPv4.MatchString(host):
		c.warn("%s: the host is not a valid IPv4 address; write four numbers from 0 to 255, without leading zeros", path)
	case !hostName.MatchString(host):
		c.warn("%s: the host is not a valid host name; write letters, digits and inner hyphens, with single dots between the parts", path)
	}
}

// otherMachine warns of an address that the cinder.conf of a machine with all services has.
func (c *check) otherMachine(path *field.Path, host string) {
	if ip, _ := netip.ParseAddr(host); ip.IsLoopback() || ip.IsUnspecified() || strings.EqualFold(host, "localhost") {
		c.warn("%s: with this address, each pod connects to itself; write the address of the server, unless a sidecar listens there", path)
	}
}

// server checks a host with an optional port, and returns the host.
func (c *check) server(path *field.Path, server string) string {
	parts := hostAndPort.FindStringSubmatch(server)
	if parts == nil {
		c.warn(`%s: not a host with an optional port; write an IPv6 address as in "[2001:db8::1]:11211"`, path)
		return ""
	}
	host := parts[1] + parts[2]
	if host == "" {
		c.warn("%s: the host is missing; write it before the port", path)
	}
	c.host(path, host)
	if port, hasPort := strings.CutPrefix(parts[3], ":"); hasPort {
		if number, err := strconv.ParseUint(port, 10, 16); err != nil || number == 0 {
			c.warn("%s: the port is not valid; write a number from 1 to 65535", path)
		}
	}
	return host
}

func (c *check) cacheServer(path *field.Path, server string) {
	switch {
	case server == "":
		c.warn("%s: the entry is empty; remove it", path)
	case separator.MatchString(server):
		c.warn("%s: the entry has a comma, a semicolon or a space; give each server its own list entry, as host:port", path)
	case strings.Contains(server, "/"):
		c.warn("%s: a URL or a socket does not work here; write host:port, such as memcached.example.org:11211", path)
	default:
		c.otherMachine(path, c.server(path, strings.TrimPrefix(strings.TrimPrefix(server, "inet6:"), "inet:")))
	}
}

// url checks a URL, and returns its path. The result is empty if the text is not one plain URL.
func (c *check) url(path *field.Path, text string) string {
	text = strings.TrimSpace(text)
	switch parts := urlParts.FindStringSubmatch(text); {
	case parts == nil || c.refused(path):
	case strings.Count(text, "://") > 1 || separator.MatchString(parts[1]+parts[2]):
		c.warn("%s: the value has a second scheme, a comma, a semicolon or a space; write only one URL", path)
	case strings.ContainsAny(parts[2], "?#"):
		c.warn("%s: clients append their paths to this URL; remove the part that begins with ? or #", path)
	default:
		c.server(path, parts[1])
		return parts[2]
	}
	return ""
}

func (c *check) keystoneURL(path *field.Path, text string) {
	if version := apiVersion.FindStringSubmatch(c.url(path, text)); len(version) > 1 && strings.TrimRight(version[1], "/") != "/v3" {
		c.warn("%s: Cinder can log in only with version 3 of Keystone's API; end the URL with /v3", path)
	}
}
