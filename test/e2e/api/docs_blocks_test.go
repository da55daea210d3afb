// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The tests run the command blocks of README.md and of the pages in docs on the lab.
//
// A command block starts with ```console, and each of its commands starts with "$ ". The lines
// after a command are its output; "..." stands for any text. The commands of a page run in one
// shell, in the folder of a clone, with kubectl, helm, kubectl cinder and lab on the PATH. Each
// page finds the same clusters: the hub with a running operator, the registered targets edge-1 and
// edge-2, and on edge-1 the ready Cinder openstack/cinder with the backend nfs-a.
//
// HTML comments before a block, each on its own line, change this:
//
//	<!-- not run: REASON -->    the tests do not run the block
//	<!-- needs: COMMANDS -->    shell commands that run before the block
//
// The tests create the manifests in ```yaml blocks with a dry run, if they have a kind of the
// operator. A block that starts with "spec:" is a part of a manifest. One of the samples must be
// accepted with these fields in place of its own.

// languages are the permitted languages of a block. The tests run only console blocks.
var languages = []string{"console", "yaml", "ini", "promql", "text", "mermaid"}

// block is one fenced block of a page.
type block struct {
	page string
	line int
	// section is the last heading of the second level before the block.
	section string
	// language is the word after the opening fence.
	language string
	lines    []string
	// notRun is the reason why the tests do not run the block.
	notRun string
	// before contains the shell commands that run before the block.
	before string
}

// String returns the page and the line of the block.
func (b block) String() string { return fmt.Sprintf("%s:%d", b.page, b.line) }

// command is one command of a console block.
type command struct {
	// at is the page and the line of the command.
	at   string
	text string
	// prints are lines that the output must contain. "..." stands for any text.
	prints []string
}

var (
	fence   = regexp.MustCompile("^( *)```(.*)$")
	comment = regexp.MustCompile(`^ *<!-- (not run|needs): (.+) -->$`)
)

// pages returns the paths of README.md and of the pages in docs. It omits the pages that are
// generated from the help texts of the plugin.
func pages(t *testing.T, root string) []string {
	t.Helper()
	out := []string{"README.md"}
	err := filepath.WalkDir(filepath.Join(root, "docs"), func(path string, entry fs.DirEntry, err error) error {
		if entry != nil && entry.Name() == "kubectl-cinder" {
			return filepath.SkipDir
		}
		if err == nil && filepath.Ext(path) == ".md" {
			relative, _ := filepath.Rel(root, path)
			out = append(out, relative)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// blocks returns the fenced blocks of a page.
func blocks(t *testing.T, root, page string) []block {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, page))
	if err != nil {
		t.Fatal(err)
	}
	var out []block
	var open *block
	var indent, section string
	next := block{page: page}
	for i, line := range strings.Split(string(text), "\n") {
		match := fence.FindStringSubmatch(line)
		switch {
		case open != nil && match != nil:
			out = append(out, *open)
			open, next = nil, block{page: page}
		case open != nil:
			open.lines = append(open.lines, strings.TrimPrefix(line, indent))
		case match != nil:
			next.line, next.section, next.language, indent = i+1, section, match[2], match[1]
			open = &next
		case comment.MatchString(line):
			if parts := comment.FindStringSubmatch(line); parts[1] == "not run" {
				next.notRun = parts[2]
			} else {
				next.before += parts[2] + "\n"
			}
		case strings.TrimSpace(line) != "":
			if next.notRun != "" || next.before != "" {
				t.Errorf("%s:%d: no block follows the comment before this line", page, i+1)
			}
			if heading, ok := strings.CutPrefix(line, "## "); ok {
				section = heading
			}
			next = block{page: page}
		}
	}
	if open != nil {
		t.Errorf("%s: the block has no closing fence", open)
	}
	return out
}

// commands returns the commands of a console block.
func (b block) commands(t *testing.T) []command {
	t.Helper()
	var out []command
	complete := true
	for i, line := range b.lines {
		text, begins := strings.CutPrefix(line, "$ ")
		switch {
		case !complete:
			last := &out[len(out)-1]
			last.text += "\n" + line
			complete = isComplete(last.text)
		case begins:
			out = append(out, command{at: fmt.Sprintf("%s:%d", b.page, b.line+i+1), text: text})
			complete = isComplete(text)
		case len(out) == 0:
			t.Errorf("%s: a console block must start with a command: $ ...", b)
			return nil
		default:
			out[len(out)-1].prints = append(out[len(out)-1].prints, line)
		}
	}
	if !complete {
		t.Errorf("%s: the last command is incomplete", b)
	}
	return out
}

// isComplete reports whether the text is a complete shell command.
func isComplete(text string) bool {
	if strings.HasSuffix(text, `\`) {
		return false
	}
	cmd := exec.Command("bash", "-n", "-c", text+"\n")
	out, err := cmd.CombinedOutput()
	return err == nil && !strings.Contains(string(out), "here-document")
}

func TestDocs_EveryCodeBlockHasALanguage(t *testing.T) {
	root := lab.Root()
	run := 0
	for _, page := range pages(t, root) {
		for _, b := range blocks(t, root, page) {
			if !slices.Contains(languages, b.language) {
				t.Errorf("%s: the block has the language %q; write one of %v after the fence", b, b.language, languages)
			}
			if b.language != "console" && (b.notRun != "" || b.before != "") {
				t.Errorf("%s: only a console block may have a comment", b)
			}
			if b.language == "console" && b.notRun == "" {
				run++
			}
		}
	}
	if run < 20 {
		t.Errorf("the tests run only %d blocks", run)
	}
}
