// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"errors"
	"net/netip"
	"path"
	"regexp"
	"slices"
	"strings"

	"gopkg.in/ini.v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/storage"
)

const noteCephConf = "the operator writes this file from spec.rbd"

var (
	// monitor matches an item of mon_host. Commas in brackets separate the addresses of one monitor.
	monitor   = regexp.MustCompile(`\[v[12]:(?:\[[^\]]*\]|[^\]])*\]|[^\s,;]+`)
	separator = regexp.MustCompile(`[\s_-]+`)
)

// cephOptions returns the options of a ceph.conf or a keyring that apply to a user.
func (c *converter) cephOptions(from *service, file, user string) scope {
	parsed, err := parse(file, ini.LoadOptions{KeyValueDelimiters: "="})
	if c.err = errors.Join(c.err, err); err != nil {
		return scope{}
	}
	s := scope{}
	for _, section := range []string{"global", "client", "client." + user} {
		for _, key := range parsed.Section(section).Keys() {
			o := c.newOption(from, path.Base(file)+" "+section, separator.ReplaceAllString(key.Name(), "_"))
			o.values, s[o.Name] = []string{key.Value()}, []*option{o}
		}
	}
	return s
}

// otherCluster returns the ceph.conf of a service if it names another cluster than that of the first service.
func (c *converter) otherCluster(first, other *service, confPath func(*service) string) string {
	firstFile, file := c.find(first, confPath(first)), c.find(other, confPath(other))
	if firstFile == "" { // ceph reports it
		return ""
	}
	if file == "" {
		c.decide("%s has no %s; check that it uses the Ceph cluster of %s", other.name, path.Base(confPath(other)), firstFile)
		return ""
	}
	a, b := c.cephOptions(first, firstFile, ""), c.cephOptions(other, file, "")
	monitors := monitor.FindAllString(a.get("mon_host"), -1)
	equal := slices.ContainsFunc(monitor.FindAllString(b.get("mon_host"), -1), func(address string) bool { return slices.Contains(monitors, address) })
	if a.get("fsid") != "" && b.get("fsid") != "" {
		equal = a.get("fsid") == b.get("fsid")
	}
	if equal {
		return ""
	}
	return file
}

// ceph completes a pool from ceph.conf and the keyring. Both paths may be empty.
func (c *converter) ceph(object string, from *service, pool v1alpha1.RBDPoolSpec, confPath, keyringPath string) v1alpha1.RBDPoolSpec {
	cluster := cmp.Or(pool.ClusterName, "ceph")
	confPath = cmp.Or(confPath, "/etc/ceph/"+cluster+".conf")
	// Pods that reach two Ceph clusters need a name for each.
	if name := strings.TrimSuffix(path.Base(confPath), ".conf"); pool.ClusterName == "" && name != cluster {
		pool.ClusterName = strings.ReplaceAll(name, ".", "-")
	}
	s := scope{}
	if file := c.find(from, confPath); file != "" {
		s = c.cephOptions(from, file, pool.User)
		c.out.Entries = append(c.out.Entries, Entry{Class: Field, Note: object + " has the Ceph cluster of " + file})
	}
	for _, address := range monitor.FindAllString(s.field("mon_host"), -1) {
		pool.Monitors = append(pool.Monitors, v1alpha1.CephHost(address))
	}
	if len(pool.Monitors) == 0 {
		c.lacks(object, "spec.rbd.monitors", "copy "+confPath+" with its mon_host into "+from.dir+", or name its folder with --ceph-dir")
	}
	networks := c.CephNetworks
	if len(networks) == 0 {
		networks = monitor.FindAllString(s.changed("public_network", "it is spec.rbd.networks"), -1)
	}
	for _, network := range networks {
		if prefix, err := netip.ParsePrefix(network); err == nil {
			network = prefix.Masked().String()
		}
		pool.Networks = append(pool.Networks, v1alpha1.CIDR(network))
	}
	if len(networks) == 0 {
		c.lacks(object, "spec.rbd.networks", "set --ceph-network to the network of the monitors and OSDs")
	}
	key := s.use("key", InSecret, noteFile)
	keyrings := cmp.Or(keyringPath, s.use("keyring", InSecret, noteFile), "/etc/ceph/$cluster.$name.keyring,/etc/ceph/$cluster.keyring")
	keyrings += ",/etc/ceph/" + cmp.Or(pool.ClusterName, cluster) + ".$name.keyring" // as in Kolla, and for os-brick
	for _, keyring := range list(strings.NewReplacer("$cluster", cluster, "$name", "client."+pool.User, "$id", pool.User).Replace(keyrings)) {
		if key != "" {
			break
		}
		if file := c.find(from, keyring); file != "" {
			if key = c.cephOptions(from, file, pool.User).use("key", InSecret, noteFile); key != "" {
				c.out.Entries = append(c.out.Entries, Entry{Class: InSecret, Note: object + " has the key of " + file})
			}
		}
	}
	kind, name, _ := strings.Cut(object, "/")
	suffix := map[string]string{v1alpha1.KindCinderBackend: "backend-"}[kind] + name
	pool.KeySecretRef.Name = c.secret(suffix, "userKey", key, "the key of Ceph's user client."+pool.User)
	for _, name := range s.names() {
		switch validName, validValue := storage.IsClientOption(name, s.get(name)); {
		case validName && validValue:
			pool.ClientOptions = with(pool.ClientOptions, name, v1alpha1.CephOptionValue(s.changed(name, "it is in spec.rbd.clientOptions")))
		case validName:
			s.use(name, Decision, "spec.rbd.clientOptions cannot take this value")
		default:
			s.use(name, Dropped, noteCephConf)
		}
	}
	return pool
}
