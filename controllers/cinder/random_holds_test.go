// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/soak"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// heldEdit is an edit that waits for a Job.
type heldEdit struct {
	job string
	// set makes the edit, or reverts it. isCheck says that the Job runs before the change begins.
	set     func(f *fixture, on bool)
	isCheck bool
}

func toTag(tag string) func(*fixture, bool) {
	return func(f *fixture, on bool) {
		f.update(func(cr *v1alpha1.Cinder) {
			if cr.Spec.Image.Tag = "2026.1"; on {
				cr.Spec.Image.Tag = tag
			}
			cr.Spec.OpenStackRelease = cr.Spec.Image.Release()
		})
	}
}

func (f *fixture) editBackend(change func(*v1alpha1.CinderBackendSpec)) {
	f.Helper()
	b := &v1alpha1.CinderBackend{Namespace: f.ns, Name: "nfs-a"}
	f.edit(b, func() { change(&b.Spec) })
}

func toOtherExport(f *fixture, on bool) {
	f.editBackend(func(s *v1alpha1.CinderBackendSpec) {
		if s.NFS.Path = "/nfs-a"; on {
			s.NFS.Path = "/other"
		}
	})
}

// refuseJob makes the cluster refuse a Job, until the result is called.
func (f *fixture) refuseJob(name string) func() {
	f.Helper()
	rule := admissionv1.RuleWithOperations{
		Operations: []admissionv1.OperationType{admissionv1.Create},
		APIGroups:  []string{"batch"}, APIVersions: []string{"*"}, Resources: []string{"jobs"},
	}
	return f.refuseOn(f.children, "no such Job", rule, fmt.Sprintf("!(object.metadata.name in ['probe', %q])", name), func(ctx context.Context) error {
		probe := guardedJob(f.ns, oldImage)
		probe.Name = "probe"
		return f.children.Create(ctx, probe, client.DryRunAll)
	})
}

// Each Job meets each fate. During each hold, the events of a day come in a random order.
func TestRandomDays_HoldsStopNoRepairAndLetNothingSlip(t *testing.T) {
	t.Parallel()
	for name, edit := range map[string]heldEdit{
		"an image check": {render.ImageCheckName(cinderName, oldImage+"-p1"), toTag("2026.1-p1"), true},
		"a data check":   {"cinder-data-check-volume-nfs-a", toOtherExport, true},
		"a migration":    {syncJob, toTag("2026.1-p1"), false},
		"an upgrade":     {"cinder-db-expand", toTag("2026.2"), false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := &holds{fixture: onHub(t), heldEdit: edit, random: rand.New(rand.NewPCG(soak.Seed(t), uint64(len(name))))}
			if edit.isCheck {
				withImages.Store(h.ns, true)
				withData.Store(h.ns, true)
			}
			h.install()
			fates := []string{"hangs", "fails", "vanishes", "is refused"}
			for _, i := range h.random.Perm(len(fates)) {
				t.Log("the Job", fates[i])
				if h.day(fates[i]); t.Failed() {
					return
				}
			}
		})
	}
}

// The new pod of one service never becomes ready. The others get the new image only in their turn.
func TestRandomDays_AStuckUpgradeStopsNoRepair(t *testing.T) {
	t.Parallel()
	h := &holds{fixture: onHub(t), random: rand.New(rand.NewPCG(soak.Seed(t), 0))}
	h.install()
	h.update(func(cr *v1alpha1.Cinder) {
		toRelease("2026.2")(cr)
		labelled("of-the-upgrade")(cr)
	})
	h.toPhase(v1alpha1.UpgradePhaseRollingUpdate)
	h.rotatePassword("cinder-scheduler", "cinder-volume-nfs-a", "cinder-backup", "cinder")
	if labels := fmt.Sprint(h.deployment(cinderName).Spec.Template.Labels); strings.Contains(labels, "of-the-upgrade") {
		t.Errorf("a new password has given the API the rest of the commit: %s", labels)
	}
	for _, stuck := range rollOrder[:len(rollOrder)-1] {
		t.Log(stuck.name, "is stuck")
		testenv.Until(h, "the turn of "+stuck.name, func() bool {
			for _, w := range rollOrder[:h.upgraded] {
				h.setRollout(w.name, 0)
			}
			return h.imageOf(stuck.name) == newImage
		})
		h.upgraded++
		events := h.repairs()
		events["a stop and a start"] = h.stopAndStart
		if h.inRandomOrder(events); t.Failed() {
			return
		}
	}
	h.rollUntil(func(cr *v1alpha1.Cinder) error {
		return contains(string(cr.Status.UpgradePhase), string(v1alpha1.UpgradePhaseContracting))
	})
}

type holds struct {
	*fixture
	heldEdit
	random *rand.Rand
	edits  int
	// upgraded is the number of services that have had their turn in an upgrade.
	upgraded int
}

func (h *holds) day(fate string) {
	h.awaitUpToDate()
	h.update(openWindow)
	var job batchv1.Job
	if err := client.IgnoreNotFound(h.children.Delete(h.Context(), &batchv1.Job{Namespace: h.ns, Name: h.job},
		client.PropagationPolicy(metav1.DeletePropagationBackground))); err != nil {
		h.Fatal(err)
	}
	if fate == "is refused" {
		defer h.refuseJob(h.job)()
	}
	before := h.generations()
	h.set(h.fixture, true)
	switch fate {
	case "is refused":
		h.rollUntil(func(cr *v1alpha1.Cinder) error { return contains(conditionsText(cr.Status.Conditions), "no such Job") })
	case "fails":
		h.endJob(h.job, false)
	case "vanishes":
		h.awaitChild(&job, h.job)
		h.deleteJob(h.job)
		h.another(&job)
	default:
		h.awaitChild(&job, h.job)
	}
	h.expectGenerations(before)

	events := h.repairs()
	events["another edit"] = h.editAgain
	// A stop waits for a running migration, and the stop of a moved backend lasts until its check has passed.
	if endsAtOnce := h.isCheck || fate == "fails"; endsAtOnce && !strings.Contains(h.job, "data") {
		events["a stop and a start"] = h.stopAndStart
	}
	h.inRandomOrder(events)

	// The way back needs no window, and nobody ends a Job for it.
	h.update(closedWindow)
	h.set(h.fixture, false)
	h.awaitReady()
	h.awaitUpToDate()
	h.expectHeld()
}

func (h *holds) holdsCinder() bool { return h.isCheck && !strings.Contains(h.job, "data") }

func (h *holds) repairs() map[string]func() {
	return map[string]func(){
		"a deleted Deployment": h.deleteDeployment,
		"an edited Deployment": h.editDeployment,
		"an API without pods":  h.scaleToZero,
		"a missing Secret":     h.loseSecret,
	}
}

func (h *holds) inRandomOrder(events map[string]func()) {
	names := slices.Sorted(maps.Keys(events))
	for _, i := range h.random.Perm(len(names)) {
		h.Log(names[i])
		events[names[i]]()
		h.expectRule()
	}
}

// expectRule checks that each service gets a new password, and has the spec that it may run.
func (h *holds) expectRule() {
	h.Helper()
	h.rotatePassword("cinder-scheduler", "cinder-volume-nfs-a", "cinder-backup", "cinder", "cinder-reporter")
	h.expectHeld()
}

func (h *holds) expectGenerations(want map[string]int64) {
	h.Helper()
	h.onePass()
	if now := h.generations(); !maps.Equal(now, want) {
		h.Fatalf("the generations were %v, and are %v", want, now)
	}
}

// expectHeld checks that no service has got the edit before its turn.
func (h *holds) expectHeld() {
	h.Helper()
	for i, w := range rollOrder {
		if i < h.upgraded {
			h.expectAppliedImage(w.name, newImage)
		} else {
			h.expectAppliedImage(w.name, oldImage)
		}
	}
	if volumes := fmt.Sprint(h.deployment("cinder-volume-nfs-a").Spec.Template.Spec.Volumes); strings.Contains(volumes, "/other") {
		h.Errorf("the backend mounts %s", volumes)
	}
}

// waiting returns the Deployment of a service that has not got the edit.
func (h *holds) waiting() *appsv1.Deployment {
	return h.deployment(rollOrder[h.upgraded+h.random.IntN(len(rollOrder)-h.upgraded)].name)
}

func (h *holds) editDeployment() {
	d := h.waiting()
	patch := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":99}}}}`))
	if err := h.children.Patch(h.Context(), d, patch); err != nil {
		h.Fatal(err)
	}
	testenv.Until(h, "the repair of "+d.Name, func() bool { return *h.deployment(d.Name).Spec.Template.Spec.TerminationGracePeriodSeconds != 99 })
}

func (h *holds) loseSecret() {
	secret := &corev1.Secret{}
	h.awaitChild(secret, "bus")
	if err := h.children.Delete(h.Context(), secret); err != nil {
		h.Fatal(err)
	}
	h.awaitCondition(v1alpha1.ConditionSecretsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForMessagingCredentials)
	h.deleteDeployment()
	h.expectRule()
	h.create(h.children, &corev1.Secret{Namespace: h.ns, Name: secret.Name, Data: secret.Data})
	h.awaitCondition(v1alpha1.ConditionSecretsReady, metav1.ConditionTrue, v1alpha1.ReasonSecretsAvailable)
}

func (h *holds) stopAndStart() {
	h.update(stoppedAtOnce)
	// Otherwise the stuck service would become ready before the operator sees the stop.
	testenv.Until(h, "the start of the stop", func() bool { return h.get().Status.Stop != nil })
	h.rollUntilStopped(cmp.Or(h.job, syncJob))
	h.setStopped(false)
	h.endNextJob(checkJob)
	for _, name := range []string{"cinder-scheduler", "cinder-volume-nfs-a", "cinder-backup", "cinder", "cinder-reporter"} {
		testenv.Until(h, "pods for "+name, func() bool { return *h.deployment(name).Spec.Replicas > 0 })
	}
}

func (h *holds) deleteDeployment() {
	d := h.waiting()
	if err := h.children.Delete(h.Context(), d); err != nil {
		h.Fatal(err)
	}
	h.awaitChild(&appsv1.Deployment{}, d.Name)
}

func (h *holds) scaleToZero() {
	patch := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"replicas":0}}`))
	if err := h.children.Patch(h.Context(), h.deployment(cinderName), patch); err != nil {
		h.Fatal(err)
	}
	testenv.Until(h, "pods for the API", func() bool { return *h.deployment(cinderName).Spec.Replicas > 0 })
}

// editAgain edits an object that no check holds. That is an ordinary change, so it waits for the window.
func (h *holds) editAgain() {
	h.edits++
	value := strconv.Itoa(h.edits)
	h.update(closedWindow)
	h.onePass()
	before := h.generations()
	if h.holdsCinder() {
		h.editBackend(func(s *v1alpha1.CinderBackendSpec) { s.ExtraOptions = map[string]string{"reserved_percentage": value} })
	} else {
		h.update(labelled(value))
	}
	h.awaitCondition(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForWindow)
	h.expectGenerations(before)
	h.update(openWindow)
	h.rollUntil(func(*v1alpha1.Cinder) error {
		if h.generations()["cinder-volume-nfs-a"] == before["cinder-volume-nfs-a"] {
			return errors.New("the backend lacks the edit")
		}
		return nil
	})
}

// onePass waits for a whole pass. After a refused migration, the operator backs off, so the test starts that pass.
func (h *holds) onePass() {
	h.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.Maintenance.Windows[0].Duration = v1alpha1.Duration(fmt.Sprint(60+cr.Generation, "m"))
	})
	testenv.Until(h, "a pass over the new spec", func() bool {
		cr := h.get()
		return cr.Status.ObservedGeneration == cr.Generation
	})
}
