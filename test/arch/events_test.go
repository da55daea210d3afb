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

// The patterns find the reason of an event in the code: a constant, or a condition of an upgrade.
var eventReasons = []*regexp.Regexp{
	regexp.MustCompile(`(?m)^\s*[eE]vent[A-Z]\w+\s+= "([A-Z]\w+)"`),
	regexp.MustCompile(`failed: v1alpha1\.Reason(\w+)`),
	regexp.MustCompile(`(?:EventTypeWarning,|Schema[A-Z]\w+:) v1alpha1\.Reason((?:DBBackup|Schema)\w+)`),
	regexp.MustCompile(`hold\(v1alpha1\.Reason(Upgrade\w+),`),
	regexp.MustCompile(`return (?:v1alpha1\.)?Reason((?:Version|Downgrade|Upgrade)\w+), `),
}

// noEvents lists a condition without an event.
var noEvents = map[string]bool{"ImageReleaseMismatch": true}

func TestTheReferenceNamesEveryEvent(t *testing.T) {
	root := filepath.Join("..", "..")
	page, err := os.ReadFile(filepath.Join(root, "docs", "reference", "events.md"))
	if err != nil {
		t.Fatal(err)
	}
	given := map[string]bool{}
	for _, folder := range []string{"controllers", "clusters", "api/v1alpha1", "internal/upgrade"} {
		err := filepath.WalkDir(filepath.Join(root, folder), func(path string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			content, err := os.ReadFile(path)
			for _, pattern := range eventReasons {
				for _, found := range pattern.FindAllStringSubmatch(string(content), -1) {
					given[found[1]] = !noEvents[found[1]]
				}
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	for reason, documented := range given {
		if documented && !strings.Contains(string(page), "`"+reason+"`") {
			t.Errorf("docs/reference/events.md has no line for %s", reason)
		}
	}
	for line := range strings.Lines(string(page)) {
		if !strings.HasPrefix(line, "| `") {
			continue
		}
		for _, quoted := range regexp.MustCompile("`(\\w+)`").FindAllStringSubmatch(strings.Split(line, "|")[1], -1) {
			if !given[quoted[1]] {
				t.Errorf("docs/reference/events.md names %s, which the code does not give", quoted[1])
			}
		}
	}
}
