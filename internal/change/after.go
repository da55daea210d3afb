// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"maps"
	"slices"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// Outcome is what the steps of a pass have seen.
type Outcome struct {
	// Written says that the schema is migrated, that the setup Jobs have ended, and that all Deployments are applied.
	Written bool
	// Works says that all services are available with their current configuration.
	Works bool
	// Fault says that the pods of a service fail.
	Fault bool
	// Detaching are the deleted CinderBackends that are not gone yet, apart from those that wait for their volumes.
	Detaching []string
	// Updated says for each applied Deployment whether all its pods are new and available.
	Updated map[string]bool
	// Templates are those of the record, after this Version of the operator has compared them with its own.
	Templates map[string]Template
	Version   string
}

// ReplacesPods reports whether a Deployment still replaces its pods.
func (o Outcome) ReplacesPods() bool {
	return slices.Contains(slices.Collect(maps.Values(o.Updated)), false)
}

// detaches reports whether the change has deleted a backend whose detach will still stop or restart a service.
func (o Outcome) detaches(c *Change) bool {
	return slices.ContainsFunc(o.Detaching, func(name string) bool { return slices.Contains(c.Changed, v1alpha1.KindCinderBackend+"/"+name) })
}

// After returns the record at the end of the pass. An update of the operator that begins here is applied by the next
// pass, so the record has its go-ahead before any pod restarts.
func (p Plan) After(in *Input, o Outcome) Record {
	next := p.Record.clone()
	next.Templates = maps.Clone(o.Templates)
	if o.Written && o.Works {
		next.Installing = false
	}
	if running := next.Running(); running != nil {
		running.Fault = o.Fault
	}
	for _, c := range []*Change{next.Running(), next.Update} {
		if !c.InProgress() || !o.Written || o.detaches(c) {
			continue
		}
		c.Written = true
		asAvailableAsBefore := o.Works || !c.WasAvailable
		if !o.ReplacesPods() && asAvailableAsBefore {
			c.State, c.WasAvailable, c.Fault = v1alpha1.ChangeApplied, false, false
		}
	}
	if !p.Incomplete {
		in.decideUpdate(&next, o)
	}
	return next
}

// decideUpdate decides on the templates that the steps have kept.
func (in *Input) decideUpdate(next *Record, o Outcome) {
	maps.DeleteFunc(next.Templates, func(name string, _ Template) bool {
		_, applied := o.Updated[name]
		return in.Services[name] == "" && !applied
	})
	var names []string
	for name, t := range next.Templates {
		if t.Kept != "" {
			names = append(names, in.Services[name])
		}
	}
	last, shown := next.Update, in.Cinder.Status.OperatorUpdate
	if len(names) == 0 && last.Waits() {
		next.Update = nil
	}
	hasBegun := last.InProgress() && last.Revision == o.Version
	if len(names) == 0 || hasBegun {
		return
	}
	c := in.nextChange(last, shown, o.Version)
	c.Restarts = slices.Sorted(slices.Values(names))
	c.Values = []v1alpha1.ChangedValue{{Field: "operator", From: valueDigest(""), To: valueDigest(o.Version)}}
	c.Rollout = in.unlessForgotten(in.rolloutOf(next, last, shown), c.ID)
	in.advance(c, situation{upgradeHold: in.UpdateHold, urgent: next.Installing || in.urgentUpdate(c, last), wave: in.goAheadFor(c, in.UpdateGoAhead)})
	if c.InProgress() {
		in.begin(c, last)
	}
	next.Update = c
}
