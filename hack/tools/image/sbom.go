// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"debug/buildinfo"
	"fmt"
	"os"
	"runtime/debug"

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
// CycloneDX. It holds no time and no serial number: equal binaries have equal
// SBOMs.
func writeSBOM(path string, p program, version string) error {
	library := func(name, version string) cdx.Component {
		purl := "pkg:golang/" + name + "@" + version
		return cdx.Component{BOMRef: purl, Type: cdx.ComponentTypeLibrary, Name: name, Version: version, PackageURL: purl}
	}
	components := []cdx.Component{library("std", p.info.GoVersion)}
	for _, module := range p.info.Deps {
		if module.Replace != nil {
			module = module.Replace
		}
		components = append(components, library(module.Path, module.Version))
	}

	bom := cdx.NewBOM()
	bom.Metadata = &cdx.Metadata{Component: &cdx.Component{
		Type: cdx.ComponentTypeApplication, Name: p.info.Path, Version: version,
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
