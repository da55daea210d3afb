// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package corpus

import (
	"maps"
	"slices"
	"testing"
)

// verbs are the requests that can violate a rule.
type verbs []Verb

var (
	both       = verbs{Create, Update}
	createOnly = verbs{Create}
	updateOnly = verbs{Update}
)

// shared are the rules of both CinderBackends and CinderBackupBackends.
var shared = map[string]verbs{
	"mount-options-control": both, // mount options without control characters
	"mount-options-denied":  both, // no mount option that gives access to more than the export
	"monitor-port":          both, // between 1 and 65535
	"network-canonical":     both, // a CIDR whose host bits are zero
	"option-name":           both, // extraOptions: ^[A-Za-z0-9_]+$
	"option-value":          both, // extraOptions: no line break
	"option-value-control":  both, // extraOptions: no control character
	"option-credential":     both, // extraOptions: no reference to an option that may hold a credential
	"option-denied":         both, // extraOptions: none of the operator's own, by type
	"all-at-once":           both, // every violation in one answer
}

// admissionRules are the rules of the webhooks by kind. docs/reference/fields.md describes them.
var admissionRules = map[string]map[string]verbs{
	"cinder": {
		"oldest-release":         both,       // 2025.1 or later
		"name-length":            createOnly, // 43 characters
		"name-label":             createOnly, // a DNS-1035 label
		"name-account":           createOnly, // of a managed database: not an account of the database server
		"database-reserved":      both,       // of a managed database: not a database of the server
		"endpoint-host":          both,       // Keystone, Glance, Barbican
		"endpoint-parses":        both,
		"endpoint-password":      both,
		"qos-limits":             both, // values with which libvirt attaches a volume
		"purge-schedule":         both, // the syntax of cron, with descriptors such as @daily
		"maintenance-window":     both, // schedule, duration and time zone
		"singleton-spread":       both, // not for volume and backup
		"spread-own-pods":        both, // selectors match only the pods of the same Deployment
		"harakiri":               both, // shorter than the time for draining
		"requests-within-limits": both, // each component, and Jobs
		"resources-not-negative": both,
		"priority-class":         both, // exists
		"node-selector":          both, // the syntax of labels
		"toleration":             both,
		"vpa-bounds":             both, // minAllowed does not exceed maxAllowed
		"autoscaling-request":    both, // above zero
		"autoscaling-reach":      both, // within the limit
		"stabilization-window":   both, // 0 to 3600 seconds
		"disruption-budget":      both, // allows the eviction of one API pod
		"label-selector":         both, // the peers of the network policy
		"one-line":               both, // values that are written to a line of a configuration file
		"no-control-character":   both,
		"extra-config-catalog":   both, // sections and options of the release
		"extra-config-one-line":  both, // section, key and value
		"extra-config-names":     both, // no name that a parser reads as another section or option
		"extra-config-owned":     both, // not the options that the operator sets
		"secret-config-catalog":  both, // the same three rules as for extraConfig
		"secret-config-names":    both,
		"secret-config-owned":    both,
		"pod-metadata":           both, // the syntax of labels and annotations
		"correction-known":       both, // a name that is added to spec.corrections.disabled
		"all-at-once":            both,
	},
	"cinderbackend": with(shared, map[string]verbs{
		"ipv6-address":            both,       // an address with colons can be parsed
		"name-section":            createOnly, // neither default nor a section of cinder.conf
		"name-label":              createOnly, // a DNS-1123 label
		"name-length":             createOnly, // 35 characters
		"name-length-with-cinder": createOnly, // 47 characters
		"section-of-cinder":       createOnly, // spec.names.section
		"same-host":               createOnly, // as another backend of the Cinder
		"monitor-forms":           both,       // no host name beside an address as Ceph prints it
		"migrate-to-itself":       both,
		"driver-credential":       both, // not in the resource
		"driver-option-twice":     both, // the option of a file has no other value
		"driver-section":          both, // not one of Cinder, of the backend, or another one
		"backend-pod":             both, // the rules of a Cinder's deployments
	}),
	"cinderbackupbackend": with(shared, map[string]verbs{
		"union":            both, // both halves, with either block
		"file-size":        both,
		"compression":      both,
		"nfs-path":         both,
		"mount-options":    both,
		"client-prefix":    both,
		"monitors":         both,
		"networks":         both,
		"key-secret":       both,
		"server-port":      both, // of the URL of S3 or Keystone
		"swift-names":      both, // no control characters
		"cinder-immutable": updateOnly,
		"type-immutable":   updateOnly,
		"zone-option":      createOnly,
		"one-per-cinder":   createOnly, // api/admission/webhooks tests the update
	}),
}

func with(a, b map[string]verbs) map[string]verbs {
	out := maps.Clone(a)
	maps.Copy(out, b)
	return out
}

func TestCorpus_CoversEveryRuleOnCreateAndUpdate(t *testing.T) {
	have := map[string]map[string]verbs{}
	for _, r := range Rejections(t, webhookCorpora) {
		for _, rule := range r.Rules {
			if admissionRules[r.Kind()][rule] == nil {
				t.Errorf("%s violates a rule %q that a %s does not have", r.File, rule, r.Kind())
			}
			if have[r.Kind()] == nil {
				have[r.Kind()] = map[string]verbs{}
			}
			have[r.Kind()][rule] = append(have[r.Kind()][rule], r.Verb)
		}
	}
	for kind, rules := range admissionRules {
		for rule, wanted := range rules {
			for _, verb := range wanted {
				if !slices.Contains(have[kind][rule], verb) {
					t.Errorf("no %s of a %s violates the rule %s", verb, kind, rule)
				}
			}
		}
	}
}
