// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"c5c3.io/cinder-operator/internal/plugin"
	"c5c3.io/cinder-operator/internal/plugin/audit"
	"c5c3.io/cinder-operator/internal/plugin/cli"
)

// audit runs `kubectl cinder audit`. It does so in this process, because the tests of a small Cinder build no plugin.
func (f *fixture) audit(t *testing.T) audit.Result {
	t.Helper()
	var out, errOut bytes.Buffer
	cmd := plugin.NewCommand(cli.New(genericiooptions.IOStreams{In: &bytes.Buffer{}, Out: &out, ErrOut: &errOut}))
	cmd.SetArgs([]string{
		"--kubeconfig", f.lab.Hub.Kubeconfig, "audit", f.cinder.Name, "--namespace", f.cinder.Namespace, "--output", "json", "--timeout", timeout.String(),
	})
	if err := cmd.ExecuteContext(t.Context()); cli.ExitCode(err) == cli.ExitFailed {
		t.Fatalf("kubectl cinder audit: %v\n%s", err, &errOut)
	}
	var result audit.Result
	must(t, json.Unmarshal(out.Bytes(), &result))
	// Grown rows have no data, most environments have no Nova, and the audit cannot read S3.
	result.Findings = slices.DeleteFunc(result.Findings, func(finding audit.Finding) bool { return strings.HasPrefix(finding.ID, grownPrefix) })
	result.Unchecked = slices.DeleteFunc(result.Unchecked, func(text string) bool {
		return strings.HasSuffix(text, "cannot ask Nova (EndpointNotFound)") || strings.HasSuffix(text, "and not S3")
	})
	t.Logf("the audit has %d findings; it has compared %v, and skipped %v", len(result.Findings), result.Compared, result.Skipped)
	return result
}

// expectCleanAudit fails for a part that was not checked, and for each finding but the known ones.
func (f *fixture) expectCleanAudit(t *testing.T, known ...audit.Finding) audit.Result {
	t.Helper()
	result := f.audit(t)
	for _, finding := range result.Findings {
		if !slices.Contains(known, finding) {
			t.Errorf("the audit finds: %s: %s", finding.Problem, finding.Message)
		}
	}
	for _, text := range result.Unchecked {
		t.Errorf("the audit has not checked %s", text)
	}
	return result
}

// repairsWhatTheAuditFinds has more findings than a termination message can hold. It runs the commands for a pod.
func (f *fixture) repairsWhatTheAuditFinds(t *testing.T) {
	const forgotten = 100
	for range forgotten {
		path := filepath.Join(f.export("nfs-a"), "volume-"+string(uuid.NewUUID()))
		must(t, os.WriteFile(path, nil, 0o644))
		t.Cleanup(func() { os.Remove(path) })
	}
	onNFS, onCeph := f.createVolume(t, "nfs-a"), f.createVolume(t, "rbd-a")
	f.delete(t, onNFS.resource, onCeph.resource)
	must(t, os.WriteFile(filepath.Join(f.export("nfs-a"), f.storageName(onNFS)), nil, 0o644))
	f.exec(t, "ceph-0", "rbd", "create", "--size", "1G", "volumes/"+f.storageName(onCeph))
	f.smallSQL(t, "UPDATE cinder.quota_usages SET in_use = in_use + 1 WHERE resource = 'volumes'")

	var unknown []audit.Finding
	problems := map[audit.Problem]int{}
	for _, finding := range f.audit(t).Findings {
		if problems[finding.Problem]++; finding.Problem == audit.Unknown {
			unknown = append(unknown, finding)
			continue
		}
		if !strings.HasPrefix(finding.Next, "kubectl ") {
			t.Fatalf("the finding has no command for a pod: %+v", finding)
		}
		newShell(t, f.lab, "").run(t, pageCommand{text: finding.Next})
	}
	if problems[audit.Unknown] != forgotten || problems[audit.Leaked] != 2 || problems[audit.WrongUsage] == 0 {
		t.Errorf("the problems are %v", problems)
	}
	f.expectCleanAudit(t, unknown...)
}

// isKnownToTheAudit gives an attachment another server in the database. Only Nova knows that this is wrong.
func (g *guest) isKnownToTheAudit(t *testing.T) {
	c := g.cloud
	v, _ := g.newDisk(t, "rbd-a")
	c.expectCleanAudit(t)

	setServer := func(id string) {
		c.sql(t, "UPDATE cinder.volume_attachment SET instance_uuid = '"+id+"' WHERE volume_id = '"+v.id+"'")
	}
	unknown := string(uuid.NewUUID())
	setServer(unknown)
	findings := c.audit(t).Findings
	setServer(g.id)
	for problem, server := range map[audit.Problem]string{audit.UnknownServer: unknown, audit.ForgottenServer: g.id} {
		if !slices.ContainsFunc(findings, func(f audit.Finding) bool { return f.Problem == problem && f.Name == server }) {
			t.Errorf("the audit does not find %s for server %s: %+v", problem, server, findings)
		}
	}
	g.discard(t, v)
}
