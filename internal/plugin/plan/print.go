// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"fmt"
	"io"
	"strings"

	"c5c3.io/cinder-operator/internal/plugin/output"
	"c5c3.io/cinder-operator/internal/preview"
)

// maxComment leaves room for the last lines in the 65,536 characters of a comment on GitHub.
const maxComment = 60_000

// footer returns the last lines of a plan.
func footer(plan *preview.Plan) (lines []string) {
	for i, warning := range plan.Warnings {
		if i == maxNames {
			lines = append(lines, fmt.Sprintf("The JSON has %d more such warnings.", len(plan.Warnings)-i))
			break
		}
		lines = append(lines, labelWarning+": "+oneLine(warning))
	}
	if files := plan.Ignored; len(files) > 0 {
		text := strings.Join(files[:min(len(files), maxNames)], ", ")
		if len(files) > maxNames {
			text += fmt.Sprintf(" and %d more", len(files)-maxNames)
		}
		lines = append(lines, "Flux and the plan leave out what .sourceignore lists: "+oneLine(text))
	}
	if len(plan.Unknown) > 0 {
		lines = append(lines, "The plan cannot know: "+strings.Join(plan.Unknown, ", ")+".")
	}
	return lines
}

func writeText(w io.Writer, plan *preview.Plan) error {
	var b strings.Builder
	paint := output.NewPainter(w).Paint
	styles := map[string]output.Style{labelLoss: output.Bad, labelRefused: output.Bad, labelWarning: output.Warn}
	item := func(label, text string) {
		fmt.Fprintf(&b, "  %s %s\n", paint(styles[label], fmt.Sprintf("%-10s", label+":")), oneLine(text))
	}
	fmt.Fprintf(&b, "Plan: %s\n", oneLine(headline(plan)))
	for _, g := range groupsOf(plan) {
		fmt.Fprintf(&b, "\n%s\n", paint(output.Bold, oneLine(strings.TrimSuffix(g.title()+": "+g.names(), ": "))))
		for _, l := range g.lines() {
			item(l.label, l.text)
		}
		label := "Values:"
		for _, l := range g.diff() {
			fmt.Fprintf(&b, "  %-10s %s\n", label, l)
			label = ""
		}
		for _, r := range g.rows() {
			item("When", r.cinders)
			fmt.Fprintf(&b, "  %-10s   wave: %s; approval: %s\n  %-10[1]s   next window: %[4]s\n", "", oneLine(r.wave), oneLine(r.approval), oneLine(r.window))
		}
	}
	for _, text := range footer(plan) {
		fmt.Fprintf(&b, "\n%s\n", text)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func writeMarkdown(w io.Writer, plan *preview.Plan) error {
	d := output.NewDocument(w)
	d.Markup("## Cinder plan: ").Text(headline(plan)).Markup("\n")
	groups := groupsOf(plan)
	for i, g := range groups {
		start := d.Len()
		if g.addTo(d); d.Len() > maxComment {
			d.Truncate(start)
			d.Markup("\n**").Text(fmt.Sprintf("The comment has no room for %d of the %d entries.", len(groups)-i, len(groups))).Markup("** Run the command without `-o markdown` to see all.\n")
			break
		}
	}
	for _, text := range footer(plan) {
		d.Markup("\n").Text(text).Markup("\n")
	}
	return d.Flush()
}

func (g group) addTo(d *output.Document) {
	d.Markup("\n### ").Text(g.title()).Markup("\n\n")
	if names := g.names(); names != "" {
		d.Text(names).Markup("\n\n")
	}
	for _, l := range g.lines() {
		d.Markup("- **").Text(l.label).Markup(":** ").Text(l.text).Markup("\n")
	}
	if diff := g.diff(); len(diff) > 0 {
		d.Markup("\n").Block("diff", diff)
	}
	for i, r := range g.rows() {
		if i == 0 {
			d.Markup("\n| Wave | Approval | Next window | Cinders |\n|---|---|---|---|\n")
		}
		d.Markup("| ").Text(r.wave).Markup(" | ").Text(r.approval).Markup(" | ").Text(r.window).Markup(" | ").Text(r.cinders).Markup(" |\n")
	}
}
