// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package rollout decides when the waiting change of a Cinder may begin, by the rules of CinderRollouts.
package rollout
