// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

const (
	releasesFile   = "hack/releases.txt"
	baselines      = "hack/releases"
	exceptionsFile = "hack/releases/exceptions.txt"
)

func main() {
	if err := run(context.Background(), os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	switch {
	case len(args) == 0:
		now, err := readTree(ctx, ".")
		if err != nil {
			return err
		}
		return check(".", now)
	case len(args) == 3 && args[0] == "record":
		released, err := readTree(ctx, args[2])
		if err != nil {
			return err
		}
		return released.record(filepath.Join(baselines, args[1]))
	}
	return errors.New("usage: compat [record NAME SOURCE]")
}

// check compares a tree with the baseline of the newest release of the repository in root.
func check(root string, now *tree) error {
	releases, err := readLines(filepath.Join(root, releasesFile))
	if err != nil {
		return err
	}
	if len(releases) == 0 {
		return fmt.Errorf("%s has no release", releasesFile)
	}
	name := strings.Fields(releases[len(releases)-1])[0]
	released, err := readBaseline(filepath.Join(root, baselines, name))
	if err != nil {
		return fmt.Errorf("release %s has no usable baseline: %w\nTo record it, run: hack/verify/compatibility.sh record %s", name, err, name)
	}
	var breaks []string
	for _, b := range slices.Concat(compareNames(released.names, now.names), compareSchemas(released.schemas, now.schemas)) {
		breaks = append(breaks, name+": "+b)
	}
	exceptions, err := readLines(filepath.Join(root, exceptionsFile))
	if err != nil {
		return err
	}
	return applyExceptions(breaks, exceptions)
}

// applyExceptions returns an error for breaks without an exception, and for exceptions without a
// break or without a reason.
func applyExceptions(breaks, exceptions []string) error {
	var errs []error
	for _, line := range exceptions {
		switch end := strings.LastIndex(line, " # "); {
		case end < 0:
			errs = append(errs, fmt.Errorf("%s: this line has no reason; append \" # \" and the reason:\n  %s", exceptionsFile, line))
		case !slices.Contains(breaks, line[:end]):
			errs = append(errs, fmt.Errorf("%s: this line matches no change; delete it:\n  %s", exceptionsFile, line))
		default:
			breaks = slices.DeleteFunc(breaks, func(b string) bool { return b == line[:end] })
		}
	}
	if len(breaks) > 0 {
		errs = append(errs, fmt.Errorf("these changes can break users of a release:\n  %s\n"+
			"Restore what the release offered, and mark it as deprecated if it has a successor.\n"+
			"If a change breaks nothing, copy its line to %s and append \" # \" and the reason",
			strings.Join(breaks, "\n  "), exceptionsFile))
	}
	return errors.Join(errs...)
}

func readFile(path string) ([]byte, error) {
	return os.ReadFile(filepath.Clean(path))
}

// readLines returns the lines of a file without empty lines and comments.
func readLines(path string) ([]string, error) {
	content, err := readFile(path)
	var lines []string
	for line := range strings.Lines(string(content)) {
		if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
			lines = append(lines, line)
		}
	}
	return lines, err
}

// runGo runs the go command in a folder and returns its output.
func runGo(ctx context.Context, folder string, args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir, cmd.Stderr = folder, &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s in %s: %w\n%s", args[0], folder, err, &stderr)
	}
	return string(out), nil
}
