// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/internal/plugin/output"
	"c5c3.io/cinder-operator/internal/preview"
	"c5c3.io/cinder-operator/internal/render/rendertest"
)

// summary has a word for each loss, refusal, step, restart and check, and for the wave.
func summary(plan preview.Plan) string {
	var words []string
	for _, e := range plan.Entries {
		for _, f := range slices.Concat(e.Losses, e.Steps, e.Warnings) {
			words = append(words, f.Reason)
		}
		for _, f := range e.Refusals {
			words = append(words, "refused:"+f.Object+f.Field)
		}
		words = append(words, e.Restarts...)
		for _, check := range e.Checks {
			words = append(words, "check:"+string(check.Kind))
		}
		if e.Schedule != nil {
			words = append(words, "waits")
			for _, w := range e.Schedule.Waves {
				words = append(words, "wave:"+w.Name)
				if w.ApprovalReason != "" {
					words = append(words, "because:"+w.ApprovalReason)
				}
			}
		}
	}
	return strings.Join(strings.Fields(strings.Join(words, " ")), " ")
}

func TestPlan(t *testing.T) {
	const all, deleted = "api scheduler volume-rbd-a backup", "CinderDeleted BackendDeleted BackupTargetDeleted"
	with := func(fields string) string { return edit(t, region, "# more", fields) }
	one, byLabel := fleet(1), edit(t, fleet(1), "namespaces: [region-1]", "clusterSelector: {matchLabels: {stage: canary}}")
	debug := func(text string) string { return edit(t, text, "# more", "logging: {debug: true}") }
	registration := func(labels string) string {
		return `{apiVersion: v1, kind: Secret, metadata: {name: region-1, namespace: c5c3-clusters, labels: {sigs.k8s.io/multicluster-runtime-kubeconfig: "true", ` + labels + `}}}`
	}
	protected, noKeystone := with("deletionProtection: true"), edit(t, region, "keystoneEndpoint:", "#", "serviceUser:", "#")
	sharer := edit(t, part(0), "{name: cinder, namespace", "{name: other, namespace")
	leaving, arrived := with("successor: {namespace: other}"), with("successor: {namespace: region-1}")
	successor := moved(t)
	const handover = "Delete Delete Delete SuccessorUnconfirmed"
	allowing := func(list string) string {
		return edit(t, registration(""), "kind: Secret,", "kind: Secret, stringData: {allowedNamespaces: '"+list+"'},")
	}
	allowingTarget := func(list string) string { return allowing("*', allowedTargetNamespaces: '" + list) }
	replicas := func(name string) string { return with(`api: {deployment: {replicas: "${` + name + `}"}}`) }
	emptySections := with("extraConfig: {DEFAULT: , oslo_policy: {enforce_scope: 'true'}}\n  secretConfig: {profiler: }")
	mayProtect := with("deletionProtection: ${PROTECTED}")
	pinned := edit(t, region, `tag: "2026.1"`, `tag: "2026.1", digest: "sha256:`+strings.Repeat("a", 64)+`"`)
	inZone := edit(t, region, "type: RBD", "type: RBD\n  availabilityZone: az1")
	substituted := edit(t, region, "clusterRef: {name: mariadb}", `host: "${DB_HOST}", port: "${DB_PORT}"`, "https://keystone.example.org/v3", "${KEYSTONE}")
	ownRollout := edit(t, rollout, `["*"]`, "[region-1]")
	annotated := func(annotation string) string {
		return edit(t, region, "{name: cinder, namespace", "{annotations: {cinder.openstack.c5c3.io/"+annotation+"}, name: cinder, namespace")
	}
	unchecked, paused := annotated("accept-data-loss: always"), annotated(`paused: "true"`)
	emptyKey := edit(t, region, "{name: standard,", "{name: standard, access: null,")
	open := edit(t, rollout, ", approval: Required", "")
	second := strings.ReplaceAll(region, "region-1", "region-2")
	for _, c := range []struct {
		name, before, after string
		code                int
		want                string
	}{
		{"a default that is written out", region, with("logging: {format: text}"), 0, ""},
		{"a new region", rollout, one, 3, "Create Create Create"},
		{"replicas wait for nothing", one, edit(t, one, "# more", "api: {deployment: {replicas: 5}}"), 3, ""},
		{"volume types wait without a restart", one, edit(t, one, `"500"`, `"900"`), 3, "waits wave:canary"},
		{"a new Cinder on the database of another one", part(0), join(part(0), sharer), 3, "Create SharedDatabase"},
		{"a stop", region, with("stopped: true"), 3, "Stop"},
		{"a new image", region, edit(t, region, `tag: "2026.1"`, "tag: 2026.1-p1"), 3, "Migration " + all + " check:Image waits"},
		{"a downgrade is held", region, edit(t, region, "2026.1", "2025.1"), 3, "UpgradeHeld check:Image"},
		{"another pool", region, edit(t, region, "pool: volumes", "pool: other"), 3, "volume-rbd-a check:Data waits"},
		{"another pool without a check", unchecked, edit(t, unchecked, "pool: volumes", "pool: other"), 3, "CheckSkipped volume-rbd-a waits"},
		{"another pool after a stop", with("stopped: true"), edit(t, region, "pool: volumes", "pool: other"), 3, "Start volume-rbd-a check:Data"},
		{"the end of a suspension", with("suspend: true"), region, 3, "RestartsUnknown"},
		{"a stop during a pause", paused, edit(t, paused, "# more", "stopped: true"), 3, "Stop Paused"},
		{"another Secret", region, edit(t, region, "{name: messaging}", "{name: bus}"), 3, all + " check:Input waits"},
		{"a backend without its Cinder", part(1), edit(t, part(1), "pool: volumes", "pool: other"), 3, "CinderMissing"},

		{"the labels of the cluster are unknown", byLabel, debug(byLabel), 3, all + " waits wave:canary wave:regions"},
		{"a registration has the labels", byLabel, join(debug(byLabel), registration("stage: late")), 3, all + " waits wave:regions"},
		{"a label moves the Cinder", join(byLabel, registration("stage: late")), join(byLabel, registration("stage: canary")), 3, "WaveChanged"},
		{"a rollout in another namespace is ignored", edit(t, one, "c5c3-clusters", "other"), debug(edit(t, one, "c5c3-clusters", "other")), 3, all + " waits"},
		{"a later wave needs no approval", join(open, region, second), join(open, region, debug(second)), 3, all + " waits wave:regions"},
		{"an empty canary", join(open, second), join(open, debug(second)), 3, all + " waits wave:regions because:the plan finds no Cinder in the wave canary"},
		{"an image that the canary lacks", join(open, region, second), join(open, region, edit(t, second, `tag: "2026.1"`, "tag: 2026.1-p1")), 3,
			"Migration " + all + " check:Image waits wave:regions because:no earlier wave has this image"},
		{"a second rollout", join(one, edit(t, rollout, "production", "second")), debug(join(one, edit(t, rollout, "production", "second"))), 3,
			all + " waits wave:canary because:the rollout second also lists the namespace"},
		{"a canary loses its Cinder", one, edit(t, one, "namespaces: [region-1]", "namespaces: [edge-1]"), 3, "EmptyWave WaveChanged"},
		{"an invalid selector", byLabel, edit(t, byLabel, "stage: canary", "stage: a b"), 3, "InvalidRollout"},

		{"a deleted Cinder keeps its database", region, "", 4, deleted},
		{"a database that is not retained", edit(t, region, "database: cinder,", "database: cinder, deletionPolicy: Delete,"), "", 4, deleted + " DatabaseDropped"},
		{"a database that the Cinder has never migrated", edit(t, region, "database: cinder,", "database: cinder, deletionPolicy: Delete,",
			"kind: Cinder\n", "kind: Cinder\nstatus: {installedRelease: '2026.1', schema: {database: former}}\n"), "", 4, deleted},
		{"a Namespace takes its objects along", join(region, "{apiVersion: v1, kind: Namespace, metadata: {name: region-1}}"), region, 4, deleted},
		{"a successor loses nothing", leaving, successor, 3, "Create Create Create " + handover},
		{"a successor with another pool", leaving, edit(t, successor, "pool: volumes", "pool: other"), 3,
			"Create Create Create SuccessorDiffers volume-rbd-a check:Data waits " + handover},
		{"a successor with an upgrade", leaving, edit(t, successor, "2026.1", "2026.2"), 3,
			"Create Create Create Upgrade SuccessorDiffers " + all + " check:Image check:DBBackup waits " + handover},
		{"a successor without Keystone", leaving, edit(t, successor, "keystoneEndpoint:", "#", "serviceUser:", "#"), 4,
			"KeystoneRemoved Create Create Create SuccessorDiffers " + all + " waits " + handover},
		{"a successor in another zone", leaving, edit(t, successor, "targetNamespace:", "availabilityZone: az1\n  targetNamespace:"), 4,
			"FixedFieldChanged Create Create Create SuccessorDiffers " + all + " waits " + handover},
		{"a successor lacks an object that stays", leaving, join(leaving, successor[:strings.LastIndex(successor, "---")]), 4, "SuccessorMissing Create Create backup waits"},
		{"no successor exists", leaving, "", 4, "SuccessorMissing SuccessorMissing SuccessorMissing"},
		{"a successor with another target namespace", leaving, edit(t, successor, "targetNamespace: region-1", ""), 4, "SuccessorMissing SuccessorMissing SuccessorMissing Create Create Create"},
		{"a successor without the backup target", leaving, successor[:strings.LastIndex(successor, "---")], 4, "SuccessorMissing Delete Delete SuccessorUnconfirmed Create Create backup waits"},
		{"a successor outside the rollout", join(ownRollout, leaving), join(ownRollout, successor), 4, "RolloutLeft Create Create Create " + handover},
		{"a Cinder that names itself detaches", arrived, edit(t, arrived, part(1), ""), 4, "BackendDeleted backup waits"},
		{"the successor is removed in the same commit", leaving, join(part(0), part(2)), 4, "BackendDeleted backup waits"},
		{"a deleted backend", region, join(part(0), part(2)), 4, "BackendDeleted backup waits"},
		{"a removed Keystone", region, noKeystone, 4, "KeystoneRemoved " + all + " waits"},
		{"an opened API", noKeystone, edit(t, noKeystone, "# more", "api: {allowUnauthenticated: true}"), 3, "APIOpened api waits"},
		{"a pattern in the rollout", one, edit(t, one, `["*"]`, `["region-*"]`), 5, "refused:spec.namespaces[0]"},
		{"a rollout keeps its pattern", edit(t, rollout, `["*"]`, `["region-*"]`), edit(t, rollout, `["*"]`, `["region-*"]`, "soak: 1h", "soak: 2h"), 3, ""},
		{"another namespace in the rollout", one, edit(t, one, `["*"]`, `["other"]`), 4, "RolloutLeft"},
		{"a deleted rollout", one, region, 4, "RolloutLeft Delete"},
		{"the protection ends in the same commit", protected, join(part(0), part(1)), 5, "BackupTargetDeleted refused:CinderBackupBackend/s3"},
		{"a removed registration", join(region, registration("")), region, 4, "RegistrationRemoved"},
		{"a registration loses its label", join(region, registration("")), join(region, edit(t, registration(""), `"true"`, `"false"`)), 4, "RegistrationRemoved"},
		{"a registration loses the namespace", join(region, allowing("a, region-1")), join(region, allowing("a")), 4, "RegistrationRemoved"},
		{"a registration loses the target namespace", join(successor, allowingTarget("other=region-1")), join(successor, allowingTarget("a=region-1")), 4, "RegistrationRemoved"},
		{"a new Cinder that is not allowed", allowing("a"), join(region, allowing("a")), 3, "Create Create Create NamespaceNotAllowed"},
		{"a successor that is not allowed", join(leaving, allowing("region-1")), join(successor, allowing("region-1")), 4, "NamespaceNotAllowed Create Create Create " + handover},
		{"a successor without its target namespace", join(leaving, allowing("*")), join(successor, allowing("*")), 4, "NamespaceNotAllowed Create Create Create " + handover},
		{"a successor that is allowed", join(leaving, allowing("region-1")), join(successor, allowingTarget("region-1")), 3, "Create Create Create " + handover},
		{"a variable may allow a successor", join(leaving, allowing("region-1")), join(successor, allowingTarget("${LIST}")), 3, "Create Create Create " + handover},
		{"a registration allows all", join(region, allowing("region-1")), join(region, allowing("*")), 0, ""},

		{"an upgrade with the old digest", pinned, edit(t, pinned, "2026.1", "2026.2"), 3, "UpgradeHeld check:Image check:DBBackup"},
		{"no backend in the default zone", "", inZone, 3, "Create Create Create EmptyZone"},
		{"a backend in the default zone", "", edit(t, inZone, "# more", "extraConfig: {DEFAULT: {default_availability_zone: az1}}"), 3, "Create Create Create"},
		{"a type of an unknown backend", region, edit(t, region, "{name: standard,", "{name: standard, backend: rbd-aa,"), 3, "BackendMissing waits"},
		{"a backup target in a misspelled zone", "", edit(t, region, "type: S3", "type: S3\n  availabilityZone: Nova"), 3, "Create Create Create EmptyZone EmptyZone"},
		{"a backup target with an unknown backend", "", edit(t, region, "type: S3", "type: S3\n  availabilityZone: nova\n  additionalBackends: [rbd-b]"), 3, "Create Create Create BackendMissing"},
		{"variables stay", substituted, edit(t, substituted, "2026.1", "2026.2"), 3, "Upgrade " + all + " check:Image check:DBBackup waits"},
		{"a new region with variables", "", substituted, 3, "Create Create Create Variable"},
		{"a mistake beside a variable", substituted, edit(t, substituted, "duration: 4h", "duration: long"), 5, "Variable refused:spec.maintenance.windows[0].duration"},
		{"another variable for a number", replicas("A"), replicas("B"), 3, "Variable"},
		{"a variable for a number is removed", replicas("A"), with("api: {deployment: {}}"), 3, "Variable"},
		{"a variable for a number stays", replicas("A"), replicas("A"), 0, ""},
		{"a variable may protect a backend", mayProtect, edit(t, mayProtect, part(1), ""), 5, "BackendDeleted refused:CinderBackend/rbd-a"},
		{"a key stays without a value", with("podLabels:"), with("podLabels:"), 0, ""},
		{"an upgrade beside such a key", with("podLabels:"), edit(t, with("podLabels:"), "2026.1", "2026.2"), 3, "Upgrade EmptyKey " + all + " check:Image check:DBBackup waits"},
		{"a section stays without a value", emptySections, emptySections, 0, ""},
		{"a key without a value", region, with("podLabels:"), 5, "refused:spec.podLabels"},
		{"a block loses its last entry", with("podLabels: {a: b}"), with("podLabels: {}"), 5, "refused:spec.podLabels"},
		{"options without a value", region, with("extraConfig:"), 0, ""},
		{"a misspelled group", region, edit(t, region, "c5c3.io/v1alpha1\nkind: Cinder\n", "c5c3.com/v1alpha1\nkind: Cinder\n"), 5, "refused:"},

		{"a protected backend", protected, edit(t, protected, part(1), ""), 5, "BackendDeleted refused:CinderBackend/rbd-a"},
		{"an unknown field", region, with("loging: {}"), 5, "refused:spec.loging"},
		{"a type keeps its empty key", emptyKey, debug(emptyKey), 5, "refused:spec.volumeTypes[0]"},
		{"a Cinder keeps its empty tls", with("api: {tls: null}"), with("api: {tls: null}"), 5, "refused:spec.api"},
		{"an immutable field", region, edit(t, region, "targetClusterRef: {name: region-1}", "targetClusterRef: {name: other}"), 5, "refused:spec.targetClusterRef"},
		{"a release without quotes", region, edit(t, region, `openStackRelease: "2026.1"`, "openStackRelease: 2026.1"), 5, "refused:spec.openStackRelease"},
		{"a misspelled kind", "", edit(t, part(1), "kind: CinderBackend", "kind: Cinderbackend"), 5, "refused:"},
		{"the old backup target is pruned too late", region, edit(t, region, "{name: s3, namespace", "{name: next, namespace"), 5,
			"BackupTargetDeleted refused:CinderBackupBackend/nextspec.cinderRef.name backup waits"},
		{"an update may keep an invalid value", edit(t, rollout, "soak: 1h", "soak: long"), edit(t, rollout, "soak: 1h", "soak: long", "Required", "NotRequired"), 3, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			if plan, code := planBetween(t, c.before, c.after); summary(plan) != c.want || code != c.code {
				t.Errorf("got %d %q, want %d %q\n%s", code, summary(plan), c.code, c.want, rendertest.YAML(t, plan))
			}
		})
	}
}

func TestPlan_AnUpgradeOf100RegionsFitsOneScreen(t *testing.T) {
	before := fleet(100)
	for i := range 100 {
		before = strings.Replace(before, "example.org/openstack/", fmt.Sprintf("example.org/mirror-%d/", i), 1)
	}
	for file, format := range map[string]output.Format{"upgrade.txt": "", "upgrade.md": output.Markdown} {
		out, _ := between(t, before, edit(t, before, "2026.1", "2026.2"), format)
		rendertest.Golden(t, file, out)
	}
}

func TestPlan_AllRegionsDiffer(t *testing.T) {
	before := fleet(100)
	after := before
	for i := range 100 {
		after = strings.Replace(after, "# more", fmt.Sprintf("podAnnotations: {note: %s%d}", strings.Repeat("x", 600), i), 1)
	}
	if out, _ := between(t, before, after, output.Markdown); len(out) > 65536 || !strings.Contains(out, "of the 100 entries") {
		t.Errorf("the comment has %d bytes, and ends with: %s", len(out), out[len(out)-500:])
	}
}

func TestPlan_AMoveWithoutASuccessorNamesThatField(t *testing.T) {
	if out, _ := between(t, region, moved(t), ""); !strings.Contains(out, "to move it to the namespace other, first set spec.successor") {
		t.Error(out)
	}
}

func TestPlan_TheDataCheckHoldsADeletedTargetOfAZone(t *testing.T) {
	inZone := edit(t, region, "type: S3", "type: S3\n  availabilityZone: nova")
	if out, _ := between(t, inZone, join(part(0), part(1)), ""); !strings.Contains(out, "the data check holds") || strings.Contains(out, "nobody") {
		t.Error(out)
	}
}

func TestPlan_TheHeadlineCountsWarningsAndHolds(t *testing.T) {
	for want, after := range map[string]string{
		"1 Cinder with a change that is held":  edit(t, region, "2026.1", "2025.1"),
		"1 Cinder with a change and a warning": edit(t, region, "example.org/v3", "example.org/v2.0"),
	} {
		if out, _ := between(t, region, after, ""); !strings.HasPrefix(out, "Plan: "+want+"\n") {
			t.Errorf("the plan lacks %q:\n%s", want, out)
		}
	}
}

func TestPlan_OneEntryIsLargerThanAComment(t *testing.T) {
	after := edit(t, region, "# more", "podAnnotations: {note: "+strings.Repeat("x", 70_000)+"}")
	if out, _ := between(t, region, after, output.Markdown); len(out) > 65536 || !strings.Contains(out, "no room for 1 of the 1 entries") {
		t.Errorf("the comment has %d bytes", len(out))
	}
}

func TestPlan_ShowsLossesFirst(t *testing.T) {
	named := func(n int, text string) string {
		return strings.ReplaceAll(text, "region-1", fmt.Sprintf("region-%d", n))
	}
	after := join(rollout,
		edit(t, region, `"500"`, `"900"`, "# more", "deletionProtection: true", "[192.0.2.11]", "[192.0.2.11, 192.0.2.12]"),
		named(2, edit(t, region, "# more", "loging: {}")), named(3, region),
	)
	for file, format := range map[string]output.Format{"mixed.txt": "", "mixed.md": output.Markdown, "mixed.json": output.JSON} {
		out, _ := between(t, fleet(4), after, format)
		rendertest.Golden(t, file, out)
	}
}

func TestPlan_HidesCredentials(t *testing.T) {
	with := func(n string) string {
		return edit(t, region, "# more", `extraConfig: {profiler: {hmac_keys: made-up-`+n+`}, DEFAULT: {pasword: made-up-x`+n+`}}`,
			"{name: standard,", `{name: standard, extraSpecs: {"drv:password": made-up-e`+n+"},", `["memcached.`, `["user:made-up-m`+n+"@memcached.",
			"type: RBD", "type: RBD\n  extraOptions: {san_password: made-up-y"+n+"}")
	}
	// The hub quotes a value that it refuses.
	refused := edit(t, with("2"), "https://s3.", "ftp://user:made-up-z@s3.", "hmac_keys: made-up-2", `hmac_keys: "made-up-2\nmore"`)
	for _, format := range []output.Format{"", output.JSON, output.Markdown} {
		for _, after := range []string{with("2"), refused} {
			if out, _ := between(t, with("1"), after, format); strings.Contains(out, "made-up") || !strings.Contains(out, "hmac_keys") {
				t.Errorf("the plan has a credential, or lacks its option:\n%s", out)
			}
		}
	}
}

func TestPlan_HidesCredentialsOutsideOfOptions(t *testing.T) {
	for field, after := range map[string]string{
		"keystoneEndpoint": edit(t, region, "https://keystone.", "https://user:12/made-up@keystone."),
		"s3.endpoint":      edit(t, region, "https://s3.", "ftp://user:made/up, made-up@s3."),
		"cache.servers":    edit(t, region, `["memcached.`, `["user:x/made-up@memcached.`),
		"podAnnotations":   edit(t, region, "# more", "podAnnotations: {example.org/password: made-up-1, token-of-the-agent: made-up-2}"),
		"annotations":      edit(t, region, "# more", "api: {service: {annotations: {example.org/api-key: made-up}}}"),
		"podLabels":        edit(t, region, "# more", `podLabels: {password: "made-up!"}`),
	} {
		for _, format := range []output.Format{"", output.JSON, output.Markdown} {
			if out, _ := between(t, region, after, format); strings.Contains(out, "made") || !strings.Contains(out, field) {
				t.Errorf("the plan has a credential, or lacks %s:\n%s", field, out)
			}
		}
	}
}

// The goal is 2 s. Each run after the first one has the compiled rules of the CRDs already.
func BenchmarkPlan_100Regions(b *testing.B) {
	before := fleet(100)
	after := edit(b, before, "2026.1", "2026.2")
	for b.Loop() {
		if _, code := between(b, before, after, output.Markdown); code != 3 {
			b.Fatalf("the exit code is %d", code)
		}
	}
}
