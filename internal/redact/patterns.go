// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package redact

import (
	"regexp"
	"slices"
	"strings"
)

// shapes match credentials that need no name. The first group is the credential.
var shapes = []struct {
	// hint is in every match. The search for it is much faster than the expression.
	hint string
	find *regexp.Regexp
}{
	{"PRIVATE KEY", regexp.MustCompile(`(?s)(-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*PRIVATE KEY-----|$))`)},
	// A password may contain an unescaped "@", so the expression matches up to the last "@".
	{"@", regexp.MustCompile(`:(?:\\*/){2}([^/\s"']+)@`)},
	// A password may also contain an unescaped "/". Digits before it are a port.
	{"@", regexp.MustCompile(`:(?:\\*/){2}([^/\s"':@\[]*:(?:\d*[^\d/\s"'@,\\][^\s"'@]*)?/[^\s"'@]*)@`)},
	{"eyJ", regexp.MustCompile(`\b(eyJ[\w-]+\.[\w-]+(?:\.[\w-]*)?)`)}, // a JSON Web Token
	{"gAAAAA", regexp.MustCompile(`(gAAAAA[\w-]{60,}=*)`)},            // a token of Keystone
	{"==", regexp.MustCompile(`\b(AQ[A-Za-z0-9+/]{36}==)`)},           // a cephx key
}

// The parts of the expression named. A logger escapes quotes and line breaks once for each format that it nests.
const (
	credentialWord = `(?:password|passwd|passphrase|secret|token|credential)s?|authorization|(?:admin|_)pass|pwd|(?:secret|access|api|auth)_key|api-?key`
	quote          = `(?:\\*["']|\\+u002[27]|&quot;|&#(?:34|39|x27);|%2[27])`
	gap            = `(?:\s|\\+[nrt]|%20)*`
)

var (
	// named matches the name of a credential and all that stands between it and its value, as in `password = "`,
	// `('X-Auth-Token', '`, `<password>` and `--password `.
	named = regexp.MustCompile(`(?i)(?P<flag>--[\w-]*)?(?:` + credentialWord + `)(?P<closing>` + quote + `)?` +
		`(?P<separator>[ \t]*(?:=>?|:|%3[ad]|,)` + gap + `|>| +)(?:[ub]?(?P<opening>` + quote + `))?(?P<scheme>basic |bearer )?`)
	// hints has a part of each credentialWord.
	hints = []string{"pass", "secret", "token", "credential", "authorization", "pwd", "key"}

	bareValue = regexp.MustCompile(`^[^\s"',;&)]*[^\s"',;&)\\]`)
	tagValue  = regexp.MustCompile(`^([^<\n]+)</`)
	plainWord = regexp.MustCompile(`^[A-Za-z]+[.:]?$`)
	tupleName = regexp.MustCompile(`\([ub]?` + quote + `[\w-]*$`)
)

// literals are no credentials, as in "automountServiceAccountToken: false" and in MySQL's
// "using password: YES".
var literals = []string{"true", "false", "yes", "no", "{}", "[]", "null", "none"}

// hidePatterns replaces text that looks like a credential.
func hidePatterns(s string, prose bool) string {
	for _, shape := range shapes {
		if strings.Contains(s, shape.hint) {
			s = shape.find.ReplaceAllStringFunc(s, func(found string) string {
				at := shape.find.FindStringSubmatchIndex(found)
				return found[:at[2]] + stars(at[3]-at[2]) + found[at[3]:]
			})
		}
	}
	if lower := strings.ToLower(s); !slices.ContainsFunc(hints, func(hint string) bool { return strings.Contains(lower, hint) }) {
		return s
	}
	var out strings.Builder
	done := 0
	for _, at := range named.FindAllStringSubmatchIndex(s, -1) {
		if at[0] < done {
			continue // the name is part of a hidden value
		}
		if length := (match{s, at}).valueLength(prose); length > 0 {
			out.WriteString(s[done:at[1]] + stars(length))
			done = at[1] + length
		}
	}
	return out.String() + s[done:]
}

// stars is never longer than the value, so that a message stays within the limit of its field.
func stars(length int) string { return Hidden[:min(length, len(Hidden))] }

// match is a result of named.
type match struct {
	text string
	at   []int
}

func (m match) part(name string) string {
	i := 2 * named.SubexpIndex(name)
	if m.at[i] < 0 {
		return ""
	}
	return m.text[m.at[i]:m.at[i+1]]
}

// valueLength returns the length of the credential after the match, or 0 if none follows.
func (m match) valueLength(prose bool) int {
	const longestName = 80
	before, rest := m.text[max(m.at[0]-longestName, 0):m.at[0]], m.text[m.at[1]:]
	separator, opening := strings.TrimSpace(m.part("separator")), m.part("opening")
	switch {
	case separator == ">":
		if value := tagValue.FindStringSubmatch(rest); value != nil {
			return len(value[1])
		}
		return 0
	case separator == "":
		isFlag := m.part("flag") != "" && !prose
		if !isFlag || strings.HasPrefix(rest, "-") {
			return 0
		}
	case strings.HasPrefix(separator, ","):
		isPair := m.part("flag") != "" || tupleName.MatchString(before)
		if !isPair || opening == "" {
			return 0
		}
	}
	// In `"msg": "enter the password:", "level"`, the quote ends a text.
	endsText := m.part("closing") == "" && strings.IndexAny(rest, ",}])") == 0
	if end := closingQuote(rest, opening); end >= 0 && !endsText {
		return lengthUnlessLiteral(rest[:end])
	}
	value := bareValue.FindString(rest)
	opensBlock := value == "-" || strings.HasSuffix(value, ":")
	onNextLine := strings.Contains(m.part("separator"), "\n")
	nestedYAML := onNextLine && opensBlock
	endsClause := separator == ":" && m.part("closing") == "" && m.part("scheme") == ""
	goesOn := onNextLine || plainWord.MatchString(value)
	isSentence := prose && endsClause && goesOn
	if nestedYAML || isSentence {
		return 0
	}
	return lengthUnlessLiteral(value)
}

func lengthUnlessLiteral(value string) int {
	if slices.Contains(literals, strings.ToLower(value)) {
		return 0
	}
	return len(value)
}

// closingQuote returns the index in the first line of s at which a quoted value ends, or -1. If the opening quote has n
// backslashes, a quote in the value has 2n+1, and each backslash in the value has 2n+2.
func closingQuote(s, opening string) int {
	if opening == "" {
		return -1
	}
	mark := strings.TrimLeft(opening, `\`)
	n := len(opening) - len(mark)
	for from := 0; ; {
		i := strings.Index(s[from:], mark)
		if i < 0 || strings.Contains(s[from:from+i], "\n") {
			return -1
		}
		i += from
		backslashes := i - len(strings.TrimRight(s[:i], `\`))
		if backslashes%(2*n+2) == n {
			return i - n
		}
		from = i + len(mark)
	}
}
