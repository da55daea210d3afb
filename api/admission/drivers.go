// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// These patterns are copies of those in the schemas. The values reach files and command lines as they are.
var (
	patternNFSServer   = regexp.MustCompile(`^([A-Za-z0-9.-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$`)
	patternNFSPath     = regexp.MustCompile(`^/[!-~]*$`)
	patternCephName    = regexp.MustCompile(`^[A-Za-z0-9._-]{1,64}$`)
	patternCephCluster = regexp.MustCompile(`^[A-Za-z0-9_-]{0,63}$`)
	patternMonitor     = regexp.MustCompile(`^(([A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*|(v[12]:)?([0-9.]+|\[[0-9A-Fa-f:.]+\]):[0-9]{1,5}(/[0-9]+)?|\[v[12]:([0-9.]+|\[[0-9A-Fa-f:.]+\]):[0-9]{1,5}(/[0-9]+)?(,v[12]:([0-9.]+|\[[0-9A-Fa-f:.]+\]):[0-9]{1,5}(/[0-9]+)?)?\])$`)
)

func (c *check) match(path *field.Path, value string, pattern *regexp.Regexp) {
	if !pattern.MatchString(value) {
		c.invalid(path, value, "should match '%s'", pattern)
	}
}

func (c *check) nfs(path *field.Path, n v1alpha1.NFSExportSpec) {
	c.match(path.Child("server"), n.Server, patternNFSServer)
	c.ipv6(path.Child("server"), n.Server)
	c.match(path.Child("path"), n.Path, patternNFSPath)
	c.noControl(path.Child("mountOptions"), n.MountOptions, n.MountOptions)
	for _, option := range n.DeniedMountOptions() {
		c.invalid(path.Child("mountOptions"), option, "this mount option is not allowed; remove it")
	}
}

func (c *check) rbd(path *field.Path, r v1alpha1.RBDPoolSpec) {
	c.match(path.Child("pool"), r.Pool, patternCephName)
	c.noControl(path.Child("pool"), r.Pool, r.Pool)
	c.match(path.Child("user"), r.User, patternCephName)
	c.noControl(path.Child("user"), r.User, r.User)
	if strings.HasPrefix(r.User, "client.") {
		c.invalid(path.Child("user"), r.User, "user must not carry the client. prefix")
	}
	c.match(path.Child("clusterName"), r.ClusterName, patternCephCluster)
	c.noControl(path.Child("clusterName"), r.ClusterName, r.ClusterName)
	c.monitors(path.Child("monitors"), r.Monitors)
	if r.MixesMonitorForms() {
		c.invalid(path.Child("monitors"), r.Monitors, "Ceph cannot read host names beside addresses in its printed form; use one of the two forms")
	}
	c.addressCount(path.Child("networks"), len(r.Networks))
	for i, network := range r.Networks {
		c.network(path.Child("networks").Index(i), network)
	}
	for _, message := range validation.IsDNS1123Subdomain(r.KeySecretRef.Name) {
		c.invalid(path.Child("keySecretRef", "name"), r.KeySecretRef.Name, "%s", message)
	}
}

func (c *check) addressCount(path *field.Path, n int) {
	if n < 1 || n > 16 {
		c.invalid(path, n, "must have 1 to 16 items")
	}
}

func (c *check) monitors(path *field.Path, monitors []v1alpha1.CephHost) {
	c.addressCount(path, len(monitors))
	for i, monitor := range monitors {
		at := path.Index(i)
		c.match(at, string(monitor), patternMonitor)
		c.noControl(at, string(monitor), string(monitor))
		for _, address := range monitor.Addresses() {
			host, port := v1alpha1.SplitCephAddress(address)
			number, err := strconv.ParseUint(port, 10, 16)
			validPort := err == nil && number > 0
			if port != "" && !validPort {
				c.invalid(at, monitor, "the port must be between 1 and 65535")
				break
			}
			c.ipv6(at, host)
		}
	}
}

// ipv6 refuses a host that only looks like an IPv6 address. The schema cannot parse one.
func (c *check) ipv6(path *field.Path, host string) {
	if _, err := netip.ParseAddr(host); err != nil && strings.Contains(host, ":") && patternNFSServer.MatchString(host) {
		c.invalid(path, host, "must be a valid IPv6 address, such as 2001:db8::1")
	}
}

func (c *check) network(path *field.Path, network v1alpha1.CIDR) {
	text := string(network)
	switch prefix, err := netip.ParsePrefix(text); {
	case err != nil || prefix.Addr().Is4In6() || prefix.Masked() != prefix:
		c.invalid(path, text, "must be a CIDR in its canonical form, with the host bits zero")
	case prefix.String() != text:
		c.invalid(path, text, "must be written in its shortest form, and in lower case")
	}
}

// exportList warns of an export that a backend has twice.
func (c *check) exportList(path *field.Path, obj *v1alpha1.CinderBackend) {
	exports := exportsOf(&obj.Spec)
	for i, export := range exports {
		if slices.Contains(exports[:i], export) {
			c.warn("%s: the export %s is listed twice, so Cinder counts its space twice; remove one entry", path, export)
		}
	}
}

// strandedVolumes warns if a backend may lose the place of its volumes. Cinder stores the export of each volume as it is
// spelled, and takes the pool from its current configuration.
func (c *check) strandedVolumes(path *field.Path, now, before *v1alpha1.CinderBackendSpec) {
	switch {
	case now.RBD == nil || before.RBD == nil:
	case now.RBD.Pool != before.RBD.Pool:
		c.warn("%s: the operator moves no volumes, and holds this change unless they are all in the pool %q; for a further pool, add another CinderBackend",
			path.Child("rbd", "pool"), now.RBD.Pool)
	case !shareAMonitor(now.RBD.RBDPoolSpec, before.RBD.RBDPoolSpec):
		c.warn("%s: all monitors are new; the operator holds this change unless their Ceph cluster has all volumes",
			path.Child("rbd", "monitors"))
	}
	for _, was := range before.Exports() {
		if !slices.ContainsFunc(now.Exports(), func(is v1alpha1.NFSExportSpec) bool { return is.Export() == was.Export() }) {
			c.warn("%s: the export %s is removed, so Cinder cannot use the volumes there; add it again if it has any", path, was.Export())
		}
	}
}
