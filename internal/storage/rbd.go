// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package storage

import (
	"encoding/base64"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"unicode"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// RBDClass is the volume driver of the type RBD.
const RBDClass = "cinder.volume.drivers.rbd.RBDDriver"

// The ports of a Ceph cluster. The monitors use cephMessenger2 and cephMessenger1. The other
// daemons use ports from cephFirst to cephLast (ms_bind_port_min and ms_bind_port_max).
const cephMessenger2, cephMessenger1, cephFirst, cephLast = 3300, 6789, 6800, 7568

const cephDir, keyCephConf = "/etc/ceph/", "ceph.conf"

// IsKeyring reports whether os-brick would read a file as the keyring of a Ceph user.
func IsKeyring(path string) bool {
	return strings.HasPrefix(path, cephDir) && strings.HasSuffix(path, ".keyring")
}

type rbd struct{ pool v1alpha1.RBDPoolSpec }

func (r rbd) key() v1alpha1.KeyRefSpec {
	return v1alpha1.KeyRefSpec{Name: r.pool.KeySecretRef.Name, Key: "userKey"}
}

// Secrets returns the cephx key.
func (r rbd) Secrets() []SecretRef {
	return []SecretRef{{KeyRefSpec: r.key(), Path: []string{"rbd", "keySecretRef"}, Noun: "RBD key", Parse: r.parseKey}}
}

func (r rbd) parseKey(raw []byte) (string, error) {
	key := strings.TrimSpace(string(raw))
	if key == "" {
		return "", fmt.Errorf("Secret %q carries an empty userKey", r.key().Name)
	}
	// DecodeString ignores line breaks, but a line break would start a new line in the keyring.
	if _, err := base64.StdEncoding.DecodeString(key); err != nil || strings.ContainsFunc(key, unicode.IsSpace) {
		return "", fmt.Errorf("Secret %q carries a userKey that is not a cephx key (base64 expected)", r.key().Name)
	}
	return key, nil
}

// Validate refuses values that would change the syntax or the paths of the files of Ceph.
func (r rbd) Validate(values Values) error {
	cluster, monitors := r.pool.EffectiveClusterName(), strings.Join(texts(r.pool.Monitors), ",")
	for _, value := range []struct{ field, text string }{
		{"spec.rbd.pool", r.pool.Pool},
		{"spec.rbd.user", r.pool.User},
		{"spec.rbd.clusterName", cluster},
		{"spec.rbd.monitors", monitors},
		{"the userKey", values[r.key()]},
	} {
		if value.text == "" {
			return fmt.Errorf("%s is empty", value.field)
		}
		if strings.ContainsFunc(value.text, func(r rune) bool { return unicode.IsControl(r) || unicode.IsSpace(r) }) {
			return fmt.Errorf("%s contains white space or a control character", value.field)
		}
	}
	// The cluster name and the user name are parts of file names.
	if strings.ContainsAny(cluster+r.pool.User, "/[]") {
		return errors.New(`spec.rbd: clusterName or user contains a "/" or a bracket`)
	}
	// Ceph reads these characters as quotes, comments, variables or line continuations.
	if strings.ContainsAny(cluster+r.pool.User+monitors, "\"'#;\\$=") {
		return errors.New("spec.rbd: clusterName, user or a monitor contains a character that Ceph reads as syntax")
	}
	for i, monitor := range r.pool.Monitors {
		if slices.Contains(monitorPorts(monitor), 0) {
			return fmt.Errorf("spec.rbd.monitors[%d]: the port must be between 1 and 65535", i)
		}
	}
	if r.pool.MixesMonitorForms() {
		return errors.New("spec.rbd.monitors has a host name and an address as Ceph prints it, and Ceph cannot read such a list; use one of the two forms")
	}
	// With an invalid network, the API server would refuse the whole NetworkPolicy.
	for i, network := range r.pool.Networks {
		if prefix, err := netip.ParsePrefix(string(network)); err != nil || prefix.Addr().Is4In6() {
			return fmt.Errorf("spec.rbd.networks[%d] is not a network", i)
		}
	}
	return r.validateOptions()
}

// monitorPorts returns the first port that Ceph tries for each address of a monitor. An invalid port is zero.
func monitorPorts(monitor v1alpha1.CephHost) (ports []int32) {
	for _, address := range monitor.Addresses() {
		port := int32(cephMessenger2)
		if _, text := v1alpha1.SplitCephAddress(address); text != "" {
			port = 0
			if number, err := strconv.ParseUint(text, 10, 16); err == nil {
				port = int32(number)
			}
		}
		ports = append(ports, port)
	}
	return ports
}

func (r rbd) plan(class string, values Values) Plan {
	// os-brick reads a volume as the user of its backend, and always opens the keyring at this path.
	keyring := File{
		Key: "keyring", Path: cephDir + r.pool.EffectiveClusterName() + ".client." + r.pool.User + ".keyring",
		Content: "[client." + r.pool.User + "]\n\tkey = " + values[r.key()] + "\n", Secret: true,
	}
	conf := File{Key: keyCephConf, Path: r.confPath(), Content: "[global]\n" +
		"mon_host = " + strings.Join(texts(r.pool.Monitors), ",") + "\n" +
		"keyring = " + keyring.Path + "\n" +
		"log_file = /dev/null\n" +
		"admin_socket = /tmp/$cluster-$name.$pid.$cctid.asok\n" + r.optionLines()}
	egress := Egress{
		Protocol: "RBD", Networks: texts(r.pool.Networks),
		Ports: []PortRange{{First: cephMessenger2}, {First: cephMessenger1}, {First: cephFirst, Last: cephLast}},
	}
	for _, monitor := range r.pool.Monitors {
		egress.CustomPorts = append(egress.CustomPorts, slices.DeleteFunc(monitorPorts(monitor), func(port int32) bool { return port == 0 })...)
	}
	// Cinder's driver opens the ceph.conf of the destination as the user of the destination, and fails
	// if it cannot. Backends with the same cluster name share that file, but it names only one keyring.
	// The variable overrides the file, and Ceph expands it for each user.
	conf.Identity = strings.Join(slices.Sorted(slices.Values(texts(r.pool.Monitors))), ",")
	fast := Needs{Files: []File{conf}, Env: []corev1.EnvVar{{Name: "CEPH_KEYRING", Value: cephDir + "$cluster.$name.keyring"}}}
	return Plan{
		Class: class, Pod: Needs{Files: []File{conf, keyring}}, DataPath: Needs{Files: []File{keyring}}, FastPath: fast, Egress: egress,
		ConflictHint: "if they use different Ceph clusters, set a different spec.rbd.clusterName in each; otherwise set the same spec.rbd.monitors, and use one key for each Ceph user",
	}
}

func texts[T ~string](list []T) (out []string) {
	for _, item := range list {
		out = append(out, string(item))
	}
	return out
}

type rbdVolumes struct {
	rbd

	secretUUID string
}

// Plan implements Driver.
func (r rbdVolumes) Plan(values Values) Plan {
	plan := r.plan(RBDClass, values)
	plan.Options = []Option{
		{Name: "rbd_ceph_conf", Value: r.confPath()},
		{Name: "rbd_cluster_name", Value: r.pool.EffectiveClusterName()},
		{Name: "rbd_pool", Value: r.pool.Pool},
		{Name: "rbd_user", Value: r.pool.User},
	}
	if r.secretUUID != "" {
		plan.Options = append(plan.Options, Option{Name: "rbd_secret_uuid", Value: r.secretUUID})
	}
	plan.Place = Place{Kind: "Ceph pool", NameOptions: []string{"rbd_pool"}, CephFile: keyCephConf}
	plan.Probe = Probe{ProbeCephPool, []string{"rbd_ceph_conf", "rbd_user", "rbd_pool"}}
	return plan
}

type rbdBackups struct{ rbd }

// Plan implements Driver.
func (r rbdBackups) Plan(values Values) Plan {
	plan := r.plan("cinder.backup.drivers.ceph.CephBackupDriver", values)
	plan.Options = []Option{
		{Name: "backup_ceph_conf", Value: r.confPath()},
		{Name: "backup_ceph_pool", Value: r.pool.Pool},
		{Name: "backup_ceph_user", Value: r.pool.User},
	}
	plan.Place = Place{Kind: "Ceph pool", NameOptions: []string{"backup_ceph_pool"}, CephFile: keyCephConf}
	plan.Probe = Probe{ProbeCephPool, []string{"backup_ceph_conf", "backup_ceph_user", "backup_ceph_pool"}}
	return plan
}
