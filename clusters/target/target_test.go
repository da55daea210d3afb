// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package target

import "testing"

// Cinders store this UID. If a new version computed another one, it would hold all of them.
func TestFallbackUID_NeverChanges(t *testing.T) {
	got := FallbackUID("https://edge-1.example.org:6443", []byte("CA"))
	if got != "sha256-bd9765eb32376115907043c88deab6fa" || !IsFallbackUID(got) {
		t.Errorf("the UID is %s", got)
	}
}
