// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package redact_test

import (
	"strings"
	"testing"

	"c5c3.io/cinder-operator/internal/redact"
)

func TestCache_BuildsARedactorOnlyForOtherInput(t *testing.T) {
	const old, added = "Xq7-first-Zk", "Xq7-second-Zk"
	var cache redact.Cache
	first := cache.New([]string{old, "other"}, "cinder")
	if cache.New([]string{"other", old, old}, "cinder") != first {
		t.Error("the same credentials in another order got a new Redactor")
	}
	if got := cache.New([]string{old, added}, "cinder").Message("it says " + added); strings.Contains(got, added) {
		t.Errorf("a new credential is not hidden in %q", got)
	}
	if got := cache.New([]string{old, added}, "cinder", added).Message("it says " + added); !strings.Contains(got, added) {
		t.Errorf("a new name is hidden in %q", got)
	}
}
