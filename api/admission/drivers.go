// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// storageType checks that a backend has exactly the block that matches its type. The schema checks
// the content of the blocks. Only the rules of nfs and rbd are repeated, for older schemas.
func (c *check) storageType(path *field.Path, typ, before string, blocks v1alpha1.StorageBlocks) {
	var types, fields []string
	matches := true
	for _, block := range blocks {
		types, fields = append(types, block.Type), append(fields, block.Field()+" for "+block.Type)
		matches = matches && block.Set == (block.Type == typ)
	}
	enum(c, path.Child("type"), typ, true, types...)
	if !matches {
		c.invalid(path, typ, "exactly the block that matches type must be set: %s", strings.Join(fields, ", "))
	}
	if typ != before {
		c.invalid(path.Child("type"), typ, "type is immutable")
	}
}

func (c *check) nfs(path *field.Path, n v1alpha1.NFSExportSpec) {
	c.required(path.Child("server"), n.Server, 0, patternNFSServer)
	c.ipv6(path.Child("server"), n.Server)
	if n.Path == "" {
		c.errs = append(c.errs, field.Required(path.Child("path"), ""))
	}
	c.optional(path.Child("path"), n.Path, 0, patternNFSPath)
	c.optional(path.Child("mountOptions"), n.MountOptions, 0, patternMountOptions)
	c.noControl(path.Child("mountOptions"), n.MountOptions, n.MountOptions)
	for _, option := range n.DeniedMountOptions() {
		c.invalid(path.Child("mountOptions"), option, "this mount option is not allowed; remove it")
	}
}

func (c *check) rbd(path *field.Path, r v1alpha1.RBDPoolSpec) {
	c.required(path.Child("pool"), r.Pool, 64, patternCephName)
	c.noControl(path.Child("pool"), r.Pool, r.Pool)
	c.required(path.Child("user"), r.User, 64, patternCephName)
	c.noControl(path.Child("user"), r.User, r.User)
	if strings.HasPrefix(r.User, "client.") {
		c.invalid(path.Child("user"), r.User, "user must not carry the client. prefix")
	}
	c.optional(path.Child("clusterName"), r.ClusterName, 63, patternCephCluster)
	c.noControl(path.Child("clusterName"), r.ClusterName, r.ClusterName)
	c.monitors(path.Child("monitors"), r.Monitors)
	if r.MixesMonitorForms() {
		c.invalid(path.Child("monitors"), r.Monitors, "Ceph cannot read host names beside addresses in its printed form; use one of the two forms")
	}
	c.networks(path.Child("networks"), r.Networks)
	if r.KeySecretRef.Name == "" {
		c.errs = append(c.errs, field.Required(path.Child("keySecretRef"), ""))
	}
	c.subdomain(path.Child("keySecretRef"), r.KeySecretRef.Name)
}

func (c *check) monitors(path *field.Path, monitors []v1alpha1.CephHost) {
	if monitors == nil {
		c.errs = append(c.errs, field.Required(path, ""))
	}
	c.count(path, len(monitors), 1, 16)
	for i, monitor := range monitors {
		at := path.Index(i)
		c.required(at, string(monitor), maxNameLength, patternMonitor)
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

func (c *check) networks(path *field.Path, networks []v1alpha1.CIDR) {
	if networks == nil {
		c.errs = append(c.errs, field.Required(path, ""))
	}
	c.count(path, len(networks), 1, 16)
	for i, network := range networks {
		c.network(path.Index(i), network)
	}
}

func (c *check) network(path *field.Path, network v1alpha1.CIDR) {
	text := string(network)
	c.required(path, text, maxNameLength, patternCIDR)
	switch prefix, err := netip.ParsePrefix(text); {
	case err != nil || prefix.Addr().Is4In6() || prefix.Masked() != prefix:
		c.invalid(path, text, "must be a CIDR in its canonical form, with the host bits zero")
	case prefix.String() != text:
		c.invalid(path, text, "must be written in its shortest form, and in lower case")
	}
}

// cinderRef checks the reference to the Cinder, which is immutable.
func (c *check) cinderRef(path *field.Path, ref, before v1alpha1.CinderRefSpec) {
	at := path.Child("cinderRef")
	if ref.Name == "" {
		c.errs = append(c.errs, field.Required(at, ""))
	}
	c.reference(at, ref.Name)
	if before != ref {
		c.invalid(at, ref.Name, "cinderRef is immutable")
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
