// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

const (
	isTrue    = metav1.ConditionTrue
	isFalse   = metav1.ConditionFalse
	isUnknown = metav1.ConditionUnknown

	settle = defaultSettleTime
	day    = 24 * time.Hour
)

// fleet is the input of decide, with a clock. Each Cinder has a cluster of its name, and the first letter
// of that name is the label wave of the cluster.
type fleet struct {
	*testing.T
	input
	ids   int
	specs map[string]specs
	due   time.Time
}

func selecting(letter string) v1alpha1.RolloutWave {
	return v1alpha1.RolloutWave{Name: letter, ClusterSelector: &metav1.LabelSelector{MatchLabels: map[string]string{"wave": letter}}}
}

// newFleet returns healthy Cinders with the image "old", and the rollout production with the waves a and b.
func newFleet(t *testing.T, names string) *fleet {
	f := &fleet{T: t, specs: map[string]specs{}}
	f.started = time.Unix(1_800_000_000, 0)
	f.now, f.clusters = f.started.Add(time.Hour), map[string]labels.Set{}
	f.rollout = f.addRollout("production", v1alpha1.CinderRolloutSpec{Namespaces: []string{"openstack"}, Waves: []v1alpha1.RolloutWave{selecting("a"), selecting("b")}})
	for name := range strings.FieldsSeq(names) {
		c := &v1alpha1.Cinder{Namespace: "openstack", Name: name, UID: types.UID(name), Generation: 1, CreationTimestamp: metav1.NewTime(f.started)}
		c.Spec.Image.Tag, c.Spec.TargetClusterRef, c.Status.InstalledRelease = "old", &v1alpha1.TargetClusterRefSpec{Name: name}, "2026.1"
		c.Spec.Image.Repository = "registry.example.org/cinder"
		setHealth(c, isTrue, isTrue, f.started)
		f.cinders, f.clusters[name] = append(f.cinders, c), labels.Set{"wave": name[:1]}
	}
	return f
}

func (f *fleet) addRollout(name string, spec v1alpha1.CinderRolloutSpec) *v1alpha1.CinderRollout {
	r := &v1alpha1.CinderRollout{Spec: spec}
	r.Name, r.UID, r.CreationTimestamp, r.Annotations = name, types.UID(name), metav1.NewTime(f.started), map[string]string{}
	f.rollouts = append(f.rollouts, r)
	slices.SortFunc(f.rollouts, func(a, b *v1alpha1.CinderRollout) int { return strings.Compare(a.Name, b.Name) })
	return r
}

// updateOperator turns to the rollout operator-update, and gives each Cinder a waiting update.
func (f *fleet) updateOperator() {
	f.rollout = f.addRollout(v1alpha1.OperatorUpdateRollout, operatorUpdateSpec())
	for _, c := range f.cinders {
		f.edit(c.Name, "operator=new")
	}
}

func setHealth(c *v1alpha1.Cinder, ready, servicesUp metav1.ConditionStatus, now time.Time) {
	c.Status.ObservedGeneration, c.Status.Reason = c.Generation, ""
	for typ, status := range map[string]metav1.ConditionStatus{v1alpha1.ConditionReady: ready, v1alpha1.ConditionServicesUp: servicesUp} {
		meta.SetStatusCondition(&c.Status.Conditions, metav1.Condition{
			Type: typ, Status: status, Reason: "Test", ObservedGeneration: c.Generation, LastTransitionTime: metav1.NewTime(now),
		})
	}
}

func (f *fleet) cinder(name string) *v1alpha1.Cinder {
	return f.cinders[slices.IndexFunc(f.cinders, func(c *v1alpha1.Cinder) bool { return c.Name == name })]
}

func (f *fleet) changeOf(c *v1alpha1.Cinder) **v1alpha1.ChangeStatus {
	if f.operatorUpdate() {
		return &c.Status.OperatorUpdate
	}
	return &c.Status.Change
}

// change gives the Cinders a waiting change: to the image, or of another field if the image is empty.
func (f *fleet) change(names, image string) {
	if image == "" {
		f.edit(names, "other="+fmt.Sprint(f.ids))
	} else {
		f.edit(names, "image="+image)
	}
}

// edit sets fields of the specs, such as "debug=on image=new". It writes the status as the Cinder controller does.
func (f *fleet) edit(names, fields string) {
	for name := range strings.FieldsSeq(names) {
		c, s := f.cinder(name), f.specsOf(name)
		for field := range strings.FieldsSeq(fields) {
			key, value, _ := strings.Cut(field, "=")
			s.wanted[key] = value
		}
		f.ids++
		change := &v1alpha1.ChangeStatus{ID: fmt.Sprint(f.ids), State: v1alpha1.ChangeWaitingForWave, Since: metav1.NewTime(f.now)}
		for _, key := range slices.Sorted(maps.Keys(s.wanted)) {
			if s.wanted[key] != s.applied[key] {
				change.Changed = append(change.Changed, "spec."+key)
				change.Values = append(change.Values, v1alpha1.ChangedValue{Field: "spec." + key, From: s.applied[key], To: s.wanted[key]})
			}
		}
		if change.Values == nil {
			change = nil
		}
		if strings.Contains(fields, "image=") {
			c.Spec.Image.Tag = s.wanted["image"]
		}
		*f.changeOf(c) = change
	}
}

// specs are the fields of a Cinder.
type specs struct{ wanted, applied map[string]string }

func (f *fleet) specsOf(name string) specs {
	if _, ok := f.specs[name]; !ok {
		f.specs[name] = specs{map[string]string{"image": "old"}, map[string]string{"image": "old"}}
	}
	return f.specs[name]
}

func (f *fleet) set(names string, s v1alpha1.ChangeState) {
	for name := range strings.FieldsSeq(names) {
		(*f.changeOf(f.cinder(name))).State = s
		if s == v1alpha1.ChangeInProgress || s == v1alpha1.ChangeApplied {
			maps.Copy(f.specsOf(name).applied, f.specsOf(name).wanted)
			f.cinder(name).Status.PreviousChange = nil
		}
	}
}

func (f *fleet) health(name string, ready, servicesUp metav1.ConditionStatus) {
	setHealth(f.cinder(name), ready, servicesUp, f.now)
}

func (f *fleet) begin(names string) {
	for name := range strings.FieldsSeq(names) {
		f.set(name, v1alpha1.ChangeInProgress)
		f.health(name, isFalse, isFalse)
	}
	f.decide()
}

func (f *fleet) finish(names string) {
	for name := range strings.FieldsSeq(names) {
		f.set(name, v1alpha1.ChangeApplied)
		f.health(name, isTrue, isTrue)
	}
	f.decide()
}

func (f *fleet) disconnect(name string) {
	f.health(name, isFalse, isUnknown)
	f.cinder(name).Status.Reason = v1alpha1.ReasonTargetClusterUnavailable
}

func (f *fleet) annotate(key, value string) { f.rollout.Annotations[key] = value }
func (f *fleet) approve()                   { f.annotate(v1alpha1.AnnotationApprove, f.rollout.Status.ApprovalID) }
func (f *fleet) resume()                    { f.annotate(v1alpha1.AnnotationResume, f.rollout.Status.StopID) }

// overrule checks that nothing begins without an approval, and gives it.
func (f *fleet) overrule() {
	f.Helper()
	f.want(v1alpha1.RolloutWaitingForApproval, "")
	f.approve()
}

// decide repeats the decision as the events of its writes do, and fails if that does not end.
func (f *fleet) decide() {
	f.Helper()
	for range 3 {
		var status v1alpha1.CinderRolloutStatus
		if status, f.due = decide(&f.input); equality.Semantic.DeepEqual(status, f.rollout.Status) {
			return
		}
		f.rollout.Status = status
	}
	f.Fatalf("the status changes in every pass: %+v", f.rollout.Status)
}

// wait lets time pass. It decides only when the last decision asked for it, so a missing timer fails a test.
func (f *fleet) wait(d time.Duration) {
	f.Helper()
	end := f.now.Add(d)
	for f.decide(); !f.due.IsZero() && !f.due.After(end); f.decide() {
		f.now = f.due
	}
	before := f.rollout.Status
	f.now = end
	if f.decide(); !equality.Semantic.DeepEqual(before, f.rollout.Status) {
		f.Fatalf("the status has changed without a timer: %+v", f.rollout.Status)
	}
}

// verdict asks the Gate about the change of a Cinder.
func (f *fleet) verdict(name string) Verdict {
	byName := map[string]*stored{}
	for _, r := range f.rollouts {
		byName[r.Name] = newStored(r)
	}
	c := f.cinder(name)
	if f.operatorUpdate() {
		return newSnapshot(byName).operatorUpdate(c, c.Status.OperatorUpdate.ID)
	}
	return newSnapshot(byName).change(c, c.Status.Change.ID)
}

// setCondition sets a condition for the current generation.
func (f *fleet) setCondition(name, typ string, status metav1.ConditionStatus, reason string) {
	c := f.cinder(name)
	meta.SetStatusCondition(&c.Status.Conditions, metav1.Condition{
		Type: typ, Status: status, Reason: reason, ObservedGeneration: c.Generation, LastTransitionTime: metav1.NewTime(f.now),
	})
}

// want checks the phase, and for which waiting changes the Gate shows a go-ahead.
func (f *fleet) want(phase v1alpha1.RolloutPhase, names string) {
	f.Helper()
	f.decide()
	var released []string
	for _, c := range f.cinders {
		if change := *f.changeOf(c); change.Waits() && f.verdict(c.Name).Released {
			released = append(released, c.Name)
		}
	}
	if s := f.rollout.Status; s.Phase != phase || strings.Join(released, " ") != names {
		f.Fatalf("%s with %q released, want %s with %q\n%s\n%+v", s.Phase, released, phase, names, s.Conditions[0].Message, s.Cinders)
	}
}

func (f *fleet) wantCounts(want v1alpha1.RolloutCounts) {
	f.Helper()
	if got := f.rollout.Status.RolloutCounts; got != want {
		f.Fatalf("the counts are %+v, want %+v", got, want)
	}
}

func (f *fleet) wantMessage(part string) {
	f.Helper()
	if got := f.rollout.Status.Conditions[0].Message; !strings.Contains(got, part) {
		f.Fatalf("the message is %q, want %q in it", got, part)
	}
}

// failCanary gives the image "bad" to the Cinders, and lets a1 fail with it.
func (f *fleet) failCanary(names string) {
	f.Helper()
	f.change(names, "bad")
	f.wait(settle)
	f.begin("a1")
	f.wait(defaultProgressDeadline)
	f.want(v1alpha1.RolloutStopped, "")
}
