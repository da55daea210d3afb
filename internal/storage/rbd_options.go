// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package storage

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// The schema has the same rules. No name can select other monitors or another key, and no value has Ceph's syntax.
var (
	cephOptionName  = regexp.MustCompile(`^(rbd|rados|objecter|client|ms|crush|debug)([ _][a-z0-9]+)+$`)
	cephOptionValue = regexp.MustCompile(`^[-A-Za-z0-9._:/,+= ]+$`)
)

// IsClientOption reports whether spec.rbd.clientOptions accepts the name and the value of an option of ceph.conf.
func IsClientOption(name, value string) (validName, validValue bool) {
	return cephOptionName.MatchString(name), cephOptionValue.MatchString(value)
}

func (r rbd) validateOptions() error {
	names := map[string]bool{}
	for name, value := range r.pool.ClientOptions {
		names[strings.ReplaceAll(name, " ", "_")] = true
		if !cephOptionName.MatchString(name) || !cephOptionValue.MatchString(string(value)) {
			return errors.New("spec.rbd.clientOptions has an unsupported name or value; see kubectl explain for this field")
		}
	}
	if len(names) < len(r.pool.ClientOptions) {
		return errors.New("spec.rbd.clientOptions has an option twice, with spaces and with underscores; remove one")
	}
	return nil
}

// optionLines returns spec.rbd.clientOptions as lines of ceph.conf.
func (r rbd) optionLines() string {
	var lines strings.Builder
	for _, name := range slices.Sorted(maps.Keys(r.pool.ClientOptions)) {
		fmt.Fprintf(&lines, "%s = %s\n", name, r.pool.ClientOptions[name])
	}
	return lines.String()
}

// confPath has a folder for each set of options. The source of a migration opens the path of the
// destination, and with its own options there it would write to the wrong data pool.
func (r rbd) confPath() string {
	dir := cephDir
	if lines := r.optionLines(); lines != "" {
		dir += fmt.Sprintf("options-%.6x/", sha256.Sum256([]byte(lines)))
	}
	return dir + r.pool.EffectiveClusterName() + ".conf"
}
