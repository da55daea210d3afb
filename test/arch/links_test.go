// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package arch

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// link matches an inline Markdown link to a file or a heading, without a scheme.
var link = regexp.MustCompile(`\]\(([^)#:\s]*)(?:#([^)\s]*))?\)`)

// heading matches a Markdown heading.
var heading = regexp.MustCompile(`(?m)^#+ (.+)$`)

// notInAnchor matches the characters that the anchor of a heading omits.
var notInAnchor = regexp.MustCompile(`[^\p{L}\p{N}_ -]`)

// code matches inline code, which contains no Markdown.
var code = regexp.MustCompile("`[^`\n]*`")

func TestLinks_OfTheDocumentationExist(t *testing.T) {
	root := "../.."
	pages, links := 0, 0
	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() {
			if name := entry.Name(); name == "_output" || (strings.HasPrefix(name, ".") && name != "..") {
				return filepath.SkipDir
			}
			return nil
		}
		if filepath.Ext(path) != ".md" {
			return nil
		}
		pages++
		page, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		for _, match := range link.FindAllStringSubmatch(code.ReplaceAllString(string(page), ""), -1) {
			links++
			to := path
			if match[1] != "" {
				to = filepath.Join(filepath.Dir(path), match[1])
			}
			if _, err := os.Stat(to); err != nil {
				t.Errorf("%s links to %s, which is not there", strings.TrimPrefix(path, root+"/"), match[1])
			} else if match[2] != "" && filepath.Ext(to) == ".md" && !anchors(t, to)[match[2]] {
				t.Errorf("%s links to the heading #%s of %s, which is not there", strings.TrimPrefix(path, root+"/"), match[2], strings.TrimPrefix(to, root+"/"))
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if pages == 0 || links == 0 {
		t.Fatalf("found %d pages with %d links: the test looks at the wrong folder", pages, links)
	}
}

// anchors returns the anchors of a page.
func anchors(t *testing.T, path string) map[string]bool {
	t.Helper()
	page, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	out := map[string]bool{}
	for _, match := range heading.FindAllStringSubmatch(string(page), -1) {
		out[strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(match[1]), ""), " ", "-")] = true
	}
	return out
}

func TestLinks_IndexReachesEveryPage(t *testing.T) {
	index, err := os.ReadFile("../../docs/README.md")
	if err != nil {
		t.Fatal(err)
	}
	listed := map[string]bool{"README.md": true}
	for _, match := range link.FindAllStringSubmatch(string(index), -1) {
		listed[match[1]] = true
	}
	err = filepath.WalkDir("../../docs", func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		// The first page about the commands of the plugin links to the others. CONTRIBUTING.md has the pages for contributors.
		if entry.Name() == "kubectl-cinder" || entry.Name() == "contributing" {
			return filepath.SkipDir
		}
		page, err := filepath.Rel("../../docs", path)
		if err == nil && filepath.Ext(page) == ".md" && !listed[page] {
			t.Errorf("docs/README.md does not link to %s", page)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
