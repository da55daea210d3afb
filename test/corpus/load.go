// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package corpus

import (
	"embed"
	"io/fs"
	"path"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

//go:embed invalid-* compatible
var files embed.FS

// Manifest is a file of a corpus.
type Manifest struct {
	// File is the path below test/corpus.
	File   string
	Object *unstructured.Unstructured
	// Head contains the comments "# KEY: TEXT" at the head of the file, by their key.
	Head map[string][]string
}

// Verb says how a manifest is sent.
type Verb string

// The verbs of a Request.
const (
	Create       Verb = "create"
	Update       Verb = "update"
	UpdateStatus Verb = "status"
)

// Request is one request to the API server.
type Request struct {
	Manifest
	Verb Verb
	// Before must exist when the request is sent. It is nil if no object must exist.
	Before *Manifest
	// Transition means that the manifest is only invalid as an update of Before.
	Transition bool
	// Rules are the rules of the webhooks that the request violates.
	Rules []string
	// Expect has the violations, each as "FIELD: PART". Without any, the request must be accepted.
	Expect []string
}

// Folder returns the name of the manifest's corpus.
func (m Manifest) Folder() string { return path.Dir(m.File) }

// Kind returns the kind of the manifest in lower case.
func (m Manifest) Kind() string { return strings.ToLower(m.Object.GetKind()) }

// Name returns a name for the subtest of the request.
func (r Request) Name() string { return strings.TrimSuffix(r.File, ".yaml") + "/" + string(r.Verb) }

// Load returns the manifests that match a pattern of path.Match. It fails the test if there is none.
func Load(t testing.TB, pattern string) []Manifest {
	t.Helper()
	names, err := fs.Glob(files, pattern)
	if err != nil || len(names) == 0 {
		t.Fatalf("no manifest matches %s: %v", pattern, err)
	}
	var out []Manifest
	for _, name := range names {
		raw, err := files.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		m := Manifest{File: name, Object: &unstructured.Unstructured{}, Head: map[string][]string{}}
		if err := yaml.UnmarshalStrict(raw, &m.Object.Object); err != nil {
			t.Fatalf("parse %s: %v", name, err)
		}
		for line := range strings.SplitSeq(string(raw), "\n") {
			if line != "" && !strings.HasPrefix(line, "#") {
				break
			}
			if key, text, ok := strings.Cut(strings.TrimPrefix(line, "# "), ": "); ok {
				m.Head[key] = append(m.Head[key], text)
			}
		}
		out = append(out, m)
	}
	return out
}

// Rejections returns the requests that must be rejected, for the folders that match a pattern of
// path.Match.
func Rejections(t testing.TB, folders string) []Request {
	t.Helper()
	manifests := Load(t, folders+"/[0-9b]*.yaml") // the cases and their bases
	byFile := map[string]*Manifest{}
	for i, m := range manifests {
		byFile[m.File] = &manifests[i]
	}
	var out []Request
	add := func(r Request) {
		r.Expect = r.Head["expect"]
		if r.Verb == Update {
			r.Expect = slices.Concat(r.Expect, r.Head["expect as an update"])
		}
		if len(r.Expect) == 0 {
			t.Fatalf("%s has no line \"# expect: FIELD: PART\"", r.File)
		}
		if r.Verb != Create && (r.Before == nil || r.Before.Object.GetName() != r.Object.GetName()) {
			t.Fatalf("%s has no base with the same metadata.name to update", r.File)
		}
		out = append(out, r)
	}
	for _, m := range manifests {
		stem, rules := strings.TrimSuffix(m.File, ".yaml"), m.Head["rule"]
		switch update, status := byFile[stem+".update.yaml"], byFile[stem+".status.yaml"]; {
		case strings.Contains(stem, "."), strings.HasPrefix(path.Base(stem), "base"):
			// The file belongs to other manifests.
		case update != nil:
			add(Request{Manifest: *update, Verb: Update, Before: &m, Transition: true, Rules: rules})
		case status != nil:
			add(Request{Manifest: *status, Verb: UpdateStatus, Before: &m, Transition: true, Rules: rules})
		default:
			add(Request{Manifest: m, Verb: Create, Before: byFile[stem+".before.yaml"], Rules: rules})
			if !slices.Contains(m.Head["only"], string(Create)) {
				add(Request{Manifest: m, Verb: Update, Before: byFile[base(m)], Rules: rules})
			}
		}
	}
	return out
}

// base returns the file of the object that a manifest updates.
func base(m Manifest) string {
	spec, _ := m.Object.Object["spec"].(map[string]any)
	switch {
	case m.Kind() == "cinder", m.Kind() == "cinderrollout":
		return m.Folder() + "/base.yaml"
	case spec["type"] == "Driver":
		return m.Folder() + "/base-driver.yaml"
	case spec["type"] == "RBD":
		return m.Folder() + "/base-rbd.yaml"
	case spec["type"] == "S3":
		return m.Folder() + "/base-s3.yaml"
	case spec["type"] == "Swift":
		return m.Folder() + "/base-swift.yaml"
	}
	return m.Folder() + "/base-nfs.yaml"
}

// Corrections returns one request that must be accepted for each case in the folders that match a
// pattern of path.Match. It is the rejected manifest with the patch of its line "valid".
func Corrections(t testing.TB, folders string) []Request {
	t.Helper()
	var out []Request
	for _, r := range Rejections(t, folders) {
		if r.Verb != Create && !r.Transition {
			continue
		}
		if len(r.Head["valid"]) != 1 {
			t.Fatalf("%s needs one line \"# valid: PATCH\"", r.File)
		}
		var patch map[string]any
		if err := yaml.UnmarshalStrict([]byte(r.Head["valid"][0]), &patch); err != nil {
			t.Fatalf("parse the line \"valid\" of %s: %v", r.File, err)
		}
		r.Object, r.Expect = r.Object.DeepCopy(), nil
		merge(r.Object.Object, patch)
		out = append(out, r)
	}
	return out
}

// merge applies a JSON merge patch: null removes a field, and a list replaces a list.
func merge(into, patch map[string]any) {
	for name, value := range patch {
		fields, isObject := value.(map[string]any)
		existing, wasObject := into[name].(map[string]any)
		switch {
		case value == nil:
			delete(into, name)
		case isObject && wasObject:
			merge(existing, fields)
		default:
			into[name] = value
		}
	}
}
