// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/advice"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/report"
)

// typeFacts is all that is known of the volume types. Its methods are pure.
type typeFacts struct {
	// names and results have an entry for each item of the Job. results is nil until the Job has ended.
	names   []v1alpha1.OpenStackName
	results []result
	// digests and unserved come from a report that is newer than the Job.
	digests  map[string]string
	unserved []string
}

func (r *Reconciler) typeFactsOf(p *pass.Pass, names []v1alpha1.OpenStackName, of run) typeFacts {
	facts := typeFacts{names: names, results: of.results}
	last := r.lastReport(p.Cinder)
	if last == nil {
		return facts
	}
	counts := func(part report.Part) bool {
		return part.Fresh(p.Now()) && part.ReadAt.After(jobs.EndTime(p, of.job).Add(jobs.EndTimePrecision))
	}
	if counts(last.TypeDigests.Part) {
		facts.digests = last.TypeDigests.Items
	}
	if counts(last.UnservedTypes.Part) {
		facts.unserved = last.UnservedTypes.Items
	}
	return facts
}

// outdated reports whether the type of an item may differ from what the Job has left.
func (f typeFacts) outdated(item int) bool {
	digest := f.digests[string(f.names[item])]
	return digest != "" && f.results[item].Refusal == "" && digest != f.results[item].Value
}

func (f typeFacts) anyOutdated() bool {
	for i := range f.results {
		if f.outdated(i) {
			return true
		}
	}
	return false
}

// statusOf also reports whether the spec of the type cannot be applied.
func (f typeFacts) statusOf(spec v1alpha1.VolumeTypeSpec) (_ v1alpha1.VolumeTypeStatus, refused bool) {
	status := func(state v1alpha1.VolumeTypeState, message string) v1alpha1.VolumeTypeStatus {
		return v1alpha1.VolumeTypeStatus{Name: string(spec.Name), State: state, Message: message}
	}
	i := slices.Index(f.names, spec.Name)
	switch {
	case i < 0:
		return status(v1alpha1.VolumeTypeNoBackend, fmt.Sprintf("CinderBackend %q is not attached to this Cinder; create it, or correct the field backend", spec.Backend)), true
	case f.results == nil:
		return status(v1alpha1.VolumeTypePending, ""), false
	case f.results[i].Refusal != "":
		return status(v1alpha1.VolumeTypeRefused, f.results[i].Refusal), true
	case f.outdated(i) && f.results[i].Value != "":
		return status(v1alpha1.VolumeTypePending, "somebody has changed the type in Cinder, and the operator changes it back"), false
	case slices.Contains(f.unserved, string(spec.Name)):
		return status(v1alpha1.VolumeTypeNoBackend, "the scheduler finds no backend for the type; check its extraSpecs, and that its backend is up"), false
	}
	return status(v1alpha1.VolumeTypeReady, f.results[i].Warning), false
}

func (r *Reconciler) runVolumeTypes(ctx context.Context, p *pass.Pass, t task, names []v1alpha1.OpenStackName) error {
	last, err := r.lastRun(ctx, p, t)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(last.results, func(item result) bool { return item.Warning != "" }) {
		t.interval = checkInterval // the reporter does not see when the volumes of a warning are gone
	}
	now, err := r.ensure(ctx, p, t, last, r.typeFactsOf(p, names, last).anyOutdated())
	switch {
	case err != nil:
		return err
	case len(p.Cinder.Spec.VolumeTypes) == 0:
		p.Cinder.Status.VolumeTypes = nil
		meta.RemoveStatusCondition(p.Conditions(), t.condition)
	case now.repeats() && last.results != nil:
		showTypes(ctx, p, t, last, r.typeFactsOf(p, names, last)) // these results show the drift
	case !keepsCondition(p, t, now):
		showTypes(ctx, p, t, now, r.typeFactsOf(p, names, now))
	}
	return nil
}

func showTypes(ctx context.Context, p *pass.Pass, t task, of run, facts typeFacts) {
	var statuses []v1alpha1.VolumeTypeStatus
	var refusals, drifts, mistakes []string
	for _, spec := range p.Cinder.Spec.VolumeTypes {
		status, refused := facts.statusOf(spec)
		if refused && spec.Name == p.Cinder.Spec.DefaultVolumeType && p.Facts.SetupOptions[render.OptionDefaultVolumeType] != status.Name {
			status.Message += "; until then it is not the default type"
		}
		if notes := strings.Join(advice.ExtraSpecs(spec.ExtraSpecs), "; "); notes != "" {
			status.Message = strings.TrimPrefix(status.Message+"; "+notes, "; ")
			mistakes = append(mistakes, "volume type "+status.Name+": "+notes)
		}
		statuses = append(statuses, status)
		switch line := "volume type " + status.Name + ": " + status.Message; {
		case refused:
			refusals = append(refusals, line)
		case status.State == v1alpha1.VolumeTypePending:
			drifts = append(drifts, line)
		}
	}
	p.Cinder.Status.VolumeTypes = statuses
	switch {
	case len(t.items) > 0 && of.results == nil:
		showJob(ctx, p, t, of)
	case len(refusals) > 0:
		p.SetFalse(t.condition, v1alpha1.ReasonSetupRefused, "%s", firstOf(refusals))
	case len(drifts) > 0:
		p.SetUnknown(t.condition, v1alpha1.ReasonSetupInProgress, firstOf(drifts))
	case len(mistakes) > 0:
		p.SetTrue(t.condition, v1alpha1.ReasonSetupComplete, t.done+"; but "+firstOf(mistakes))
	default:
		p.SetTrue(t.condition, v1alpha1.ReasonSetupComplete, t.done)
	}
}

func firstOf(lines []string) string {
	if len(lines) == 1 {
		return lines[0]
	}
	return fmt.Sprintf("%s; status.volumeTypes has %d more such types", lines[0], len(lines)-1)
}
