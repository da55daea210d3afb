// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package audit

import (
	"bytes"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/output"
	"c5c3.io/cinder-operator/internal/render/rendertest"
)

// resultOf returns the result of the sample for the reports of its parts, by their titles.
func resultOf(t *testing.T, reports map[string]report) Result {
	t.Helper()
	s := sample()
	s.Backends = slices.DeleteFunc(s.Backends, func(b v1alpha1.CinderBackend) bool { return b.Spec.Type == v1alpha1.CinderBackendTypeDriver })
	s.Cinder.Spec.ExtraConfig = map[string]map[string]string{"vendor": {"password": "correct-horse"}}
	parts, unchecked := plan(s)
	for _, p := range parts {
		p.report = reports[p.title]
	}
	return newResult(s, parts, unchecked)
}

func TestResult_HasAMessageAndARepairForEachFact(t *testing.T) {
	const pool, export = "Ceph pool volumes", "NFS export nfs.example.org:/volumes"
	r := resultOf(t, map[string]report{
		"quotas and attachments": {Compared: map[Kind]int{Quota: 12, Attachment: 1}, Findings: []fact{
			{Problem: WrongUsage, Kind: Quota, ID: "p1", Name: "gigabytes", Expected: 3, Actual: 5},
			{Problem: WrongUsage, Kind: Quota, ID: "p2", Name: "volumes", Detail: "reserved", Actual: 1, Stale: "volumes_former"},
			{Problem: Contradiction, Kind: Volume, ID: "v1", Detail: "no-attachment"},
			{Problem: Contradiction, Kind: Volume, ID: "v7", Detail: "no-server"},
			{Problem: Contradiction, Kind: Attachment, ID: "a5", Volume: "v8", Name: "s2", Detail: "detached"},
			{Problem: ForgottenServer, Kind: Volume, ID: "v9", Name: "s3"},
			{Problem: Unfinished, Kind: Backup, ID: "b4", Detail: "creating"},
			{Problem: Contradiction, Kind: Volume, ID: "v2", Detail: "several-servers"},
			{Problem: Contradiction, Kind: Attachment, ID: "a1", Volume: "v3", Detail: "attached"},
			{Problem: Contradiction, Kind: Attachment, ID: "a2", Volume: "v4", Detail: "reserved"},
			{Problem: Contradiction, Kind: Attachment, ID: "a3", Volume: "v5", Detail: "no-volume"},
			{Problem: UnknownServer, Kind: Attachment, ID: "a4", Volume: "v6", Name: "s1"},
		}},
		"backend ceph": {
			Compared: map[Kind]int{Volume: 7}, Skipped: map[Kind]int{Volume: 1}, RBDLogin: []string{"--conf", "/etc/ceph/ceph.conf", "--id", "cinder"},
			Elsewhere: map[string][]string{pool: {"n6", "shared"}},
			Findings: []fact{
				{Problem: Missing, Kind: Volume, ID: "c1", Name: "volume-c1", Location: pool},
				{Problem: Unknown, Kind: Volume, ID: "c2", Name: "volume-c2", Location: pool, Actual: gib},
				{Problem: Leaked, Kind: Volume, ID: "c3", Name: "volume-c3", Location: pool, Paths: []string{"volumes/volume-c3"}},
				{Problem: Leaked, Kind: Volume, ID: "c9", Name: "volume-c9", Location: pool, Paths: []string{"volumes/1f9c"}, Detail: halfDeleted},
				{Problem: Unknown, Kind: Volume, ID: "ca", Name: "volume-ca", Location: pool, Paths: []string{"volumes/1fac"}, Detail: halfDeleted},
				{Problem: WrongSize, Kind: Volume, ID: "c4", Location: pool, Paths: []string{"volumes/volume-c4"}, Expected: 1, Actual: 2*gib + 2<<20, Encrypted: true},
				{Problem: WrongSize, Kind: Volume, ID: "c5", Location: pool, Paths: []string{"volumes/volume-c5"}, Expected: 2, Actual: gib},
				{Problem: Missing, Kind: Volume, ID: "c6", Name: "volume-c6", Location: pool},
				{Problem: Missing, Kind: Snapshot, ID: "s1", Name: "snapshot-s1", Location: pool},
				{Problem: Unknown, Kind: Snapshot, ID: "s2", Name: "snapshot-s2", Volume: "c7", Location: pool},
				{Problem: Leaked, Kind: Snapshot, ID: "s3", Name: "snapshot-s3", Location: pool, Paths: []string{"volumes/volume-c7"}},
				{Problem: WrongSize, Kind: Snapshot, ID: "s4", Location: pool, Expected: 2, Actual: gib},
			},
		},
		"backend nfs": {Compared: map[Kind]int{Volume: 4}, Elsewhere: map[string][]string{export: {"c6"}}, Findings: []fact{
			{Problem: Unknown, Kind: Volume, ID: "n1", Name: "volume-n1", Location: export, Actual: gib},
			{Problem: Leaked, Kind: Volume, ID: "n2", Name: "volume-n2", Location: export, Paths: []string{"/mnt/volume-n2", "/mnt/volume-n2.info"}},
			{Problem: WrongSize, Kind: Volume, ID: "n3", Location: export, Paths: []string{"/mnt/volume-n3"}, Detail: "raw", Expected: 1, Actual: 512},
			{Problem: Incomplete, Kind: Volume, ID: "n4", Location: export, Detail: "volume-n4"},
			{Problem: Unknown, Kind: Snapshot, ID: "s5", Name: "s5", Volume: "n5", Location: export},
			{Problem: Leaked, Kind: Snapshot, ID: "s6", Name: "s6", Volume: "n5", Location: export},
			{Problem: Missing, Kind: Volume, ID: "n6", Name: "volume-n6", Location: export},
		}},
		"backups": {Compared: map[Kind]int{Backup: 1}, Findings: []fact{
			{Problem: Incomplete, Kind: Backup, ID: "b1", Location: export, Detail: "1 of its 2 chunks"},
			{Problem: Unknown, Kind: Backup, ID: "b2", Name: "b2/volume_v_1_backup_b2", Location: export},
			{Problem: Leaked, Kind: Backup, ID: "b3", Name: "my backups/volume_v_1_backup_b3", Location: export, Paths: []string{"/mnt/my backups/volume_v_1_backup_b3"}},
		}},
	})
	var out bytes.Buffer
	r.print(&out, cli.New(genericiooptions.IOStreams{}), output.NewPainter(&out))
	rendertest.Golden(t, "findings.txt", out.String())
}

func TestResult_DeletesNoVolumeThatMayBeElsewhere(t *testing.T) {
	missing := report{Findings: []fact{{Problem: Missing, Kind: Volume, ID: "a"}}}
	for _, other := range []report{{Error: "timeout"}, {Findings: []fact{{Problem: Unknown, Kind: Volume, ID: "a", Detail: otherName}}}} {
		for _, f := range resultOf(t, map[string]report{"backend nfs": missing, "backend ceph": other}).Findings {
			if f.Next != "" {
				t.Errorf("with the report %+v, got %+v", other, f)
			}
		}
	}
}

func TestResult_HasNoCommandThatCouldLoseData(t *testing.T) {
	missing := fact{Problem: Missing, Kind: Volume, ID: "a", Location: "export"}
	leaked := fact{Problem: Leaked, Kind: Volume, ID: "b", Location: "export", Paths: []string{"/mnt/b"}}
	for name, r := range map[string]report{
		"an empty export":               {Expected: map[string]int{"export": 1}, Findings: []fact{missing}},
		"a tenth is missing":            {Expected: map[string]int{"export": 30}, Findings: []fact{missing, missing, missing, leaked}},
		"an attached volume":            {Findings: []fact{{Problem: Missing, Kind: Volume, ID: "a", Attached: true}}},
		"a key that moved data needs":   {Findings: []fact{{Problem: Missing, Kind: Volume, ID: "a", Encrypted: true}, {Problem: Unknown, Kind: Volume, ID: "b"}}},
		"a file that a server has open": {Findings: []fact{{Problem: WrongSize, Kind: Volume, ID: "a", Paths: leaked.Paths, Expected: 1, Attached: true}}},
	} {
		for _, f := range resultOf(t, map[string]report{"backend nfs": r}).Findings {
			if f.Next != "" {
				t.Errorf("%s: got %+v", name, f)
			}
		}
	}
	few := report{Expected: map[string]int{"export": 30}, Findings: []fact{missing, missing}}
	if f := resultOf(t, map[string]report{"backend nfs": few}).Findings[0]; f.Next == "" {
		t.Errorf("two missing volumes have no repair: %+v", f)
	}
}

func TestRepairs_NameTheRightThatAHalfDeletedImageNeeds(t *testing.T) {
	for _, problem := range []Problem{Leaked, Unknown} {
		image := fact{Problem: problem, Kind: Volume, ID: "a", Paths: []string{"volumes/1f9c"}, Detail: halfDeleted}
		f := resultOf(t, map[string]report{"backend ceph": {Findings: []fact{image}}}).Findings[0]
		if !strings.Contains(f.Message, "mon 'profile rbd'") {
			t.Errorf("got %+v", f)
		}
	}
}

func TestRepairs_HaveNoQuotaSyncWhereItSavesNothing(t *testing.T) {
	c := rendertest.Cinder()
	c.Status.InstalledRelease = "2025.1"
	if message, next := (repairs{cinder: c}).of(fact{Problem: WrongUsage, Kind: Quota}); next != "" || !strings.Contains(message, "quota_usages") {
		t.Errorf("got %q and %q", message, next)
	}
}

func TestResult_DoesNotTrustThePods(t *testing.T) {
	for name, id := range map[string]string{"a control character": "a\x1b[2Jb", "a second line": "a\nb", "a credential": "correct-horse", "an option": "--all"} {
		t.Run(name, func(t *testing.T) {
			r := resultOf(t, map[string]report{
				"backend nfs": {Findings: []fact{{Problem: Missing, Kind: Volume, ID: id}}}, "backups": {Error: id},
			})
			f := r.Findings[0]
			if text := f.ID + f.Message + strings.Join(r.Unchecked, ""); f.Next != "" || strings.ContainsAny(text, "\x1b\n") || strings.Contains(text, "horse") {
				t.Errorf("got %+v", r)
			}
		})
	}
}

func TestShell_KeepsEachWord(t *testing.T) {
	words := []string{"plain", "", "it's", "a b", "$(echo x)", "`echo x`", "*", "#", "~", "a;b", "a=b", `\`}
	out, err := exec.Command("sh", "-c", shell(append([]string{"printf", `%s\n`}, words...)...)).Output()
	if err != nil || string(out) != strings.Join(words, "\n")+"\n" {
		t.Errorf("got %q: %v", out, err)
	}
}

func TestExitCode_AFindingCountsMoreThanAnUncheckedPart(t *testing.T) {
	clean, unchecked, found := Result{}, Result{Unchecked: []string{"backups"}}, Result{Findings: []Finding{{}}}
	for want, results := range map[int][]Result{
		cli.ExitOK: {clean}, cli.ExitFailed: {{notStarted: true}, unchecked}, ExitUnchecked: {unchecked, clean}, ExitFindings: {unchecked, found, unchecked},
	} {
		if got := exitCode(results); got != want {
			t.Errorf("got %d for %+v, want %d", got, results, want)
		}
	}
}
