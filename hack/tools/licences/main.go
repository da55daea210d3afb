// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Command licences prints the licences of the modules that are linked into
// programs. It fails where one of them is not known to allow that a program
// under Apache-2.0 ships it.
//
//	licences [-os OS,...] [-ids] PACKAGE...
//
// Without -os it is the platform of the environment, as for go build.
// With -ids it prints the SPDX identifiers of each module as JSON, for the SBOM, and refuses none.
package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/google/licensecheck"
)

// allowed are the licences of which nothing more is asked than to ship their text.
var allowed = []string{"Apache-2.0", "BSD-2-Clause", "BSD-3-Clause", "ISC", "MIT"}

// recognised is how much of a text has to be that of licences, in percent. What
// is left are names, years and headings.
const recognised = 75

var (
	licenceFile = regexp.MustCompile(`(?i)^(un)?(licen[cs]e|copying)`)
	noticeFile  = regexp.MustCompile(`(?i)^notice`)
)

// goProject is a module of the Go project, which gives all that it makes the same
// licence. A packaged Go may lack the file of the standard library.
const goProject = "golang.org/x/sys"

// linked is a package of a program.
type linked struct {
	ImportPath, Dir string
	Module          *struct {
		Path, Version, Dir string
		Main               bool
	}
}

func main() {
	systems := flag.String("os", os.Getenv("GOOS"), "operating systems that the programs are for")
	ids := flag.Bool("ids", false, "print SPDX identifiers instead of texts")
	flag.Parse()
	output := write
	if *ids {
		output = writeIDs
	}
	if err := run(strings.Split(*systems, ","), flag.Args(), output); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(systems, patterns []string, output func(io.Writer, []linked) error) error {
	var all []linked
	for _, system := range systems {
		packages, err := list(system, patterns)
		if err != nil {
			return err
		}
		all = append(all, packages...)
	}
	return output(os.Stdout, all)
}

// list asks for everything that is linked into the programs.
func list(system string, patterns []string) ([]linked, error) {
	cmd := exec.Command("go", append([]string{"list", "-deps", "-json=ImportPath,Dir,Module"}, patterns...)...)
	cmd.Env = append(os.Environ(), "GOOS="+system, "CGO_ENABLED=0")
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}
	var packages []linked
	for decoder := json.NewDecoder(strings.NewReader(string(out))); ; {
		var p linked
		if err := decoder.Decode(&p); errors.Is(err, io.EOF) {
			return packages, nil
		} else if err != nil {
			return nil, fmt.Errorf("read the answer of go list: %w", err)
		}
		if p.Module != nil && !p.Module.Main {
			packages = append(packages, p)
		}
	}
}

// write prints each text once, behind the names of the modules that have it.
func write(w io.Writer, packages []linked) error {
	modules, faults, seen := map[string][]string{}, map[string]bool{}, map[string]bool{}
	for _, p := range packages {
		name := p.Module.Path + " " + p.Module.Version
		files, err := filesOf(p)
		if err != nil {
			return err
		}
		if len(files) == 0 {
			faults[name+" has no licence"] = true
		}
		for _, file := range files {
			if seen[file] {
				continue
			}
			seen[file] = true
			content, err := os.ReadFile(file)
			if err != nil {
				return fmt.Errorf("read a licence of %s: %w", name, err)
			}
			text := strings.TrimSpace(strings.ReplaceAll(string(content), "\r\n", "\n"))
			if fault := checkLicence(text); fault != "" && !noticeFile.MatchString(filepath.Base(file)) {
				faults[fmt.Sprintf("%s has %s (%s)", name, fault, file)] = true
			}
			modules[text] = append(modules[text], name)
			if p.Module.Path == goProject {
				modules[text] = append(modules[text], "Go")
			}
		}
	}
	if len(faults) > 0 {
		return errors.New(strings.Join(slices.Sorted(maps.Keys(faults)), "\n"))
	}
	for text, names := range modules {
		slices.Sort(names)
		modules[text] = slices.Compact(names)
	}
	line := strings.Repeat("-", 80)
	for _, text := range slices.SortedFunc(maps.Keys(modules), func(a, b string) int {
		return cmp.Or(cmp.Compare(modules[a][0], modules[b][0]), cmp.Compare(a, b))
	}) {
		if _, err := fmt.Fprintf(w, "%s\n%s\n%s\n\n%s\n\n", line, strings.Join(modules[text], "\n"), line, text); err != nil {
			return fmt.Errorf("write the licences: %w", err)
		}
	}
	return nil
}

// writeIDs prints the sorted SPDX identifiers by the path of the module. The standard library has the path "std".
func writeIDs(w io.Writer, packages []linked) error {
	ids, seen := map[string][]string{}, map[string]bool{}
	for _, p := range packages {
		files, err := filesOf(p)
		if err != nil {
			return err
		}
		for _, file := range files {
			if seen[file] || noticeFile.MatchString(filepath.Base(file)) {
				continue
			}
			seen[file] = true
			content, err := os.ReadFile(file)
			if err != nil {
				return fmt.Errorf("read a licence of %s: %w", p.Module.Path, err)
			}
			for _, match := range licensecheck.Scan(content).Match {
				ids[p.Module.Path] = append(ids[p.Module.Path], match.ID)
			}
		}
	}
	for module, found := range ids {
		slices.Sort(found)
		ids[module] = slices.Compact(found)
	}
	ids["std"] = ids[goProject]
	if err := json.NewEncoder(w).Encode(ids); err != nil {
		return fmt.Errorf("write the licences: %w", err)
	}
	return nil
}

// filesOf finds the licence of a package, in its folder or in the next one above,
// and the notices on the way.
func filesOf(p linked) ([]string, error) {
	var files []string
	for dir := p.Dir; ; dir = filepath.Dir(dir) {
		entries, err := os.ReadDir(dir)
		if err != nil {
			return nil, fmt.Errorf("look for the licence of %s: %w", p.ImportPath, err)
		}
		found := false
		for _, e := range entries {
			if e.IsDir() || filepath.Ext(e.Name()) == ".go" {
				continue
			}
			licence := licenceFile.MatchString(e.Name())
			found = found || licence
			if licence || noticeFile.MatchString(e.Name()) {
				files = append(files, filepath.Join(dir, e.Name()))
			}
		}
		if found || dir == p.Module.Dir {
			return files, nil
		}
	}
}

// checkLicence says what is wrong with a licence; empty for one that may be shipped.
func checkLicence(text string) string {
	found := licensecheck.Scan([]byte(text))
	for _, match := range found.Match {
		if !slices.Contains(allowed, match.ID) {
			return "the licence " + match.ID + ", which is not among " + strings.Join(allowed, ", ")
		}
	}
	if found.Percent < recognised {
		return "an unknown licence"
	}
	return ""
}
