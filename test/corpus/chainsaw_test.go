// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package corpus

import (
	"fmt"
	"path"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

// The tests of the rules and the messages read the heads of the manifests. They rely on Chainsaw to
// send each manifest and to check these expectations.
func TestChainsawTest_HasEveryRequestOfItsCorpus(t *testing.T) {
	raw, err := files.ReadFile(chainsawCorpus + "/chainsaw-test.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var test struct {
		Spec struct {
			Steps []struct {
				Try []map[Verb]struct {
					File   string
					Expect []struct{ Check map[string]any }
				}
			}
		}
	}
	if err := yaml.Unmarshal(raw, &test); err != nil {
		t.Fatal(err)
	}
	checked := map[string]string{}
	for _, step := range test.Spec.Steps {
		for _, operations := range step.Try {
			for verb, operation := range operations {
				// A check of Chainsaw escapes the quotes in a message.
				checked[string(verb)+" "+operation.File] += strings.ReplaceAll(fmt.Sprint(operation.Expect), `\'`, "'")
			}
		}
	}
	for _, r := range Rejections(t, chainsawCorpus) {
		for _, expected := range r.Expect {
			field, part, _ := strings.Cut(expected, ": ")
			if text := checked[string(r.Verb)+" "+path.Base(r.File)]; !strings.Contains(text, lineBreaks.Replace(field)+": ") || !strings.Contains(text, part) {
				t.Errorf("chainsaw-test.yaml has no %s of %s that checks %q", r.Verb, r.File, expected)
			}
		}
	}
}
