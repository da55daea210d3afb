// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"strings"
	"testing"
)

func TestTail_KeepsWholeLinesOfTheEnd(t *testing.T) {
	got, err := tail(strings.NewReader("first\nsecond\nthird\n"), 14)
	if err != nil || got != "second\nthird\n" && got != "third\n" {
		t.Errorf("got %q, %v", got, err)
	}
	for log, want := range map[string]string{
		"all\nof it\n":             "all\nof it\n",
		"done\nthe password is s3": "done\n",
		"no line end":              "no line end",
	} {
		if got, _ := tail(strings.NewReader(log), 100); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
