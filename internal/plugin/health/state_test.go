// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/reasons"
)

func TestCheckCinder_ReportsEachProblemOnce(t *testing.T) {
	type change = func(*v1alpha1.CinderStatus)
	now := time.Now()
	set := func(typ string, status metav1.ConditionStatus, reason string, age time.Duration) change {
		return func(s *v1alpha1.CinderStatus) {
			meta.SetStatusCondition(&s.Conditions, metav1.Condition{Type: typ, Status: status, Reason: reason, LastTransitionTime: metav1.NewTime(now.Add(-age))})
		}
	}
	unmet := func(typ, reason string) change { return set(typ, metav1.ConditionFalse, reason, 0) }
	services := func(reason string) change { return unmet(v1alpha1.ConditionServicesUp, reason) }
	notReady := func(typ, reason string) change {
		return func(s *v1alpha1.CinderStatus) {
			s.Reason = reason
			unmet(v1alpha1.ConditionReady, v1alpha1.ReasonNotAllReady)(s)
			unmet(typ, reason)(s)
		}
	}
	noReport := func(age time.Duration) change {
		return func(s *v1alpha1.CinderStatus) {
			for typ := range conditionChecks {
				set(typ, metav1.ConditionUnknown, v1alpha1.ReasonReportUnavailable, age)(s)
			}
		}
	}
	backend := func(state v1alpha1.ServiceState, full int32) change {
		return func(s *v1alpha1.CinderStatus) {
			s.Services = append(s.Services, v1alpha1.ServiceStatus{Type: v1alpha1.ServiceVolume, State: state, Capacity: &v1alpha1.CapacityStatus{FullPercent: &full}})
		}
	}
	warning := func(reason string) change {
		return func(s *v1alpha1.CinderStatus) {
			s.Warnings = append(s.Warnings, v1alpha1.WarningStatus{Reason: reason})
		}
	}
	noScheduler := notReady(v1alpha1.ConditionSchedulerReady, v1alpha1.ReasonWaitingForScheduler)
	held := notReady(v1alpha1.ConditionBackendsReady, v1alpha1.ReasonDataCheckFailed)
	noAPI := set(v1alpha1.ConditionDeploymentReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForDeployment, reasons.Patience)
	installed := func(s *v1alpha1.CinderStatus) { s.InstalledRelease = "2026.1" }
	downForLong := set(v1alpha1.ConditionServicesUp, metav1.ConditionFalse, v1alpha1.ReasonServiceDown, time.Hour)
	podReadyFor := func(age time.Duration) change {
		return set(v1alpha1.ConditionSchedulerReady, metav1.ConditionTrue, v1alpha1.ReasonAllReady, age)
	}
	stale := unmet(v1alpha1.ConditionUpgradeable, v1alpha1.ReasonStaleServices)
	forADay := func(s *v1alpha1.CinderStatus) {
		for i := range s.Conditions {
			s.Conditions[i].LastTransitionTime = metav1.NewTime(now.Add(-24 * time.Hour))
		}
	}
	check := func(c v1alpha1.ChangeCheck) change {
		return func(s *v1alpha1.CinderStatus) {
			s.Change = &v1alpha1.ChangeStatus{State: v1alpha1.ChangeWaitingForWindow, WaitsFor: []v1alpha1.ChangeWait{{Check: &c}}}
		}
	}
	const up, full = v1alpha1.ServiceUp, v1alpha1.ServiceFull

	for name, tc := range map[string]struct {
		changes []change
		want    string
	}{
		"enough space":                  {[]change{backend(up, 84)}, ""},
		"a kill for memory":             {[]change{func(s *v1alpha1.CinderStatus) { s.MemoryKills = make([]v1alpha1.MemoryKillStatus, 1) }}, "Warning Memory"},
		"nearly full":                   {[]change{backend(up, 85)}, "Warning Capacity"},
		"one of two backends is full":   {[]change{services(v1alpha1.ReasonBackendFull), backend(full, 100), backend(up, 1)}, "Warning Services"},
		"no backend takes volumes":      {[]change{services(v1alpha1.ReasonBackendFull), backend(full, 100)}, "Critical Services"},
		"full beside another reason":    {[]change{services(v1alpha1.ReasonServiceDown), backend(full, 100)}, "Critical Services, Warning Capacity"},
		"down because it has no pod":    {[]change{services(v1alpha1.ReasonServiceDown), noScheduler}, "Warning Cinder"},
		"down beside a failed purge":    {[]change{services(v1alpha1.ReasonServiceDown), notReady(v1alpha1.ConditionDBPurgeReady, v1alpha1.ReasonDBPurgeJobFailed)}, "Critical Services, Warning Cinder"},
		"down until a moment ago":       {[]change{downForLong, podReadyFor(time.Second)}, ""},
		"still down with a ready pod":   {[]change{downForLong, podReadyFor(reportLag)}, "Critical Services"},
		"down soon after its start":     {[]change{services(v1alpha1.ReasonServiceDown), podReadyFor(time.Second)}, "Critical Services"},
		"a read-only database":          {[]change{services(v1alpha1.ReasonDatabaseReadOnly), noScheduler}, "Critical Services, Warning Cinder"},
		"failing requests":              {[]change{unmet(v1alpha1.ConditionVolumesHealthy, v1alpha1.ReasonRequestsFailing)}, "Critical Volumes"},
		"an invalid option":             {[]change{unmet(v1alpha1.ConditionExtraConfigHealthy, v1alpha1.ReasonUnusableOptions)}, "Warning Setup"},
		"stuck work":                    {[]change{unmet(v1alpha1.ConditionVolumesHealthy, v1alpha1.ReasonWorkStuck)}, "Warning Volumes"},
		"stale services":                {[]change{stale}, "Warning Upgrade"},
		"a held upgrade":                {[]change{stale, notReady(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonStaleServices)}, "Warning Cinder"},
		"a check runs before its turn":  {[]change{check(v1alpha1.ChangeCheck{})}, ""},
		"a check fails before its turn": {[]change{check(v1alpha1.ChangeCheck{Failed: true})}, "Warning Change"},
		"a check has failed for long":   {[]change{installed, held, check(v1alpha1.ChangeCheck{Failed: true, Condition: v1alpha1.ConditionBackendsReady}), forADay}, "Warning Cinder"},
		"no service has ever started":   {[]change{held, forADay}, "Critical Cinder"},
		"a long outage":                 {[]change{installed, noScheduler, forADay}, "Critical Cinder"},
		"a setup Job runs":              {[]change{unmet(v1alpha1.ConditionRegistered, v1alpha1.ReasonSetupInProgress)}, ""},
		"an outage behind a hold":       {[]change{installed, held, noAPI}, "Critical Services, Warning Cinder"},
		"an outage that Ready names":    {[]change{installed, noScheduler, noAPI}, "Warning Cinder"},
		"no report for a moment":        {[]change{noReport(reasons.Patience - time.Second)}, ""},
		"no report for long":            {[]change{noReport(reasons.Patience)}, "Warning Report"},
		"no report of an unready one":   {[]change{noReport(reasons.Patience), noScheduler}, "Warning Cinder"},
		"the cluster is unavailable":    {[]change{stale, backend(up, 99), notReady(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonTargetClusterUnavailable)}, "Warning Cinder"},
		"a destination cannot be used":  {[]change{warning(v1alpha1.EventMigrationTargetUnusable), warning("Other")}, "Warning Migration"},
	} {
		t.Run(name, func(t *testing.T) {
			cinder := &v1alpha1.Cinder{}
			set(v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonAllReady, 0)(&cinder.Status)
			for _, change := range tc.changes {
				change(&cinder.Status)
			}
			c := &checker{env: cli.New(genericiooptions.NewTestIOStreamsDiscard()), now: now, Result: &Result{}}
			c.checkCinder(t.Context(), cinder)
			c.finish()
			var got []string
			for _, f := range c.Findings {
				got = append(got, f.Level.String()+" "+f.Check)
			}
			if strings.Join(got, ", ") != tc.want {
				t.Errorf("got %+v, want %s", c.Findings, tc.want)
			}
		})
	}
}

func TestCheckState_ReportsOnlyMissingGuardsOfTheCorrections(t *testing.T) {
	cinder := &v1alpha1.Cinder{Namespace: "openstack", Name: "cinder"}
	cinder.Spec.TargetClusterRef = &v1alpha1.TargetClusterRefSpec{Name: "edge-1"}
	cinder.Status.Corrections = []v1alpha1.CorrectionsStatus{
		{Services: []string{"backup"}, Missing: []string{"convenience"}, Disabled: []string{"unwanted"}},
		{Services: []string{"volume-a", "volume-b"}, Missing: []string{"one", "convenience"}, MissingGuards: []string{"one"}},
	}
	c := &checker{Result: &Result{}}
	c.checkState(cinder)
	want := Finding{
		Level: Warning, Check: "Guards", Namespace: "openstack", Name: "cinder",
		Message: "in Cinder openstack/cinder, volume-a, volume-b cannot run the guard one with this image, so some operations are refused. " +
			"Change spec.image, or update the operator. The page docs/reference/corrections.md lists these operations",
		Next: "kubectl logs -n openstack deployment/cinder-volume-a", On: "edge-1",
	}
	if len(c.Findings) != 1 || c.Findings[0] != want {
		t.Errorf("got %+v, want %+v", c.Findings, want)
	}
}
