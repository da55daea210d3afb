// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts

import (
	"bytes"
	"strings"
)

// withoutComments removes the comments of a file for Python 3.9, and empties its docstrings. All code stays in
// its line and its column. A test compares the syntax trees of each file.
func withoutComments(source string) string {
	var shebang string
	if strings.HasPrefix(source, "#!") {
		shebang = source[:strings.IndexByte(source, '\n')]
	}
	var code []byte
	for rest := source; ; {
		next := strings.IndexAny(rest, `#"'`)
		if next < 0 {
			return shebang + string(code) + rest
		}
		code, rest = append(code, rest[:next]...), rest[next:]
		if rest[0] == '#' {
			comment, _, _ := strings.Cut(rest, "\n")
			code, rest = bytes.TrimRight(code, " "), rest[len(comment):]
			continue
		}
		text := firstString(rest)
		rest = rest[len(text):]
		if strings.HasPrefix(text, `"""`) && beginsBody(code) {
			text = `""` + strings.Repeat("\n", strings.Count(text, "\n"))
		}
		code = append(code, text...)
	}
}

// firstString returns the string literal with which source begins, with its quotes.
func firstString(source string) string {
	quote := source[:1]
	if triple := strings.Repeat(quote, 3); strings.HasPrefix(source, triple) {
		quote = triple
	}
	end := len(quote)
	for !strings.HasPrefix(source[end:], quote) {
		if source[end] == '\\' {
			end++
		}
		end++
	}
	return source[:end+len(quote)]
}

// beginsBody reports whether the next statement after some code is the first one of a module or of a block.
func beginsBody(code []byte) bool {
	before := bytes.TrimRight(code, " \n")
	return len(before) == 0 || bytes.HasPrefix(code[len(before)-1:], []byte(":\n"))
}
