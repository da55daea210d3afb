// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Command image packs the operator's container image without a container
// engine. hack/image.sh runs it.
//
//	image certificates
//	    prints the CA certificates of the image
//	image pack -root DIR -licences FILE -output DIR -reference NAME:TAG [-revision COMMIT] [-created SECONDS]
//	    writes the files below -root as an OCI archive, and its SBOM beside it
//	image sbom PROGRAM VERSION LICENCES FILE
//	    writes the SBOM of a program of this repository
//
// The licences are a file with the output of "licences -ids".
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "image:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	switch {
	case len(args) == 1 && args[0] == "certificates":
		return writeCertificates(os.Stdout)
	case len(args) > 1 && args[0] == "pack":
		return pack(args[1:])
	case len(args) == 5 && args[0] == "sbom":
		program, err := readProgram(args[1])
		if err != nil {
			return err
		}
		return writeSBOM(args[4], program, args[2], args[3])
	}
	return errors.New("usage: image certificates | image pack FLAGS | image sbom PROGRAM VERSION LICENCES FILE")
}

func pack(args []string) error {
	fs := flag.NewFlagSet("pack", flag.ExitOnError)
	root := fs.String("root", "", "folder with the files of the image")
	licences := fs.String("licences", "", "file with the licences of the modules")
	output := fs.String("output", "", "folder for the archive and its SBOM")
	reference := fs.String("reference", "", "name and tag of the image")
	revision := fs.String("revision", "", "commit that the binary was built from")
	created := fs.Int64("created", 0, "creation time in seconds since 1970")
	_ = fs.Parse(args)

	tag, err := name.NewTag(*reference, name.StrictValidation)
	if err != nil {
		return fmt.Errorf("-reference: %w", err)
	}
	program, err := readProgram(filepath.Join(*root, binaryName))
	if err != nil {
		return err
	}
	img, err := build(*root, program, tag.TagStr(), *revision, time.Unix(*created, 0).UTC())
	if err != nil {
		return err
	}
	archive := filepath.Join(*output, binaryName+"-"+program.arch+".tar")
	if err := writeArchive(archive, img, tag); err != nil {
		return err
	}
	sbom := filepath.Join(*output, binaryName+"-"+program.arch+".cdx.json")
	if err := writeSBOM(sbom, program, tag.TagStr(), *licences); err != nil {
		return err
	}
	return report(os.Stdout, archive, sbom, img, tag)
}
