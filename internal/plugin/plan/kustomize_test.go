// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/kustomize/kyaml/filesys"

	"c5c3.io/cinder-operator/internal/plugin/cli"
)

// sampleFleet returns a copy of the sample with this many sites.
func sampleFleet(t testing.TB, sites int) string {
	t.Helper()
	folder := t.TempDir()
	site, err := os.ReadFile(filepath.Join(sample, "sites", "edge-2", "kustomization.yaml"))
	if err == nil {
		err = os.CopyFS(folder, os.DirFS(sample))
	}
	if err != nil {
		t.Fatal(err)
	}
	list := "resources:\n- edge-1\n"
	for i := 2; i <= sites; i++ {
		name := fmt.Sprint("edge-", i)
		write(t, folder, "sites/"+name+"/kustomization.yaml", strings.ReplaceAll(string(site), "edge-2", name))
		list += "- " + name + "\n"
	}
	write(t, folder, "sites/kustomization.yaml", list)
	return folder
}

func TestKustomize_BatchesGiveTheResultOfOneBuild(t *testing.T) {
	const sites = batchSize + 1
	folder := sampleFleet(t, sites)
	var suffixed, files []string
	for i := range sites {
		write(t, folder, fmt.Sprintf("suffix-%d/kustomization.yaml", i), fmt.Sprintf("{resources: [../base], nameSuffix: -s%d}", i))
		suffixed = append(suffixed, fmt.Sprint("../suffix-", i))
		files = append(files, fmt.Sprintf("../file-%d", i))
		write(t, folder, fmt.Sprintf("file-%d/kustomization.yaml", i), "resources: [a.yaml]")
		write(t, folder, fmt.Sprintf("file-%d/a.yaml", i), edit(t, part(1), "rbd-a", fmt.Sprint("more-", i), "region-1", "openstack"))
	}
	list := func(names ...string) string { return "resources: [" + strings.Join(names, ", ") + "]\n" }
	for name, c := range map[string]struct {
		kustomization string
		separate      bool
	}{
		"the sample":                     {list("../sites"), true},
		"one namespace":                  {list(suffixed...) + "namespace: all\nlabels: [{pairs: {a: b}}]\nnamePrefix: x-", true},
		"a patch with a target":          {list("../sites") + `patches: [{target: {kind: Cinder}, patch: "- {op: add, path: /spec/stopped, value: true}"}]`, true},
		"a patch of one object":          {list("../sites") + `patches: [{patch: "{apiVersion: v1, kind: Namespace, metadata: {name: edge-2, labels: {a: b}}}"}]`, false},
		"a reference to a renamed other": {list(append(files, suffixed[0])...), false},
	} {
		t.Run(name, func(t *testing.T) {
			top := filepath.Dir(write(t, folder, "top/kustomization.yaml", c.kustomization))
			d := &disk{FileSystem: filesys.MakeFsOnDisk(), rules: ignoreRules{}}
			got, err := d.objectsOf(top)
			if separate := d.batch != nil; err != nil || separate != c.separate {
				t.Fatalf("built in batches: %t, %v", separate, err)
			}
			want, _, err := d.buildAll(top, nil)
			slices.SortFunc(got, bytes.Compare)
			slices.SortFunc(want, bytes.Compare)
			if err != nil || len(got) < sites || !slices.EqualFunc(got, want, bytes.Equal) {
				t.Errorf("got\n%s\nwant\n%s\n%v", got, want, err)
			}
		})
	}
	t.Run("an object in two batches", func(t *testing.T) {
		top := write(t, folder, "top/kustomization.yaml", list(append(suffixed, suffixed[0])...))
		if _, err := execute(t, options{from: []string{os.DevNull}, to: []string{top}}, ""); err == nil || !strings.Contains(err.Error(), "twice") {
			t.Errorf("got %v", err)
		}
	})
}

func BenchmarkPlan_TheSampleWith200Sites(b *testing.B) {
	before, after := sampleFleet(b, 200), sampleFleet(b, 200)
	base, err := os.ReadFile(filepath.Join(after, "base", "cinder.yaml"))
	if err != nil {
		b.Fatal(err)
	}
	write(b, after, "base/cinder.yaml", edit(b, string(base), "2026.1", "2026.2"))
	for b.Loop() {
		_, err := execute(b, options{from: []string{before + "/sites", before + "/rollout"}, to: []string{after + "/sites", after + "/rollout"}}, "")
		if cli.ExitCode(err) != 3 {
			b.Fatal(err)
		}
	}
}
