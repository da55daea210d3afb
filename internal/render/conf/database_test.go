// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"net/url"
	"regexp"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/rendertest"
)

// renderDatabase returns the rendered options of [database], and whether extraConfig overrides one.
func renderDatabase(t *testing.T, own map[string]string) (options map[string]string, overrides bool) {
	t.Helper()
	c := rendertest.Cinder()
	c.Spec.ExtraConfig = map[string]map[string]string{"Database": own}
	text, extra, err := Cinder(c, render.Facts{})
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(text, "[database]\n")
	section, _, _ = strings.Cut(section, "\n\n")
	options = map[string]string{}
	for line := range strings.SplitSeq(section, "\n") {
		option, value, _ := strings.Cut(line, " = ")
		options[option] = value
	}
	return options, len(extra.Overridden) > 0
}

func TestDatabase_SessionsRunWithoutSnapshotIsolation(t *testing.T) {
	noSnapshotIsolation := firstStatement(idleLimit)
	for name, c := range map[string]struct {
		own                map[string]string
		statement, timeout string
	}{
		"by default":               {nil, noSnapshotIsolation, ""},
		"with empty parameters":    {map[string]string{optionParameters: ""}, noSnapshotIsolation, ""},
		"with other parameters":    {map[string]string{optionParameters: "read_timeout=9"}, noSnapshotIsolation, "9"},
		"with quoted parameters":   {map[string]string{optionParameters: `"read_timeout=9"`}, noSnapshotIsolation, "9"},
		"a user's statement stays": {map[string]string{optionParameters: "read_timeout=9&init_command=DO+1"}, "DO 1", "9"},
	} {
		options, overrides := renderDatabase(t, c.own)
		got, err := url.ParseQuery(options[optionParameters])
		if err != nil || len(got["init_command"]) != 1 || got.Get("init_command") != c.statement || got.Get("read_timeout") != c.timeout {
			t.Errorf("%s: the parameters are %v, error %v", name, got, err)
		}
		if overrides != (c.statement != noSnapshotIsolation) {
			t.Errorf("%s: reported as overridden: %v", name, overrides)
		}
	}
}

// This is a model of MaxScale's tokenizer, for which a comment with a version is a space.
func TestDatabase_MaxScaleSeesASessionCommand(t *testing.T) {
	seen := strings.TrimSpace(regexp.MustCompile(`/\*M!\d+ .*?\*/`).ReplaceAllString(firstStatement(idleLimit), " "))
	if !regexp.MustCompile(`^SET \w+ = \d+$`).MatchString(seen) {
		t.Errorf("MaxScale and MySQL see %q, want one SET of a system variable", seen)
	}
}

func TestDatabase_PoolIsSmallUnlessTheUserSizesIt(t *testing.T) {
	for want, own := range map[string]map[string]string{
		"5+5": nil,
		"+50": {"max_overflow": "50"},
		"10+": {"max_pool_size": "10"},
	} {
		options, overrides := renderDatabase(t, own)
		if got := options["max_pool_size"] + "+" + options["max_overflow"]; got != want || overrides {
			t.Errorf("with %v the pool is %s, want %s; reported as overridden: %v", own, got, want, overrides)
		}
	}
}
