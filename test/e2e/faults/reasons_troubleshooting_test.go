// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"os"
	"regexp"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// anySection is the heading of the section for reasons that every condition can have.
const anySection = "Any condition"

func TestReasons_AreOnTheTroubleshootingPage(t *testing.T) {
	page, err := os.ReadFile("../../../docs/troubleshooting.md")
	if err != nil {
		t.Fatal(err)
	}
	quoted := regexp.MustCompile("`([A-Za-z]+)`")
	// explained has the reasons in the first column of the tables, by the condition in the heading
	// of the section.
	explained := map[string]map[string]bool{}
	sections := strings.Split(string(page), "\n### ")[1:]
	for _, section := range sections {
		heading, body, _ := strings.Cut(section, "\n")
		types := []string{anySection}
		if heading != anySection {
			types = nil
			for _, match := range quoted.FindAllStringSubmatch(heading, -1) {
				types = append(types, match[1])
			}
		}
		for line := range strings.SplitSeq(body, "\n") {
			first, isRow := strings.CutPrefix(line, "| `")
			if !isRow {
				continue
			}
			first, _, _ = strings.Cut(first, " |")
			for _, match := range quoted.FindAllStringSubmatch("`"+first, -1) {
				for _, typ := range types {
					if explained[typ] == nil {
						explained[typ] = map[string]bool{}
					}
					explained[typ][match[1]] = true
				}
			}
		}
	}

	known := map[string]bool{}
	for _, r := range reasonTable {
		known[r.reason] = true
		if r.status == metav1.ConditionTrue || explained[anySection][r.reason] || explained[r.typ][r.reason] {
			continue
		}
		// Ready repeats the reason of another condition.
		if r.typ == v1alpha1.ConditionReady && (explained[v1alpha1.ConditionAccepted][r.reason] || explained[v1alpha1.ConditionCredentialsReady][r.reason]) {
			continue
		}
		t.Errorf("docs/troubleshooting.md has no line for %s in the section of its condition", r)
	}
	for typ, reasons := range explained {
		for reason := range reasons {
			if !known[reason] {
				t.Errorf("docs/troubleshooting.md has a line for %s of %s, but no condition has this reason", reason, typ)
			}
		}
	}
}
