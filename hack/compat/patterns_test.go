// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import "testing"

func TestIncludes(t *testing.T) {
	for _, c := range []struct {
		wide, narrow string
		want         bool
	}{
		{`^([a-z]+|[0-9]:)$`, `^[a-z]+$`, true},
		{`^\s*https?://`, `^https?://`, true},
		{`b`, `^abc$`, true},
		{`^abc$`, `abc`, false},
		{`^a{1,3}$`, `^a{1,4}$`, false},
		{`^a+$`, `^a*$`, false},
		{`^.*$`, `^[^a]$`, false},
		{`^[^ä]$`, `^[^a]$`, false},
		{`^a$`, `(?i)^a$`, false},
		{`a\b`, `a`, false},
	} {
		if got := includes(c.wide, c.narrow); got != c.want {
			t.Errorf("%s includes %s: got %t", c.wide, c.narrow, got)
		}
	}
}
