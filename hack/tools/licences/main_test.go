// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const (
	isc = "Permission to use, copy, modify, and/or distribute this software for any purpose with or without fee is hereby granted, " +
		"provided that the above copyright notice and this permission notice appear in all copies.\n\n" +
		"THE SOFTWARE IS PROVIDED \"AS IS\" AND THE AUTHOR DISCLAIMS ALL WARRANTIES WITH REGARD TO THIS SOFTWARE INCLUDING ALL IMPLIED " +
		"WARRANTIES OF MERCHANTABILITY AND FITNESS. IN NO EVENT SHALL THE AUTHOR BE LIABLE FOR ANY SPECIAL, DIRECT, INDIRECT, OR " +
		"CONSEQUENTIAL DAMAGES OR ANY DAMAGES WHATSOEVER RESULTING FROM LOSS OF USE, DATA OR PROFITS, WHETHER IN AN ACTION OF CONTRACT, " +
		"NEGLIGENCE OR OTHER TORTIOUS ACTION, ARISING OUT OF OR IN CONNECTION WITH THE USE OR PERFORMANCE OF THIS SOFTWARE.\n"
	gpl = "This program is free software: you can redistribute it and/or modify it under the terms of the GNU General Public License as " +
		"published by the Free Software Foundation, either version 3 of the License, or (at your option) any later version.\n\n" +
		"This program is distributed in the hope that it will be useful, but WITHOUT ANY WARRANTY; without even the implied warranty of " +
		"MERCHANTABILITY or FITNESS FOR A PARTICULAR PURPOSE. See the GNU General Public License for more details.\n\n" +
		"You should have received a copy of the GNU General Public License along with this program. If not, see <https://www.gnu.org/licenses/>.\n"
)

func TestWrite_RefusesWhatMayNotBeShipped(t *testing.T) {
	for name, c := range map[string]struct{ file, text, fault string }{
		"a permissive licence": {"LICENSE", isc, ""},
		"a copyleft licence":   {"LICENSE", gpl, "the licence GPL"},
		"an unknown licence":   {"LICENSE", "All rights reserved. Ask us before you copy this.\n", "an unknown licence"},
		"no licence":           {"README", isc, "has no licence"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			if err := os.WriteFile(filepath.Join(dir, c.file), []byte(c.text), 0o600); err != nil {
				t.Fatal(err)
			}
			p := linked{ImportPath: "example.org/m", Dir: dir}
			p.Module = &struct {
				Path, Version, Dir string
				Main               bool
			}{Path: "example.org/m", Version: "v1.0.0", Dir: dir}
			var out bytes.Buffer
			err := write(&out, []linked{p})
			if c.fault == "" {
				if err != nil || !strings.Contains(out.String(), "example.org/m v1.0.0") || !strings.Contains(out.String(), "Permission to use") {
					t.Errorf("the answer is %v, with the text %q", err, out.String())
				}
				return
			}
			if err == nil || !strings.Contains(err.Error(), "example.org/m v1.0.0") || !strings.Contains(err.Error(), c.fault) {
				t.Errorf("the answer is %v, want the module and %q", err, c.fault)
			}
		})
	}
}

func TestWriteIDs_NamesEachLicenceOnceAndNoNotice(t *testing.T) {
	var packages []linked
	for module, files := range map[string]map[string]string{
		"example.org/m": {"COPYING": isc, "LICENSE": gpl, "LICENSE.old": isc},
		goProject:       {"LICENSE": isc, "NOTICE": gpl},
	} {
		p := linked{ImportPath: module, Dir: t.TempDir()}
		p.Module = &struct {
			Path, Version, Dir string
			Main               bool
		}{Path: module, Dir: p.Dir}
		for name, text := range files {
			if err := os.WriteFile(filepath.Join(p.Dir, name), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		packages = append(packages, p)
	}
	var out bytes.Buffer
	const want = `{"example.org/m":["GPL-3.0-or-later","ISC"],"golang.org/x/sys":["ISC"],"std":["ISC"]}` + "\n"
	if err := writeIDs(&out, packages); err != nil || out.String() != want {
		t.Errorf("got %s (%v), want %s", out.String(), err, want)
	}
}
