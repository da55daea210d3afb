// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package output

import (
	"bytes"
	"io"
	"regexp"
	"strings"
)

// Markdown is the format for a comment on a pull request.
const Markdown Format = "markdown"

// Document is a text in Markdown. It filters each foreign text before it quotes it: a filter after that could remove a closing backtick.
type Document struct {
	stream *Stream
	text   bytes.Buffer
}

// NewDocument returns an empty document that Flush writes to w.
func NewDocument(w io.Writer) *Document { return &Document{stream: streamOf(w)} }

// Markup adds the plugin's own markup. It must be a constant.
func (d *Document) Markup(markup string) *Document {
	d.text.WriteString(markup)
	return d
}

// word splits off the punctuation around a word. plainWord matches one that can be neither markup, a link nor a mention.
var (
	word      = regexp.MustCompile(`^(\(?)(.*?)(\)?[,.;:]?)$`)
	plainWord = regexp.MustCompile(`^(\p{L}+('s)?|\d+[a-z]?|\d{4}\.\d|\d\d:\d\d|\d{4}-\d\d-\d\d)$`)
)

// Text adds a foreign text in one line, also in a cell of a table. All but plain words become code.
func (d *Document) Text(text string) *Document {
	var code []string
	var parts []string
	end := func(punctuation string) {
		parts[len(parts)-1] += span(strings.Join(code, " ")) + punctuation
		code = nil
	}
	for w := range strings.FieldsSeq(d.stream.filter.Clean(text)) {
		m := word.FindStringSubmatch(w)
		if strings.Contains(m[2], "(") || m[2] == "" {
			m = []string{w, "", w, ""}
		}
		plain := plainWord.MatchString(m[2])
		startsAnew := plain || m[1] != ""
		if startsAnew && code != nil {
			end("")
		}
		switch {
		case plain:
			parts = append(parts, w)
			continue
		case code == nil:
			parts = append(parts, m[1])
		}
		if code = append(code, m[2]); m[3] != "" {
			end(m[3])
		}
	}
	if code != nil {
		end("")
	}
	return d.Markup(strings.Join(parts, " "))
}

// lookAlikes replaces two characters that no escape keeps inside of code. GitHub ignores a fence of more than 80
// backticks, and tables and paragraphs need different escapes for a vertical bar.
var lookAlikes = strings.NewReplacer("`", "\u02cb", "|", "\u2223")

func span(text string) string { return "`" + lookAlikes.Replace(text) + "`" }

// Block adds foreign lines as a block of code in a language.
func (d *Document) Block(language string, lines []string) *Document {
	d.Markup("```" + language + "\n")
	for _, line := range lines {
		d.Markup(strings.ReplaceAll(d.stream.filter.Clean(line), "```", lookAlikes.Replace("```")) + "\n")
	}
	return d.Markup("```\n")
}

// Truncate takes back all but the first n bytes. n must be an earlier result of Len.
func (d *Document) Truncate(n int) { d.text.Truncate(n) }

// Len returns the number of bytes so far.
func (d *Document) Len() int { return d.text.Len() }

// Flush writes the document.
func (d *Document) Flush() error {
	_, err := io.WriteString(d.stream.to, d.text.String())
	return err
}
