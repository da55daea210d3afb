// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

func TestDeletion_AbandonsChildrenOnlyAfterBothWindows(t *testing.T) {
	t.Parallel()
	start := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	at := func(minutes int) time.Time { return start.Add(time.Duration(minutes) * time.Minute) }
	for name, c := range map[string]struct {
		cause            clusters.UnavailableCause
		annotated        bool
		deleted, missing int
		now              int
		abandon          bool
	}{
		"deregistered just now":                         {clusters.CauseNotRegistered, false, 0, 0, 0, false},
		"deleted long ago, missing for a moment":        {clusters.CauseNotRegistered, false, -60, 0, 4, false},
		"missing for long, deleted a moment ago":        {clusters.CauseNotRegistered, false, 0, -60, 4, false},
		"both windows have run out":                     {clusters.CauseNotRegistered, false, 0, 0, 5, true},
		"a refused registration is waited for":          {clusters.CauseRefused, false, -600, -600, 0, false},
		"a lost cluster is waited for":                  {clusters.CauseUnreachable, false, -600, -600, 0, false},
		"a namespace that left the registration":        {clusters.CauseNamespaceNotServed, false, -600, -600, 0, false},
		"a cluster that never admitted the Cinder":      {clusters.CauseNamespaceNotAllowed, false, 0, 0, 0, true},
		"another cluster behind the name is waited for": {causeAnotherCluster, false, -600, -600, 0, false},
		"the annotation ends it for a lost cluster":     {clusters.CauseUnreachable, true, 0, 0, 0, true},
		"the annotation ends it for a deregistered one": {clusters.CauseNotRegistered, true, 0, 0, 0, true},
		"the annotation of an earlier outage":           {clusters.CauseUnreachable, true, 600, 600, 600, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := &Reconciler{AbandonAfter: 5 * time.Minute, env: &pass.Env{Now: func() time.Time { return at(c.now) }}}
			r.unregistered.add("edge", at(c.missing))
			deleted := metav1.NewTime(at(c.deleted))
			cr := &v1alpha1.Cinder{DeletionTimestamp: &deleted}
			cr.Spec.TargetClusterRef = &v1alpha1.TargetClusterRefSpec{Name: "edge"}
			if c.annotated {
				cr.Annotations = map[string]string{v1alpha1.AnnotationAbandonChildren: "true", v1alpha1.AnnotationAbandonUntil: at(60).Format(time.RFC3339)}
			}
			v := decideDeletion(r.deletionInput((&pass.Env{}).NewPass(cr, nil), &clusters.UnavailableError{Cluster: "edge", Cause: c.cause, Message: "why"}))
			if v.release != c.abandon {
				t.Fatalf("abandon is %v (%s)", v.release, v.message)
			}
			if !v.release && (!strings.HasPrefix(v.message, "why; the deletion waits ") || !strings.Contains(v.message, v1alpha1.AnnotationAbandonChildren+"=true")) {
				t.Errorf("message is %q", v.message)
			}
		})
	}
}

func TestDeletion_RefusedSweepEndsOnlyByAnnotation(t *testing.T) {
	t.Parallel()
	p := deletionInput{err: errors.New("delete Secret a/b: forbidden"), deletedFor: time.Hour, unregisteredFor: time.Hour, window: time.Minute}
	if v := decideDeletion(p); v.release || !strings.Contains(v.message, "delete Secret a/b: forbidden") || !strings.Contains(v.message, v1alpha1.AnnotationAbandonChildren+"=true") {
		t.Errorf("decision is %+v", v)
	}
	p.abandonRequested = true
	if v := decideDeletion(p); !v.release {
		t.Errorf("decision is %+v", v)
	}
}

func TestMissingSince_IsTheFirstFailureAfterTheLastSuccess(t *testing.T) {
	t.Parallel()
	var m unregisteredSince
	start := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	later := start.Add(time.Hour)
	m.add("edge", start)
	m.add("edge", later)
	if got := m.age("edge", later); got != time.Hour {
		t.Errorf("missing for %s", got)
	}
	m.forget("edge")
	if got := m.age("edge", later); got != 0 {
		t.Errorf("missing for %s after a success", got)
	}
}

func TestDeletion_ListsRemainingObjects(t *testing.T) {
	t.Parallel()
	cr := &v1alpha1.Cinder{Name: "block", Namespace: "openstack"}
	plain := strings.Join(expectedChildren(cr, []string{"nfs-b"}), ", ")
	for _, absent := range []string{"volume", "backup", "HTTPRoute", "PodAutoscaler", "NetworkPolicy", "Database", "service-user"} {
		if strings.Contains(plain, absent) {
			t.Errorf("%s is named, which this Cinder never had: %s", absent, plain)
		}
	}
	cr.Spec.Database.ClusterRef = &v1alpha1.ClusterRefSpec{Name: "mariadb"}
	cr.Spec.ServiceUser = &v1alpha1.ServiceUserSpec{}
	cr.Spec.Autoscaling, cr.Spec.Gateway, cr.Spec.NetworkPolicy = &v1alpha1.AutoscalingSpec{}, &v1alpha1.GatewaySpec{}, &v1alpha1.NetworkPolicySpec{}
	cr.Spec.Scheduler = &v1alpha1.SchedulerSpec{Deployment: &v1alpha1.DeploymentSpec{VerticalAutoscaling: &v1alpha1.VerticalAutoscalingSpec{}}}
	cr.Status.VolumeServices = []v1alpha1.VolumeServiceStatus{{Backend: "nfs"}}
	cr.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionBackupServiceReady, Reason: v1alpha1.ReasonBackupServiceReady}}
	full := strings.Join(expectedChildren(cr, []string{"nfs-b"}), ", ")
	for _, present := range []string{
		"Deployment block-volume-nfs", "Deployment block-backup", "VerticalPodAutoscaler block-scheduler", "HTTPRoute block", "HorizontalPodAutoscaler block", "NetworkPolicy block",
		"Database block", "User block", "Grant block", "Secret block-service-user", "Secret block-backend-nfs", "Secret block-backup-nfs-b", "CronJob block-db-purge",
	} {
		if !strings.Contains(full, present) {
			t.Errorf("%s is not named: %s", present, full)
		}
	}
}

func TestLostCluster_StepErrorsBecomeOneCondition(t *testing.T) {
	t.Parallel()
	r := &Reconciler{Intervals: withDefaults(Intervals{})}
	lost := &clusters.UnavailableError{Cause: clusters.CauseUnreachable, Message: `target cluster "edge" is unreachable`}
	p := (&pass.Env{}).NewPass(&v1alpha1.Cinder{}, nil)
	res, handled := r.handleStepError(p, "Scheduler", errors.Join(errors.New("apply Deployment"), lost))
	if !handled || res.RequeueAfter != r.Intervals.SecretPolling {
		t.Errorf("handled is %v, requeue after %s", handled, res.RequeueAfter)
	}
	conds := *p.Conditions()
	if len(conds) != 1 || conds[0].Type != v1alpha1.ConditionSecretsReady || conds[0].Reason != v1alpha1.ReasonTargetClusterUnavailable || conds[0].Message != lost.Message {
		t.Errorf("conditions are %+v", conds)
	}

	// A connection that was replaced during the pass does not count as lost.
	r.Registry, r.env = answering{target: named{uid: "1"}}, &pass.Env{Now: time.Now}
	swapped := (&pass.Env{}).NewPass(&v1alpha1.Cinder{}, named{uid: "1", connection: 1})
	if res, handled := r.handleStepError(swapped, "Scheduler", lost); !handled || res.RequeueAfter != r.Intervals.NextPass || len(*swapped.Conditions()) != 0 {
		t.Errorf("a swapped connection answers %v, %v, %v", res, handled, *swapped.Conditions())
	}
	same := (&pass.Env{}).NewPass(&v1alpha1.Cinder{}, named{uid: "1"})
	if _, handled := r.handleStepError(same, "Scheduler", lost); !handled || len(*same.Conditions()) != 1 {
		t.Errorf("the same connection answers %v, %v", handled, *same.Conditions())
	}

	quiet := (&pass.Env{}).NewPass(&v1alpha1.Cinder{}, nil)
	if res, handled := r.handleStepError(quiet, "Scheduler", &clusters.UnavailableError{Cause: clusters.CauseNotKnownYet}); !handled || !res.IsZero() || len(*quiet.Conditions()) != 0 {
		t.Errorf("a starting registry answers %v, %v, %v", res, handled, *quiet.Conditions())
	}
	if _, handled := r.handleStepError(quiet, "Scheduler", errors.New("some other error")); handled {
		t.Error("any other error is the engine's")
	}
}

// The garbage collector would delete the children at once, including a former database and its
// data.
func TestDeletion_WaitsForTheAnnotationOnAHubWithoutWorkloads(t *testing.T) {
	t.Parallel()
	p := deletionInput{err: unmanagedOnHubError(), deletedFor: time.Hour, unregisteredFor: time.Hour, window: time.Minute}
	v := decideDeletion(p)
	if v.release || !strings.Contains(v.message, "--hub-workloads=true") || !strings.Contains(v.message, v1alpha1.AnnotationAbandonChildren+"=true") {
		t.Errorf("decision is %+v", v)
	}
	p.abandonRequested = true
	if v = decideDeletion(p); !v.release {
		t.Fatalf("decision is %+v", v)
	}
	cr := &v1alpha1.Cinder{Name: "block", Namespace: "openstack"}
	r := &Reconciler{backupTargets: func(context.Context, *v1alpha1.Cinder) []string { return nil }}
	if note := r.abandonedChildrenNote(t.Context(), cr, v); strings.Contains(note, "delete them there") || !strings.Contains(note, "the garbage collector of Kubernetes deletes them: Deployment block") {
		t.Errorf("note is %q", note)
	}
}
