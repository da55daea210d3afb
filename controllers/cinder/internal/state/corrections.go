// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/report"
)

// components has the component of each type of service.
var components = map[v1alpha1.ServiceType]v1alpha1.Component{
	v1alpha1.ServiceScheduler: v1alpha1.ComponentScheduler,
	v1alpha1.ServiceVolume:    v1alpha1.ComponentVolume,
	v1alpha1.ServiceBackup:    v1alpha1.ComponentBackup,
}

// testedMajors are the major versions of Cinder with which the corrections are tested.
var testedMajors = []string{"26", "28", "29"}

// corrections returns status.corrections. While a fetch is pending, each ready service keeps what it has in
// was, because a restart of the operator must not change the status.
func (v view) corrections(was []v1alpha1.CorrectionsStatus, pending bool) []v1alpha1.CorrectionsStatus {
	var entries []v1alpha1.CorrectionsStatus
	add := func(name string, component v1alpha1.Component, binary, host string) {
		var states v1alpha1.CorrectionsStatus
		switch {
		case pending:
			if i := slices.IndexFunc(was, func(e v1alpha1.CorrectionsStatus) bool { return slices.Contains(e.Services, name) }); i >= 0 {
				states = withoutServices(was[i])
			}
		case v.report.Corrections.Fresh(v.now):
			states = knownCorrections(component, v.report.Corrections.Of(binary, host))
		}
		if reflect.ValueOf(states).IsZero() {
			return
		}
		i := slices.IndexFunc(entries, func(e v1alpha1.CorrectionsStatus) bool { return reflect.DeepEqual(withoutServices(e), states) })
		if i < 0 {
			i, entries = len(entries), append(entries, states)
		}
		entries[i].Services = append(entries[i].Services, name)
	}
	if v.apiReady {
		add(string(v1alpha1.ComponentAPI), v1alpha1.ComponentAPI, report.BinaryAPI, v.cinder)
	}
	for _, s := range v.services {
		name := string(components[s.typ])
		if s.zone != "" {
			name = s.firstReplica(v.cinder).Component()
		} else if s.backend != "" {
			name += "-" + s.backend
		}
		if s.ready {
			add(name, components[s.typ], types[s.typ].binary, cmp.Or(v.bestRow(s).Host, s.host))
		}
	}
	return entries
}

func withoutServices(entry v1alpha1.CorrectionsStatus) v1alpha1.CorrectionsStatus {
	entry.Services = nil
	return entry
}

// knownCorrections returns the states of the corrections that a component runs. It takes no name from the
// report, so a reporter can neither fill the status nor add series.
func knownCorrections(component v1alpha1.Component, reported report.CorrectionStates) (states v1alpha1.CorrectionsStatus) {
	if major, _, _ := strings.Cut(reported.Version, "."); !slices.Contains(testedMajors, major) {
		states.UntestedVersion = reported.Version
	}
	for _, c := range v1alpha1.Corrections() {
		switch {
		case !c.RunsIn(component):
		case slices.Contains(reported.Missing, c.Name):
			states.Missing = append(states.Missing, c.Name)
			if c.Guard {
				states.MissingGuards = append(states.MissingGuards, c.Name)
			}
		case slices.Contains(reported.Disabled, c.Name):
			states.Disabled = append(states.Disabled, c.Name)
		case slices.Contains(reported.Active, c.Name):
			states.Active = append(states.Active, c.Name)
		}
	}
	return states
}
