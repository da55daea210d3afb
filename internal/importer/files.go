// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
	"gopkg.in/ini.v1"
)

const (
	// maxFileSize is in bytes. Cinder's sample with all its comments has 200 KiB.
	maxFileSize = 1 << 20
	// maxLines leaves out comments and empty lines.
	maxLines    = 5000
	maxBackends = 250
)

func readFile(name string) (string, error) {
	f, err := os.Open(name) //nolint:gosec // the user names the files
	if err != nil {
		return "", err
	}
	defer f.Close()
	content, err := io.ReadAll(io.LimitReader(f, maxFileSize+1))
	if len(content) > maxFileSize {
		return "", fmt.Errorf("%s is larger than %d MiB, so it is no file of Cinder's configuration", name, maxFileSize>>20)
	}
	return string(content), err
}

var (
	lineEnd = regexp.MustCompile(`[ \t]*(\r\n?|\n|$)`)
	control = regexp.MustCompile(`[\x00-\x08]`)
	setting = regexp.MustCompile(`(?m)^[ \t]*[^#;\s]`)
	// The library gives quotes a meaning that they lack in oslo.config, so it gets other characters.
	mask, unmask = strings.NewReplacer("`", "\x01", `"`, "\x02"), strings.NewReplacer("\x01", "`", "\x02", `"`)
)

// decode returns the text of a file with plain line ends.
func decode(content string) string {
	text, _, _ := transform.String(unicode.BOMOverride(unicode.UTF8.NewDecoder()), content) // it replaces invalid bytes
	return lineEnd.ReplaceAllString(text, "\n")
}

// parse reads an INI file. Its error has the number of a line but not its text, which may be a credential.
func parse(name string, options ini.LoadOptions) (*ini.File, error) {
	content, err := readFile(name)
	if err != nil {
		return nil, err
	}
	text := decode(content)
	if control.MatchString(text) {
		return nil, fmt.Errorf("%s is not text; save it as UTF-8", name)
	}
	if len(setting.FindAllStringIndex(text, maxLines+1)) > maxLines {
		return nil, fmt.Errorf("%s has more than %d lines with options, so it is no file of Cinder's configuration", name, maxLines)
	}
	if options.AllowPythonMultilineValues {
		text = mask.Replace(text)
	}
	file, err := ini.LoadSources(options, []byte(text))
	if err == nil {
		return file, nil
	}
	at := name
	if bad, ok := errors.AsType[ini.ErrDelimiterNotFound](err); ok {
		at += fmt.Sprint(":", 1+slices.IndexFunc(strings.Split(text, "\n"), func(line string) bool { return strings.TrimSpace(line) == strings.TrimSpace(bad.Line) }))
	}
	return nil, fmt.Errorf("%s: a line is neither a [section], an option nor a comment; use the file that the service reads, not its template", at)
}

// otherPrograms are files that the deployment tools put beside those of Cinder.
var otherPrograms = regexp.MustCompile(`wsgi|httpd|ssl|ceph|logging|rootwrap|audit_map`)

// configFiles returns the files of a path in the order in which a service reads them, and their folder.
func configFiles(name string) (files []string, dir string, err error) {
	info, err := os.Stat(name)
	if err != nil {
		return nil, "", err
	}
	if dir = name; !info.IsDir() {
		if dir = filepath.Dir(name); filepath.Base(name) != "cinder.conf" {
			return []string{name}, dir, nil
		}
	}
	// OpenStack-Helm names the second and third file on the command line of its services.
	for _, file := range []string{"cinder.conf", "backends.conf", "conf/backends.conf", "internal_tenant.conf"} {
		if isFile(filepath.Join(dir, file)) {
			files = append(files, filepath.Join(dir, file))
		}
	}
	parts, err := confFilesIn(filepath.Join(dir, "cinder.conf.d"))
	if files = append(files, parts...); len(files) == 0 && err == nil {
		// The folder is itself a --config-dir, as with Red Hat's operator.
		files, err = confFilesIn(dir)
		files = slices.DeleteFunc(files, func(file string) bool {
			return otherPrograms.MatchString(filepath.Base(file)) && !hasCinderSection(file)
		})
	}
	if len(files) == 0 && err == nil {
		err = fmt.Errorf("%s has no cinder.conf; name the folder of each service", name)
	}
	return files, dir, err
}

var cinderSection = regexp.MustCompile(`(?m)^(volume_driver|backup_\w+|enabled_backends|backend_host|rbd_(pool|user|secret_uuid|ceph_conf))\s*=`)

func hasCinderSection(file string) bool {
	content, _ := readFile(file)
	return cinderSection.MatchString(content)
}

func confFilesIn(dir string) (files []string, err error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	for _, entry := range entries {
		if name := entry.Name(); strings.HasSuffix(name, ".conf") && !strings.HasPrefix(name, ".") {
			files = append(files, filepath.Join(dir, name))
		}
	}
	return files, err
}

func isFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular()
}

// find returns the user's copy of a file that a service has at oldPath, or an empty string. It never reads oldPath
// itself: on this machine, that may be the file of another site.
func (c *converter) find(s *service, oldPath string) string {
	whole := strings.TrimPrefix(path.Clean("/"+oldPath), "/")
	for end, more := whole, true; more; _, end, more = strings.Cut(end, "/") {
		in := func(dirs ...string) (files []string) {
			for _, dir := range dirs {
				// One copy cannot stand for two files with the same name.
				if file := filepath.Join(dir, end); isFile(file) && cmp.Or(c.copies[file], whole) == whole {
					files = append(files, file)
				}
			}
			return files
		}
		own := in(s.dir, filepath.Join(s.dir, "ceph"))
		files := append(in(c.CephDirs...), own...)
		if len(files) == 0 {
			files = in(filepath.Join(s.dir, "..", "ceph"))
		}
		if len(files) == 0 {
			continue
		}
		// A shared copy stands for all services, unless one of them shows that they differ.
		if len(own) == 0 {
			for _, other := range c.services {
				files = append(files, in(other.dir, filepath.Join(other.dir, "ceph"))...)
			}
		}
		c.err = cmp.Or(c.err, expectEqual(s, files))
		c.copies[files[0]] = whole
		return files[0]
	}
	return ""
}

// expectEqual returns an error if it matters which of the files a service gets.
func expectEqual(s *service, files []string) error {
	first, err := readFile(files[0])
	for _, file := range files[1:] {
		other, otherErr := readFile(file)
		if err = cmp.Or(err, otherErr); err == nil && decode(other) != decode(first) {
			return fmt.Errorf("%s and %s differ, and either could be the file of %s; give each service its own copy in its folder ceph, and leave out --ceph-dir", files[0], file, s.name)
		}
	}
	return err
}

// content returns the content of find's file. If it is unreadable, the import fails.
func (c *converter) content(s *service, oldPath string) (content string, found bool) {
	file := c.find(s, oldPath)
	if file == "" {
		return "", false
	}
	content, err := readFile(file)
	c.err = errors.Join(c.err, err)
	return content, true
}
