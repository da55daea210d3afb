// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/report"
)

// stranded returns the hosts that have volumes and no service. The backends of this Cinder do not count:
// their services come back, and ServicesUp reports them until then.
func (v view) stranded() []report.Host {
	return slices.DeleteFunc(slices.Clone(v.report.Work.Hosts), func(h report.Host) bool {
		return h.Volumes == 0 || v.owns(report.BinaryVolume, h.Host) || v.report.Services.Live(h.Host)
	})
}

// volumesHealthy returns the condition VolumesHealthy.
func (v view) volumesHealthy() metav1.Condition {
	const typ = v1alpha1.ConditionVolumesHealthy
	for _, part := range []report.Part{v.report.Work.Part, v.report.Services.Part} {
		if !part.Fresh(v.now) {
			return v.unknown(typ, part)
		}
	}
	var stranded, stuck, messages []string
	for _, h := range v.stranded() {
		stranded = append(stranded, count(h.Volumes, report.KindVolume)+" on "+h.Host)
	}
	for _, s := range v.report.Work.States {
		if s.Stuck > 0 {
			stuck = append(stuck, count(s.Stuck, s.Kind)+" in "+s.State)
		}
	}
	reason := v1alpha1.ReasonWorkStuck
	if len(stranded) > 0 {
		reason = v1alpha1.ReasonVolumesStranded
		messages = append(messages, fmt.Sprintf(
			"no service can delete or attach %s: attach the backend again, or give the volumes to another backend of the same storage, as the runbook CinderVolumesStranded says",
			list(stranded, ", ")))
	}
	if len(stuck) > 0 {
		messages = append(messages, fmt.Sprintf(
			"stuck work: %s; find it in the log of the scheduler, check its data, and reset its state, as the runbook CinderWorkStuck says", list(stuck, ", ")))
	}
	if len(messages) == 0 {
		return isTrue(typ, v1alpha1.ReasonNoStuckWork, "no work is stuck, and every volume has a service")
	}
	return isFalse(typ, reason, list(messages, "; "))
}
