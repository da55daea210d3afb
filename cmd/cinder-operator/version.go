// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"

	"github.com/prometheus/client_golang/prometheus"

	build "c5c3.io/cinder-operator/cmd/internal/version"
)

// version is set by the build (-ldflags "-X main.version=v1.2.3"). Without it, versionString
// returns the commit of the build.
var version string

func versionString() string { return build.Line("cinder-operator", version) }

// programDigest identifies this build. The version does not: users build different commits under one tag.
func programDigest() (string, error) {
	path, err := os.Executable()
	var file *os.File
	if err == nil {
		file, err = os.Open(path)
	}
	sum := sha256.New()
	if err == nil {
		defer file.Close()
		_, err = io.Copy(sum, file)
	}
	if err != nil {
		return "", fmt.Errorf("read the program, to tell an update of the operator from a restart: %w", err)
	}
	return hex.EncodeToString(sum.Sum(nil))[:16], nil
}

// newBuildInfo returns the metric with the operator's version. Every replica exports it from its
// start, so a missing metric means that no operator runs.
func newBuildInfo() prometheus.Collector {
	g := prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "cinder_operator_build_info",
		Help: "The version of each running operator process; always 1.",
	}, []string{"version"})
	g.WithLabelValues(build.Of(version)).Set(1)
	return g
}
