// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importconf

import (
	"fmt"
	"io"
	"regexp"
	"strings"

	"c5c3.io/cinder-operator/internal/importer"
)

// printEntries prints one line for the options with the same class and note. The decisions come last, near the prompt.
func printEntries(w io.Writer, entries []importer.Entry) {
	lines := map[importer.Class][]string{}
	var names strings.Builder
	for i, e := range entries {
		switch {
		case e.Name == "":
		case names.Len() > 0 && entries[i-1].Section == e.Section:
			names.WriteString(", " + e.Name)
		default:
			names.WriteString("; [" + e.Section + "] " + e.Name)
		}
		if next := i + 1; next < len(entries) && entries[next].Class == e.Class && entries[next].Note == e.Note {
			continue
		}
		line := strings.TrimPrefix(names.String(), "; ")
		switch {
		case line == "":
			line = e.Note
		case e.Note != "":
			line += " - " + e.Note // a colon after "password" would look like a credential to the filter
		}
		lines[e.Class] = append(lines[e.Class], line)
		names.Reset()
	}
	printList(w, "Became fields", lines[importer.Field])
	printList(w, "Passed on", lines[importer.Passed])
	printList(w, "Went into Secrets", lines[importer.InSecret])
	printList(w, "Dropped", lines[importer.Dropped])
	printList(w, "Need a decision", lines[importer.Decision])
}

// control matches the characters with which a name in the files could steer the terminal.
var control = regexp.MustCompile(`[^\P{Cc}\n]`)

func printList(w io.Writer, title string, lines []string) {
	if len(lines) > 0 {
		fmt.Fprintf(w, "%s:\n  * %s\n\n", title, control.ReplaceAllString(strings.Join(lines, "\n  * "), "?"))
	}
}
