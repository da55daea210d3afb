// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/fluxcd/pkg/sourceignore"
	"github.com/fluxcd/pkg/sourceignore/gitignore"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// argoMarker makes Argo CD skip a file.
const argoMarker = "+argocd:skip-file-rendering"

// origin has the properties of a file in a folder for which one of the tools does not read it.
type origin struct {
	// inFolder is false for the standard input, and for a file that the user has named.
	inFolder bool
	// depth is the number of subfolders.
	depth        int
	json, marked bool
}

// with returns what a tool must read to find both files.
func (o origin) with(other origin) origin {
	return origin{o.inFolder || other.inFolder, max(o.depth, other.depth), o.json || other.json, o.marked || other.marked}
}

// beyond says which tool reads the other file, but not this one.
func (o origin) beyond(other origin) string {
	switch {
	case !other.inFolder:
	case o.depth > other.depth:
		return "is in a subfolder, which kubectl and Argo CD do not read by default"
	case o.json && !other.json:
		return "is in a .json file, which Flux does not read"
	case o.marked && !other.marked:
		return "is in a file with " + argoMarker + ", which Argo CD does not read"
	}
	return ""
}

// skipped compares each new manifest with its old version. If it has none, the other files show what the tool reads.
func skipped(before, after *manifests) map[*unstructured.Unstructured]string {
	var usual origin
	for _, m := range before.byName {
		usual = usual.with(m.origin)
	}
	if len(before.byName) == 0 {
		for _, m := range after.byName {
			if m.object.GetKind() == v1alpha1.KindCinder {
				usual = usual.with(m.origin)
			}
		}
	}
	found := map[*unstructured.Unstructured]string{}
	for name, m := range after.byName {
		base := usual
		if old, exists := before.byName[name]; exists {
			base = old.origin
		}
		if reason := m.origin.beyond(base); reason != "" {
			found[m.object] = reason
		}
	}
	return found
}

// checkForFlux warns of a document with which Flux cannot build a folder. Flux takes each YAML file for a manifest.
func (m *manifests) checkForFlux(document any, u *unstructured.Unstructured, source string) {
	warn := func(fault, remedy string) {
		m.warnings = append(m.warnings, source+" "+fault+", so Flux applies nothing of the folder; "+remedy)
	}
	id := u.GetAPIVersion() + " " + nameOf(u)
	switch fields, isMap := document.(map[string]any); {
	case document == nil, isMap && len(fields) == 0:
	case u.GetKind() == "":
		warn("has a document without a kind", "move the file, or list it in .sourceignore")
	case m.seen[id] != "":
		warn(fmt.Sprintf("repeats %s %s of %s", u.GetKind(), u.GetName(), m.seen[id]), "remove one of the two")
	default:
		m.seen[id] = source
	}
}

// ignoreRules has the patterns of .sourceignore that apply in each folder.
type ignoreRules map[string][]gitignore.Pattern

// ignores reports whether Flux leaves a file out of its copy of the repository.
func (r ignoreRules) ignores(path string) (bool, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return false, err
	}
	patterns, err := r.of(filepath.Dir(path))
	return sourceignore.NewMatcher(patterns).Match(partsOf(path), false), err
}

func partsOf(path string) []string {
	return strings.Split(strings.TrimSuffix(filepath.ToSlash(path), "/"), "/")
}

// of reads the files from the root of the repository down to a folder.
func (r ignoreRules) of(folder string) (patterns []gitignore.Pattern, err error) {
	if patterns, known := r[folder]; known {
		return patterns, nil
	}
	if _, err := os.Lstat(filepath.Join(folder, ".git")); errors.Is(err, fs.ErrNotExist) && filepath.Dir(folder) != folder {
		if patterns, err = r.of(filepath.Dir(folder)); err != nil {
			return nil, err
		}
	}
	own, err := sourceignore.ReadIgnoreFile(filepath.Join(folder, sourceignore.IgnoreFile), partsOf(folder))
	if err != nil {
		return nil, fmt.Errorf("read what Flux ignores: %w", err)
	}
	r[folder] = slices.Concat(patterns, own)
	return r[folder], nil
}
