// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import "c5c3.io/cinder-operator/controllers/cinder/internal/pass"

// serviceState is everything that decide needs to know about a volume service or a backup service.
type serviceState struct {
	backup bool
	// deleted says that the backend is being deleted. The next three fields count only then.
	deleted bool
	// detachWithVolumes says that the user asked by annotation to detach it in any case.
	detachWithVolumes bool
	// count is the Job that counts its volumes. removal is the Job that removes its service.
	count, removal jobState

	config configState
	// allowed is the verdict of the checks on a configuration that they hold.
	allowed pass.Action
	mounted mountedState
	// awaitsMove says that its Deployment wants no pod, and that its data may have been copied to another place.
	awaitsMove bool
}

type jobState int

const (
	noJob jobState = iota
	// jobUnfinished: the Job runs, or has failed without a result.
	jobUnfinished
	jobFoundVolumes
	jobSucceeded
)

// configState describes the current configuration of a backend.
type configState int

const (
	// configUnknown: the spec or the credentials could not be read, or the Secret could not be written.
	configUnknown configState = iota
	// configInvalid: the credentials are missing, or the spec cannot be rendered.
	configInvalid
	// configHeld: it is rendered, but has not passed its checks.
	configHeld
	configRendered
)

// mountedState describes the configuration that the Deployment of a backend mounts.
type mountedState int

const (
	// mountedNone: there is no Deployment, or it mounts no Secret of the backend.
	mountedNone mountedState = iota
	mountedUsable
	// mountedIncomplete: no pod can be rendered from it, because its Secret is gone, or the spec has another driver.
	mountedIncomplete
	// mountedRefused: the configuration breaks a rule that protects others.
	mountedRefused
)

// decide returns what happens to a service. It depends on Jobs and not on memory, so the result survives a restart
// of the operator. A backend may have volumes, so a problem of its current configuration never stops a volume service
// that has a usable one.
func decide(s serviceState) pass.Action {
	switch {
	case s.deleted && s.detachWithVolumes,
		s.deleted && s.removal != noJob && s.removal != jobFoundVolumes,
		s.deleted && s.removal == noJob && s.count == jobSucceeded:
		return pass.Detach
	case s.config == configRendered:
		return pass.Serve
	case s.mounted == mountedRefused,
		s.config == configInvalid && s.backup,
		s.config == configInvalid && s.mounted == mountedNone && !s.deleted:
		return pass.Stop
	case s.mounted == mountedNone:
		return pass.Wait
	case s.mounted == mountedIncomplete, s.config == configUnknown,
		s.awaitsMove, s.config == configHeld && s.allowed != pass.KeepConfig:
		return pass.Freeze
	}
	return pass.KeepConfig
}
