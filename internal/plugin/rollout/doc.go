// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package rollout implements "kubectl cinder rollout". Its commands show a CinderRollout, and control it by
// annotations. They never change a spec, which Flux or Argo CD may own.
package rollout
