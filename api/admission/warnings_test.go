// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"errors"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

// validateWith validates a new Cinder that has these fields of the spec, in YAML.
func validateWith(t *testing.T, fields string) (warnings []string, violations string) {
	t.Helper()
	obj := newCinder()
	if err := yaml.UnmarshalStrict([]byte(fields), &obj.Spec); err != nil {
		t.Fatal(err)
	}
	warnings, errs := ValidateCinder(obj, nil, CinderFacts{})
	return warnings, list(errs)
}

func TestValidateCinder_AcceptsHarmfulValuesWithAWarning(t *testing.T) {
	gateway := func(fields string) string { return "gateway: {parentRef: {name: public}, " + fields + "}" }
	host := func(name string) string { return gateway("hostname: '" + name + "'") }
	path := func(prefix string) string { return gateway("hostname: a.example.org, path: '" + prefix + "'") }
	egress := func(rule string) string {
		return "networkPolicy: {ingress: [{namespaceSelector: {}}], additionalEgress: [{}, {" + rule + "}]}"
	}
	block := func(fields string) string { return egress("to: [{ipBlock: {" + fields + "}}]") }
	qos := func(fields string) string { return "volumeTypes: [{name: a, qos: {" + fields + "}}]" }
	const (
		limits  = "spec.volumeTypes[0].qos.limits"
		badHost = "spec.gateway.hostname: not valid in an HTTPRoute"
		badPath = "spec.gateway.path: not valid in an HTTPRoute"
		rule    = "spec.networkPolicy.additionalEgress[1]."
	)
	for fields, warning := range map[string]string{
		host("Volume.Example.org"):         "",
		host("*.example.org"):              "",
		host("https://volume.example.org"): badHost,
		host("volume.example.org:8776"):    badHost,
		host("example.org/volume"):         badHost,
		path("/block-storage/a%20b/"):      "",
		path("volume//"):                   "",
		path("/v3"):                        "",
		path("/a b"):                       badPath,
		path("/a//b"):                      badPath,
		path("/a/../b"):                    badPath,
		path("/a%2Fb"):                     badPath,
		path("/volume?a=b"):                badPath,
		path("https://example.org/volume"): badPath,
		path("/volumev3/"):                 "spec.gateway.path: the path ends like an API version",

		"gateway: {hostname: a, parentRef: {name: a, namespace: Gateways}}": "spec.gateway.parentRef.namespace: not valid in an HTTPRoute",
		"gateway: {hostname: a, parentRef: {name: a, sectionName: HTTPS}}":  "spec.gateway.parentRef.sectionName: not valid in an HTTPRoute",
		gateway("hostname: a, annotations: {a b: c}"):                       "spec.gateway.annotations: not valid in an HTTPRoute",

		qos("limits: {total_iops_sec: '5', read_bytes_sec_max: '5'}"): "",
		qos("limits: {maxIOPS: '5'}, consumer: both"):                 "",
		qos("limits: {maxIOPS: '5'}"):                                 limits + "[maxIOPS]: Nova ignores",
		qos("limits: {total_iops_sec: '0', read_iops_sec: '5'}"):      "",

		egress("ports: [{port: 80, endPort: 90}, {port: https}, {}]"):     "",
		egress("ports: [{protocol: tcp}]"):                                rule + "ports[0].protocol: ",
		egress("ports: [{port: 65536}]"):                                  rule + "ports[0].port: ",
		egress("ports: [{port: '443'}]"):                                  rule + "ports[0].port: ",
		egress("ports: [{port: 90, endPort: 80}]"):                        rule + "ports[0].endPort: ",
		egress("ports: [{endPort: 80}]"):                                  rule + "ports[0].endPort: ",
		egress("to: [{podSelector: {}, namespaceSelector: {}}]"):          "",
		egress("to: [{}]"):                                                rule + "to[0]: ",
		egress("to: [{podSelector: {}, ipBlock: {cidr: 10.0.0.0/8}}]"):    rule + "to[0]: ",
		egress("to: [{podSelector: {matchLabels: {a: b c}}}]"):            rule + "to[0].podSelector.matchLabels: ",
		block("cidr: '2001:db8::/32', except: ['2001:db8:1::/48']"):       "",
		block("cidr: 192.0.2.7"):                                          rule + "to[0].ipBlock.cidr: ",
		block("cidr: 192.0.2.7/24"):                                       rule + "to[0].ipBlock.cidr: ",
		block("cidr: 192.0.2.0/24, except: [198.51.100.0/25]"):            rule + "to[0].ipBlock.except[0]: ",
		block("cidr: 192.0.2.0/24, except: [192.0.2.0/25, 192.0.2.0/24]"): rule + "to[0].ipBlock.except[1]: ",

		"volume: {imageConversion: {size: 1Gi}}": "",
		"volume: {imageConversion: {size: 200}}": "spec.volume.imageConversion.size: 200 is less than 1Gi",

		"supplementalGroups: [165]": "",
	} {
		t.Run(fields, func(t *testing.T) {
			warnings, violations := validateWith(t, fields)
			if violations != "" {
				t.Errorf("rejected:\n%s", violations)
			}
			var want []string
			if warning != "" {
				want = append(want, warning)
			}
			wantWarnings(t, warnings, want)
		})
	}
}

func TestValidateCinder_NamesACredentialButNotItsValue(t *testing.T) {
	const move = ": this option may hold a credential, and anyone who can read this Cinder can see it; move the value to a Secret, and name the Secret in spec.secretConfig"
	for fields, tc := range map[string]struct{ warning, violation string }{
		"extraConfig: {glance: {password: made-up}}":                        {warning: "spec.extraConfig[glance][password]" + move},
		"extraConfig: {keystone_authtoken: {memcache_secret_key: made-up}}": {warning: "[memcache_secret_key]" + move},
		"extraConfig: {glance: {auth_url: 'https://a:made-up@b'}}":          {warning: "[auth_url]" + move},
		"extraConfig: {glance: {auth_url: 'https://b:5000'}}":               {},
		"extraConfig: {glance: {password: ''}}":                             {},
		`extraConfig: {glance: {password: "made-up\n"}}`:                    {move, "must not contain a newline"},
		"extraConfig: {nova: {password: made-up}}":                          {violation: "set it in spec.secretConfig"},
		"secretConfig: {nova: {password: {name: nova}}}":                    {},
		"glanceEndpoint: 'https://a:made-up@glance.example.org'":            {violation: "the URL has a password"},
		"glanceEndpoint: 'https://a:made-up@'":                              {violation: "must be a URL with a host"},
	} {
		t.Run(fields, func(t *testing.T) {
			warnings, violations := validateWith(t, fields)
			for _, pair := range [][2]string{{strings.Join(warnings, "\n"), tc.warning}, {violations, tc.violation}} {
				if got, want := pair[0], pair[1]; !strings.Contains(got, want) || (got == "") != (want == "") || strings.Contains(got, "made-up") {
					t.Errorf("the response has %q, want %q without the value", got, want)
				}
			}
		})
	}
}

func TestValidateCinder_OnlyWarnsOfAHarmfulValueThatIsStored(t *testing.T) {
	for _, tc := range []struct{ stored, other, warning string }{
		{"glanceEndpoint: 'https://a:b@glance'", "glanceEndpoint: 'https://a:c@glance'", "spec.glanceEndpoint: the URL has a password"},
		{
			"volumeTypes: [{name: a, qos: {limits: {total_bytes_sec: 1Mi}}}]", "volumeTypes: [{name: b, qos: {limits: {total_bytes_sec: 1Mi}}}]",
			"spec.volumeTypes[0].qos.limits[total_bytes_sec]: attachments fail",
		},
	} {
		t.Run(tc.stored, func(t *testing.T) {
			old, changed := newCinder(), newCinder()
			if err := errors.Join(yaml.UnmarshalStrict([]byte(tc.stored), &old.Spec), yaml.UnmarshalStrict([]byte(tc.other), &changed.Spec)); err != nil {
				t.Fatal(err)
			}
			edited := old.DeepCopy()
			edited.Spec.Region = "north"
			warnings, errs := ValidateCinder(edited, old, CinderFacts{})
			wantErrors(t, errs, nil)
			wantWarnings(t, warnings, []string{tc.warning})
			if _, errs = ValidateCinder(changed, old, CinderFacts{}); !has(errs, tc.warning) {
				t.Errorf("another harmful value is not refused with %q:\n%s", tc.warning, list(errs))
			}
		})
	}
}
