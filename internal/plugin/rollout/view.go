// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

// phase is Pending until the operator has written one.
func (s *subject) phase() string { return cmp.Or(string(s.Status.Phase), v1alpha1.ReasonPending) }

func (s *subject) message() string {
	if s.Status.Phase == "" {
		return "the operator has not read it. It reads only the namespace of the registrations, by default " + clusters.DefaultClustersNamespace
	}
	return oneLine(inspect.ReadyCondition(s, s.Status.Conditions).Message)
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// next returns the command that a person should run, or an empty string.
func (s *subject) next() string {
	failed := slices.IndexFunc(s.Status.Cinders, func(c v1alpha1.RolloutCinderStatus) bool { return c.State == v1alpha1.RolloutCinderFailed })
	stopped := inspect.RolloutStopped(s.CinderRollout)
	switch {
	case s.stale():
		return "kubectl cinder health"
	case s.Status.Phase == v1alpha1.RolloutSuspended:
		return s.commandFor("resume", cmp.Or(s.heldBy, s.Name))
	case s.Status.Phase == v1alpha1.RolloutWaitingForApproval:
		return s.command("approve")
	case stopped && s.Status.StopID == "":
		return fmt.Sprintf("kubectl edit cinderrollout -n %s %s", s.Namespace, s.Name)
	case failed >= 0:
		return statusCommand(s.Status.Cinders[failed])
	case stopped && s.Status.StopCause == v1alpha1.StopTooManyFailures && s.Status.Updating > 0:
		return s.command("status") // a repair is under way
	case stopped:
		return s.command("resume")
	case s.Status.ApprovalID != "":
		return s.command("approve")
	}
	return ""
}

func statusCommand(c v1alpha1.RolloutCinderStatus) string {
	return fmt.Sprintf("kubectl cinder status %s -n %s", c.Name, c.Namespace)
}

func (s *subject) style() output.Style {
	switch {
	case inspect.RolloutStopped(s.CinderRollout):
		return output.Bad
	case s.needsPerson(), s.Status.Failed > 0:
		return output.Warn
	case s.Status.Phase == v1alpha1.RolloutIdle:
		return output.Good
	}
	return output.Plain
}

func (s *subject) needsPerson() bool {
	return s.Status.Phase == v1alpha1.RolloutWaitingForApproval || s.Status.Phase == v1alpha1.RolloutSuspended
}

func (s *subject) headline() string {
	return fmt.Sprintf("CinderRollout %s is %s%s: %s", s.Name, s.phase(), inspect.Until(s.Status.Until), s.message())
}

// show prints the phase, the next command, the last run, the waves, and the Cinders that need a look.
func (s *subject) show(w io.Writer, paint output.Painter) {
	fmt.Fprintln(w, paint.Paint(s.style(), s.headline()))
	if s.stale() && s.Status.Phase != "" {
		fmt.Fprintln(w, "The operator has not read the latest change of its spec or annotations yet.")
	}
	next, resume := s.next(), s.command("resume")
	if next != "" {
		fmt.Fprintf(w, "Next: %s\n", paint.Paint(output.Bold, s.env.Command(next, "")))
	}
	stopped := s.Status.Phase == v1alpha1.RolloutStopped && s.Status.StopID != ""
	if stopped && next != resume && !s.stale() {
		fmt.Fprintf(w, "To go on: %s\n", s.env.Command(resume, ""))
	}
	s.showOldestUpdate(w)
	s.showLastRun(w)
	for _, table := range []*output.Table{
		s.waveTable(),
		s.cinderTable(v1alpha1.RolloutCinderFailed, v1alpha1.RolloutCinderUpdating, v1alpha1.RolloutCinderSkipped, v1alpha1.RolloutCinderSoaking, v1alpha1.RolloutCinderWaiting),
	} {
		if len(table.Rows) > 0 {
			fmt.Fprintln(w)
			table.Print(w, paint)
		}
	}
}

// showOldestUpdate leads to the Cinder that has been updating longest. The rollout does not know why an update is slow.
func (s *subject) showOldestUpdate(w io.Writer) {
	updating := slices.DeleteFunc(slices.Clone(s.Status.Cinders), func(c v1alpha1.RolloutCinderStatus) bool { return c.State != v1alpha1.RolloutCinderUpdating })
	if len(updating) == 0 {
		return
	}
	oldest := slices.MinFunc(updating, func(a, b v1alpha1.RolloutCinderStatus) int { return a.Since.Compare(b.Since.Time) })
	fmt.Fprintf(w, "To see what the update waits for: %s\n", s.env.Command(statusCommand(oldest), ""))
}

func (s *subject) showLastRun(w io.Writer) {
	run := s.Status.LastRun
	if run == nil || run.EndTime == nil {
		return
	}
	fmt.Fprintf(w, "Last run: %s, ended %s ago; %d updated, %d failed, %d skipped\n", run.Result, s.env.Age(*run.EndTime), run.Updated, run.Failed, run.Skipped)
	if run.FirstFailure != "" {
		fmt.Fprintf(w, "Its first failure: %s\n", oneLine(run.FirstFailure))
	}
}

var countHeader = []string{"WAITING", "UPDATING", "UPDATED", "FAILED", "SKIPPED"}

func countCells(c v1alpha1.RolloutCounts) []any {
	failed := output.Cell{Text: fmt.Sprint(c.Failed)}
	if c.Failed > 0 {
		failed.Style = output.Bad
	}
	return []any{c.Waiting, c.Updating, c.Updated, failed, c.Skipped}
}

func (s *subject) waveTable() *output.Table {
	t := &output.Table{Header: slices.Concat([]string{"WAVE", "CINDERS"}, countHeader, []string{"PROGRESS"})}
	for _, wave := range s.Status.Waves {
		progress := bar(wave.RolloutCounts)
		if wave.Name == s.Status.Wave {
			progress += " " + s.phase()
		}
		t.Add(slices.Concat([]any{wave.Name, wave.Cinders}, countCells(wave.RolloutCounts), []any{progress})...)
	}
	return t
}

// bar shows which part of the changes is applied. Skipped Cinders do not count, because no wave waits for them.
func bar(c v1alpha1.RolloutCounts) string {
	const width = 10
	all := int(c.Waiting) + int(c.Updating) + int(c.Updated) + int(c.Failed)
	if all <= 0 {
		return "-"
	}
	done := min(max(width*int(c.Updated)/all, 0), width)
	return "[" + strings.Repeat("#", done) + strings.Repeat(".", width-done) + "]"
}

var stateStyles = map[v1alpha1.RolloutCinderState]output.Style{v1alpha1.RolloutCinderFailed: output.Bad, v1alpha1.RolloutCinderSkipped: output.Warn}

// cinderTable lists the Cinders with these states, in this order. Of the waiting ones it lists only those
// of the current wave.
func (s *subject) cinderTable(states ...v1alpha1.RolloutCinderState) *output.Table {
	t := &output.Table{Header: []string{"NAMESPACE", "NAME", "WAVE", "STATE", "FOR", "REASON"}}
	for _, state := range states {
		for _, c := range s.Status.Cinders {
			shown := state != v1alpha1.RolloutCinderWaiting || c.Wave == s.Status.Wave
			if c.State == state && shown {
				t.Add(c.Namespace, c.Name, c.Wave, output.Cell{Text: string(state), Style: stateStyles[state]}, s.env.Age(c.Since), cmp.Or(oneLine(c.Reason), "-"))
			}
		}
	}
	return t
}

// summary is the output of -o json for one rollout. Scripts read it: add fields, but never rename or remove one.
type summary struct {
	Namespace string       `json:"namespace"`
	Name      string       `json:"name"`
	Phase     string       `json:"phase"`
	Message   string       `json:"message"`
	Wave      string       `json:"wave,omitempty"`
	Until     *metav1.Time `json:"until,omitempty"`
	Next      string       `json:"next,omitempty"`
	v1alpha1.RolloutCounts
	ApprovalID string                         `json:"approvalID,omitempty"`
	Waves      []v1alpha1.RolloutWaveStatus   `json:"waves,omitempty"`
	Cinders    []v1alpha1.RolloutCinderStatus `json:"cinders,omitempty"`
	Run        *v1alpha1.RolloutRun           `json:"run,omitempty"`
	LastRun    *v1alpha1.RolloutRun           `json:"lastRun,omitempty"`
}

func (s *subject) summary() summary {
	status := &s.Status
	return summary{
		Namespace: s.Namespace, Name: s.Name, Phase: s.phase(), Message: s.message(), Wave: status.Wave, Until: status.Until, Next: s.next(),
		RolloutCounts: status.RolloutCounts, ApprovalID: status.ApprovalID, Waves: status.Waves, Cinders: status.Cinders,
		Run: status.Run, LastRun: status.LastRun,
	}
}
