// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/preview"
)

const (
	// maxNames limits a list of Cinders that lose nothing. The JSON has all.
	maxNames = 12
	// maxWindows is the number of different windows that a wave shows one by one.
	maxWindows = 4
)

// group has the entries with the same effect.
type group struct {
	preview.Effect
	entries []preview.Entry
}

// groupBy keeps the order of the first entries.
func groupBy(entries []preview.Entry, key func(preview.Entry) any) (groups [][]preview.Entry) {
	positions := map[string]int{}
	for _, e := range entries {
		text, _ := json.Marshal(key(e)) //nolint:errchkjson // the plan has only values of JSON
		i, known := positions[string(text)]
		if !known {
			i, groups = len(groups), append(groups, nil)
			positions[string(text)] = i
		}
		groups[i] = append(groups[i], e)
	}
	return groups
}

func groupsOf(plan *preview.Plan) (groups []group) {
	for _, entries := range groupBy(plan.Entries, func(e preview.Entry) any { return []any{e.Kind, e.Effect, e.Schedule == nil} }) {
		groups = append(groups, group{entries[0].Effect, entries})
	}
	return groups
}

func count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// headline returns a text such as "1 Cinder with a loss, 3 Cinders with a change, 8 Cinders without a change".
func headline(plan *preview.Plan) string {
	var parts []string
	for _, entries := range groupBy(plan.Entries, func(e preview.Entry) any { return []string{e.Kind, resultOf(e)} }) {
		parts = append(parts, count(len(entries), entries[0].Kind)+" with "+resultOf(entries[0]))
	}
	if plan.Unchanged > 0 {
		parts = append(parts, count(plan.Unchanged, v1alpha1.KindCinder)+" without a change")
	}
	return cmp.Or(strings.Join(parts, ", "), "no change")
}

func resultOf(e preview.Entry) string {
	switch {
	case e.Result == preview.Refusal && len(e.Losses) > 0:
		return "a loss and a refusal"
	case e.Result != preview.Change:
		return "a " + strings.ToLower(string(e.Result))
	case slices.ContainsFunc(e.Steps, func(f preview.Finding) bool { return f.Reason == preview.UpgradeHeld }):
		return "a change that is held"
	case len(e.Warnings) > 0:
		return "a change and a warning"
	}
	return "a change"
}

func namesOf(entries []preview.Entry) string {
	var names []string
	for i, e := range entries {
		if i == maxNames && len(e.Losses) == 0 {
			return fmt.Sprintf("%s and %d more", strings.Join(names, ", "), len(entries)-i)
		}
		names = append(names, e.Namespace+"/"+e.Name)
	}
	return strings.Join(names, ", ")
}

func (g group) title() string {
	if len(g.entries) == 1 {
		return g.entries[0].Kind + " " + namesOf(g.entries)
	}
	return count(len(g.entries), g.entries[0].Kind)
}

// names is empty if the title or the table has them.
func (g group) names() string {
	if inTable := g.entries[0].Schedule != nil; inTable || len(g.entries) == 1 {
		return ""
	}
	return namesOf(g.entries)
}

// line is a sentence with its label.
type line struct{ label, text string }

const (
	labelLoss    = "Loss"
	labelRefused = "Refused"
	labelWarning = "Warning"
)

// lines returns what stands above the values, the most serious first.
func (g group) lines() (lines []line) {
	add := func(label string, f preview.Finding) {
		parts := slices.DeleteFunc([]string{f.Object, f.Field, f.Message}, func(s string) bool { return s == "" })
		lines = append(lines, line{label, strings.Join(parts, ": ")})
	}
	for _, f := range g.Losses {
		add(labelLoss, f)
	}
	for _, f := range g.Refusals {
		add(labelRefused, f)
	}
	for _, f := range g.Warnings {
		add(labelWarning, f)
	}
	labels := map[string]string{
		preview.UpgradeHeld: "Held", preview.UpgradeAbort: "Abort", preview.ChangeJoined: "Waiting", preview.ChangeReverted: "Revert",
		preview.WaveChanged: "Wave",
	}
	for _, f := range g.Steps {
		add(cmp.Or(labels[f.Reason], f.Reason), f)
	}
	if g.Restarts != nil {
		text := cmp.Or(strings.Join(g.Restarts, ", "), "nothing")
		if g.entries[0].Schedule == nil {
			text += "; the change waits for no wave and no window"
		}
		lines = append(lines, line{"Restarts", text})
	}
	for _, check := range g.Checks {
		lines = append(lines, line{"Check", check.Message})
	}
	return lines
}

// diff returns the old and the new values as the lines of a diff.
func (g group) diff() (lines []string) {
	object := ""
	for _, v := range g.Values {
		if v.Object != object {
			object, lines = v.Object, append(lines, "# "+v.Object)
		}
		note := ""
		if v.AtOnce {
			note = "  # does not wait"
		}
		for i, value := range []any{v.From, v.To} {
			if value == nil {
				continue
			}
			var text strings.Builder
			encoder := json.NewEncoder(&text)
			encoder.SetEscapeHTML(false)
			_ = encoder.Encode(value) // it was decoded from JSON
			lines = append(lines, fmt.Sprintf("%c %s: %s%s", "-+"[i], oneLine(v.Field), strings.TrimSpace(text.String()), note))
		}
	}
	return lines
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// row is a line of the table that says when the change begins.
type row struct{ wave, approval, window, cinders string }

func (g group) rows() (rows []row) {
	if g.entries[0].Schedule == nil {
		return nil
	}
	entries := slices.Clone(g.entries)
	position := func(e preview.Entry) int {
		if len(e.Schedule.Waves) == 0 {
			return 0
		}
		return e.Schedule.Waves[0].Position
	}
	slices.SortStableFunc(entries, func(a, b preview.Entry) int {
		return cmp.Or(cmp.Compare(a.Schedule.Rollout, b.Schedule.Rollout), cmp.Compare(position(a), position(b)))
	})
	for _, wave := range groupBy(entries, func(e preview.Entry) any { return []string{waveOf(e.Schedule), approvalOf(e.Schedule)} }) {
		r := row{wave: waveOf(wave[0].Schedule), approval: approvalOf(wave[0].Schedule)}
		windows := groupBy(wave, func(e preview.Entry) any { return windowOf(e.Schedule) })
		if len(windows) > maxWindows {
			r.window, r.cinders = fmt.Sprintf("%d different ones", len(windows)), namesOf(wave)
			rows = append(rows, r)
			continue
		}
		for _, same := range windows {
			r.window, r.cinders = windowOf(same[0].Schedule), namesOf(same)
			rows = append(rows, r)
		}
	}
	return rows
}

func waveOf(s *preview.Schedule) string {
	var waves []string
	for i, w := range s.Waves {
		text := fmt.Sprintf("%s (wave %d of %s)", w.Name, w.Position, s.Rollout)
		if len(s.Waves) > 1 {
			text = w.Name
		}
		if i < len(s.Waves)-1 {
			text += " if the cluster has " + w.Selector
		}
		waves = append(waves, text)
	}
	text := cmp.Or(strings.Join(waves, ", else "), "none")
	if s.RolloutUnknown {
		text = "unknown"
	}
	if s.RolloutHeld != "" {
		text += "; the rollout is " + strings.ToLower(string(s.RolloutHeld))
	}
	if s.Blocked != "" {
		text += "; the Cinder is " + strings.ToLower(string(s.Blocked))
	}
	return text
}

func approvalOf(s *preview.Schedule) string {
	var names []string
	reason := ""
	for _, w := range s.Waves {
		if w.NeedsApproval {
			names = append(names, w.Name)
		}
		if w.ApprovalReason != "" {
			reason = ", because " + w.ApprovalReason
		}
	}
	switch {
	case s.RolloutUnknown:
		return "unknown"
	case len(names) == 0:
		return "not required"
	case len(names) == len(s.Waves):
		return "required" + reason
	}
	return "required in " + strings.Join(names, " and ") + reason
}

func windowOf(s *preview.Schedule) string {
	text := "any time"
	switch {
	case len(s.Windows) == 0:
	case s.NextWindow == "":
		text = "invalid"
	case len(s.Windows) == 1:
		text = fmt.Sprintf("%s for %s", s.NextWindow, s.Windows[0].Duration)
	default:
		text = s.NextWindow
	}
	if s.WaitForIdle != "" {
		text += fmt.Sprintf("; waits up to %s for running work", s.WaitForIdle)
	}
	return text
}
