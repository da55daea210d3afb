// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"debug/buildinfo"
	"encoding/json"
	"fmt"
	"os"
	"runtime/debug"
	"strings"

	cdx "github.com/CycloneDX/cyclonedx-go"
)

// binaryName is the operator's file in the root folder of the image.
const binaryName = "cinder-operator"

// program is what the Go toolchain recorded in a binary.
type program struct {
	info *debug.BuildInfo
	arch string
}

func readProgram(path string) (program, error) {
	info, err := buildinfo.ReadFile(path)
	if err != nil {
		return program{}, fmt.Errorf("read the program: %w", err)
	}
	p := program{info: info}
	for _, s := range info.Settings {
		if s.Key == "GOARCH" {
			p.arch = s.Value
		}
	}
	return p, nil
}

// writeSBOM lists the Go modules in the binary, and the standard library, as
// CycloneDX with their licences. It holds no time and no serial number: equal
// binaries have equal SBOMs.
func writeSBOM(path string, p program, version, licencesFile string) error {
	var ids map[string][]string
	content, err := os.ReadFile(licencesFile)
	if err == nil {
		err = json.Unmarshal(content, &ids)
	}
	if err != nil {
		return fmt.Errorf("read the licences: %w", err)
	}
	var components []cdx.Component
	for _, module := range append([]*debug.Module{{Path: "std", Version: p.info.GoVersion}}, p.info.Deps...) {
		found := ids[module.Path]
		if len(found) == 0 {
			return fmt.Errorf("write the SBOM: module %s has no known licence", module.Path)
		}
		if module.Replace != nil {
			module = module.Replace
		}
		purl := "pkg:golang/" + module.Path + "@" + module.Version
		components = append(components, cdx.Component{
			BOMRef: purl, Type: cdx.ComponentTypeLibrary, Name: module.Path, Version: module.Version, PackageURL: purl, Licenses: allOf(found...),
		})
	}

	bom := cdx.NewBOM()
	bom.Metadata = &cdx.Metadata{Component: &cdx.Component{
		Type: cdx.ComponentTypeApplication, Name: p.info.Path, Version: version, Licenses: allOf("Apache-2.0"),
	}}
	bom.Components = &components

	file, err := os.Create(path)
	if err != nil {
		return fmt.Errorf("write the SBOM: %w", err)
	}
	defer file.Close()
	if err := cdx.NewBOMEncoder(file, cdx.BOMFileFormatJSON).SetPretty(true).Encode(bom); err != nil {
		return fmt.Errorf("write the SBOM: %w", err)
	}
	return file.Close()
}

// allOf joins several licences with AND. Their texts do not show whether a user may choose one, so the SBOM
// states the stricter case.
func allOf(ids ...string) *cdx.Licenses {
	if len(ids) == 1 {
		return &cdx.Licenses{{License: &cdx.License{ID: ids[0]}}}
	}
	return &cdx.Licenses{{Expression: strings.Join(ids, " AND ")}}
}
