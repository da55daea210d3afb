// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package checks

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// maxAge is how long a passed data check counts. The services write on meanwhile.
const maxAge = 5 * time.Minute

// finding is the output of a Job that has not found all data. It is zero if the pod was gone before the first read.
type finding struct {
	missing, unchecked int
	example            string
	// writers counts the services or the attachments that write to the former place, but not to the new one.
	writers int
}

func parseFinding(output string) (f finding) {
	_, _ = fmt.Sscanf(output, workload.DataCheckFormat, &f.missing, &f.unchecked, &f.example, &f.writers)
	if !objectID.MatchString(f.example) {
		f.example = "none"
	}
	return f
}

func findingOf(ctx context.Context, p *pass.Pass, t *task) finding {
	if t.Phase != jobs.Found {
		return finding{}
	}
	output, _ := keptOutput(ctx, p, t.Job, func(output string) (string, error) {
		if f := parseFinding(output); f.missing+f.unchecked+f.writers > 0 {
			return fmt.Sprintf(workload.DataCheckFormat, f.missing, f.unchecked, f.example, f.writers), nil
		}
		return "", nil
	})
	return parseFinding(output)
}

// isOutdated reports whether the result of a data check must not count at the Cinder's turn. age is the time since the end of
// the Job, and early says that it has begun before the turn. A Job that may have found data missing runs again only for a
// person, because it could pass in the middle of a copy.
func isOutdated(phase jobs.Phase, f finding, age time.Duration, early bool) bool {
	switch phase {
	case jobs.Succeeded:
		return age > maxAge
	case jobs.Failed:
		return early
	case jobs.Found:
		return early && f.missing == 0 && f.unchecked > 0
	}
	return false
}

// verdict returns nil if the Job of a move has passed, and its result counts.
func (r *Run) verdict(ctx context.Context, m move, t *task) []change.Check {
	p := r.p
	held := m.held()
	check := change.Check{Object: t.object, ID: m.id, Condition: m.condition, Reason: v1alpha1.ReasonDataCheckInProgress, Outdated: t.outdated}
	switch {
	case t.Phase == jobs.Succeeded && !t.outdated:
		return nil
	case t.Phase == jobs.Succeeded, t.outdated && t.begun:
		check.Message = held + " yet: the last result is too old, so the check runs again"
	case t.Phase == jobs.Running:
		check.Message, check.Runs = r.progress(ctx, t, "looks for the "+m.objects+" there")
		check.Message = held + " yet: " + check.Message
	case t.Phase == jobs.Refused:
		check.Reason, check.Failed, check.Message = v1alpha1.ReasonDataCheckFailed, true, held+": "+r.refusal(t)
	default:
		check.Reason, check.Failed = v1alpha1.ReasonDataCheckFailed, true
		check.Message = fmt.Sprintf(
			"%s: %s (checked at %s). Revert the change, or %s. To check again, delete %s on the target cluster. To go on, even if Cinder loses these and newer %s, run on the hub: %s",
			held, m.failure(ctx, p, t), jobstatus.EndTime(t.Job).UTC().Format(time.RFC3339), m.repair, jobs.Handle(t.Job), m.objects, m.acceptCommand(p.Cinder))
	}
	return []change.Check{check}
}

// reportsArrive reports whether the reporter reads the database of the services. Upgradeable is known for exactly as long.
func reportsArrive(cr *v1alpha1.Cinder) bool {
	c := meta.FindStatusCondition(cr.Status.Conditions, v1alpha1.ConditionUpgradeable)
	return c != nil && c.Status != metav1.ConditionUnknown
}

// notLost holds a move whose former database only the Job cannot reach. The check has not failed, because the last report
// of a lost database counts for some minutes.
func (m move) notLost(cr *v1alpha1.Cinder, t *task) change.Check {
	return change.Check{
		Object: t.object, ID: m.id, Condition: m.condition, Reason: v1alpha1.ReasonDataCheckInProgress, Outdated: t.outdated,
		Message: fmt.Sprintf("%s does not change from %s to %s yet: the check cannot reach the former database, but the reporter still reads it. "+
			"If it is lost, the check goes on in some minutes. Otherwise let %s reach it; it runs again every few minutes. "+
			"To go on, even if Cinder loses %s, run on the hub: %s", m.subject, m.from, m.to, jobs.Handle(t.Job), m.objects, m.acceptCommand(cr)),
	}
}

func (m move) failure(ctx context.Context, p *pass.Pass, t *task) string {
	switch found := findingOf(ctx, p, t); {
	case t.Phase == jobs.Failed:
		return "the check has failed (" + jobs.Failure(ctx, p, t.Job).Message + ")"
	case found.missing > 0 && objectID.MatchString(found.example):
		return fmt.Sprintf(cmp.Or(m.lacks, "Cinder would not find %d of its %s there")+", such as %s", found.missing, m.objects, found.example)
	case found.writers > 0:
		return m.writers + ", and the new one does not get these writes"
	case found.unchecked > 0:
		return fmt.Sprintf("the operator cannot check whether the %s are there", m.objects)
	}
	return fmt.Sprintf("the check has not found all %s there", m.objects)
}
