// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package redact

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf16"
)

// Shortest is the minimum length of a form. Shorter forms would match parts of ordinary words.
const Shortest = 4

// Forms returns the secret as plain text, escaped for URLs, XML, JSON and Python, and in base64. It omits
// forms that are shorter than Shortest.
func Forms(secret string) []string {
	out := []string{secret, url.QueryEscape(secret), url.PathEscape(secret), strictEscape(secret)}
	for _, escaped := range out[1:] {
		out = append(out, escape.ReplaceAllStringFunc(escaped, strings.ToLower))
	}
	quoted := []string{secret, html.EscapeString(secret), escapeXML.Replace(secret), escapePythonHTML.Replace(secret)}
	depth := maxNesting
	if len(secret) > maxNested {
		depth = 1
	}
	for range depth {
		slices.Sort(quoted)
		quoted = slices.Compact(quoted)
		for _, text := range slices.Clone(quoted) {
			quoted = append(quoted, quotings(text)...)
		}
	}
	slices.Sort(quoted)
	out = append(out, slices.Compact(quoted)...)
	// Many messages are joined to one line before they are written.
	out = append(out, strings.Join(strings.Fields(secret), " "))
	for _, encoding := range []*base64.Encoding{base64.StdEncoding, base64.URLEncoding} {
		for offset := range 3 {
			out = append(out, inBase64(encoding, secret, offset))
		}
	}
	return slices.DeleteFunc(out, func(s string) bool { return len(s) < Shortest })
}

const (
	// maxNesting covers the JSON of a request, inside the repr of Python, inside a log in JSON.
	maxNesting = 3
	// maxNested is the length above which a secret is a document. Its nested forms would need megabytes.
	maxNested = 256
)

var (
	escapeXML        = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;")
	escapePythonHTML = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", `"`, "&quot;", "'", "&#x27;")
	inDoubleQuotes   = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\r", `\r`, "\t", `\t`)
	inSingleQuotes   = strings.NewReplacer(`\`, `\\`, `'`, `\'`, "\n", `\n`, "\r", `\r`, "\t", `\t`)
	notASCII         = regexp.MustCompile(`[^\x00-\x7f]`)
)

// quotings returns a text as it stands between the quotes of a string in JSON, and of a string or bytes in Python.
func quotings(text string) []string {
	double, single := inDoubleQuotes.Replace(text), inSingleQuotes.Replace(text)
	fromGo, _ := json.Marshal(text) //nolint:errchkjson // every string has a JSON form
	return []string{
		double, single, string(fromGo[1 : len(fromGo)-1]),
		notASCII.ReplaceAllStringFunc(double, func(c string) string { return each(`\u%04x`, utf16.Encode([]rune(c))) }),
		notASCII.ReplaceAllStringFunc(single, func(c string) string { return each(`\x%02x`, []byte(c)) }),
	}
}

func each[T byte | uint16](format string, units []T) string {
	var out []byte
	for _, unit := range units {
		out = fmt.Appendf(out, format, unit)
	}
	return string(out)
}

// escape matches a percent-encoded byte with upper-case digits. Some libraries write the digits in
// lower case, so Forms returns both.
var escape = regexp.MustCompile(`%[0-9A-F]{2}`)

// strictEscape percent-encodes every byte except letters and digits, as some libraries do.
func strictEscape(s string) string {
	const digits = "0123456789ABCDEF"
	var out strings.Builder
	for _, b := range []byte(s) {
		alphanumeric := unicode.IsLetter(rune(b)) || unicode.IsDigit(rune(b))
		if b <= unicode.MaxASCII && alphanumeric {
			out.WriteByte(b)
		} else {
			out.Write([]byte{'%', digits[b>>4], digits[b&15]})
		}
	}
	return out.String()
}

// inBase64 returns the part of the base64 text that depends only on the secret. It finds a secret
// inside a longer text that was encoded as a whole. offset is the position of the secret in that
// text, modulo 3.
func inBase64(encoding *base64.Encoding, secret string, offset int) string {
	encoded := encoding.WithPadding(base64.NoPadding).EncodeToString([]byte(strings.Repeat("x", offset) + secret))
	first := (offset*8 + 5) / 6
	last := (offset + len(secret)) * 8 / 6
	if last-first < 6 {
		return "" // such a short text would match by chance
	}
	return encoded[first:last]
}
