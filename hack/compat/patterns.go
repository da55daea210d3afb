// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"regexp"
	"regexp/syntax"
	"slices"
)

// celPattern matches a CEL rule that is only a pattern.
var celPattern = regexp.MustCompile(`^self\.matches\(r'([^']*)'\)$`)

// impliedBy reports whether a CEL rule is a pattern that matches all that the schema accepts.
func impliedBy(old schema, rule any) bool {
	now := celPattern.FindStringSubmatch(fmt.Sprint(rule))
	if now == nil {
		return false
	}
	if pattern, ok := old["pattern"].(string); ok && includes(now[1], pattern) {
		return true
	}
	return slices.ContainsFunc(asList(old[celRules]), func(rule any) bool {
		was := celPattern.FindStringSubmatch(fmt.Sprint(rule))
		return len(was) > 1 && includes(now[1], was[1])
	})
}

// includes reports whether the pattern wide matches each text that narrow matches. It runs both automatons side by
// side over all texts, until no new pair of states appears. It returns false for what it cannot prove.
func includes(wide, narrow string) bool {
	w, n := compile(wide), compile(narrow)
	if w == nil || n == nil {
		return false
	}
	type pair struct {
		wide, narrow []uint32
		at           syntax.EmptyOp
	}
	alphabet := letters(slices.Concat(w.Inst, n.Inst))
	seen := map[string]bool{}
	queue := []pair{{[]uint32{uint32(w.Start)}, []uint32{uint32(n.Start)}, syntax.EmptyBeginText}}
	for ; len(queue) > 0; queue = queue[1:] {
		p := queue[0]
		if n.matches(p.narrow, p.at) && !w.matches(p.wide, p.at) {
			return false
		}
		for _, letter := range alphabet {
			next := pair{wide: w.read(p.wide, p.at, letter), narrow: n.read(p.narrow, p.at, letter)}
			if key := fmt.Sprint(next); !seen[key] {
				seen[key] = true
				queue = append(queue, next)
			}
		}
	}
	return true
}

// letters returns one letter for each range of letters that the instructions treat alike.
func letters(instructions []syntax.Inst) []rune {
	all := []rune{0, '\n', '\n' + 1}
	for _, instruction := range instructions {
		for _, letter := range instruction.Rune {
			all = append(all, letter, letter+1)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// automaton searches a text for a pattern. Its states are the numbers of instructions.
type automaton struct{ *syntax.Prog }

// compile returns nil for a pattern that ignores case, or that has other anchors than ^ and $.
func compile(pattern string) *automaton {
	parsed, err := syntax.Parse(`(?s:.*)(?:`+pattern+`)(?s:.*)`, syntax.Perl)
	if err != nil {
		return nil
	}
	program, err := syntax.Compile(parsed.Simplify())
	if err != nil || slices.ContainsFunc(program.Inst, func(i syntax.Inst) bool {
		otherAnchor := i.Op == syntax.InstEmptyWidth && i.Arg&^uint32(syntax.EmptyBeginText|syntax.EmptyEndText) != 0
		return otherAnchor || i.Op == syntax.InstRune && i.Arg&uint32(syntax.FoldCase) != 0
	}) {
		return nil
	}
	return &automaton{program}
}

// reachable returns the states, and those that follow them without a letter.
func (a *automaton) reachable(states []uint32, at syntax.EmptyOp) (all []uint32) {
	for open := slices.Clone(states); len(open) > 0; open = open[1:] {
		if slices.Contains(all, open[0]) {
			continue
		}
		all = append(all, open[0])
		switch i := a.Inst[open[0]]; {
		case i.Op == syntax.InstAlt:
			open = append(open, i.Out, i.Arg)
		case i.Op == syntax.InstCapture, i.Op == syntax.InstNop, i.Op == syntax.InstEmptyWidth && i.Arg&^uint32(at) == 0:
			open = append(open, i.Out)
		}
	}
	return all
}

func (a *automaton) read(states []uint32, at syntax.EmptyOp, letter rune) (next []uint32) {
	for _, state := range a.reachable(states, at) {
		if i := a.Inst[state]; len(i.Rune) > 0 && i.MatchRune(letter) {
			next = append(next, i.Out)
		}
	}
	slices.Sort(next)
	return slices.Compact(next)
}

// matches reports whether the text may end in one of the states.
func (a *automaton) matches(states []uint32, at syntax.EmptyOp) bool {
	return slices.ContainsFunc(a.reachable(states, at|syntax.EmptyEndText), func(state uint32) bool {
		return a.Inst[state].Op == syntax.InstMatch
	})
}
