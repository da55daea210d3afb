// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package tilt runs the Tiltfile with the real Tilt, in a copy of the working tree.
//
// The setting "clusters: lab" runs as it does for a user. For "clusters: kind", the scripts in
// testdata/bin stand in for kind and docker, so no image is built and no container runs.
// Only TestRealKind, which `make e2e-kind` runs, uses real kind and a real container engine.
//
// The tests use the Tilt on the PATH if it is new enough. Otherwise hack/conda-tool.sh installs it.
// Without micromamba they say that they are left out.
package tilt
