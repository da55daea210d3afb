// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/report"
)

// healthy returns a view with the backends a and b. Services, rows and pools have the same order.
func healthy() view {
	now := time.Unix(1e9, 0)
	part := report.Part{ReadAt: now}
	v := view{cinder: "c", now: now, reporter: "Deployment c-reporter", report: &report.Report{
		Services: report.Services{Part: part}, Pools: report.Pools{Part: part},
		Work: report.Work{
			Part: part, Hosts: []report.Host{{Host: "c@a", Volumes: 7}},
			States: []report.State{{Kind: "volume", State: "creating", Count: 9}, {Kind: "volume", State: "error", Count: 3}},
		},
	}}
	v.report.Work.Failures.NoValidBackend, v.report.Work.Failures.Other = new(uint32(1)), new(uint32(0))
	v.services = []service{
		{typ: v1alpha1.ServiceVolume, backend: "a", host: "c@a", ready: true}, {typ: v1alpha1.ServiceVolume, backend: "b", host: "c@b", ready: true},
		{typ: v1alpha1.ServiceScheduler, host: "c-scheduler", ready: true}, {typ: v1alpha1.ServiceBackup, host: "c-backup", ready: true},
	}
	for _, s := range v.services {
		v.addRow(report.Service{Binary: types[s.typ].binary, Host: s.host, Up: true})
		if s.backend != "" {
			v.report.Pools.Items = append(v.report.Pools.Items, report.Pool{
				Host: s.host, TotalGiB: new(100.0), FreeGiB: new(60.0), ProvisionedGiB: new(200.0), ProvisionLimitGiB: new(2000.0),
			})
		}
	}
	return v
}

func (v *view) addRow(row report.Service) {
	v.report.Services.Items = append(v.report.Services.Items, row)
}
func (v *view) row(i int) *report.Service { return &v.report.Services.Items[i] }
func (v *view) pool() *report.Pool        { return &v.report.Pools.Items[0] }

func TestView_Conditions(t *testing.T) {
	up, volumes, upgradeable := view.servicesUp, view.volumesHealthy, view.upgradeable
	old := func(e report.Failure) report.Part { return report.Part{ReadAt: time.Unix(1, 0), Error: e} }
	for name, c := range map[string]struct {
		change    func(*view)
		condition func(view) metav1.Condition
		// want begins with the state of backend a, and the status and the reason of the condition.
		want string
	}{
		"all is well":           {func(*view) {}, up, "Up True AllServicesUp"},
		"no ready pod":          {func(v *view) { v.services[0].ready = false }, up, "NotReady False ServiceDown CinderBackend a has no ready pod"},
		"no heartbeat":          {func(v *view) { v.row(2).Up = false }, up, "Up False ServiceDown the scheduler sends no heartbeat"},
		"no row":                {func(v *view) { v.row(0).Host = "x" }, up, "Down False ServiceDown"},
		"the storage is down":   {func(v *view) { v.pool().Down = true }, up, "Down False ServiceDown CinderBackend a cannot reach"},
		"disabled":              {func(v *view) { v.row(0).Disabled = true }, up, "Disabled False ServiceDisabled"},
		"disabled for a detach": {func(v *view) { v.row(0).Disabled, v.services[0].detaching = true, true }, up, "Disabled True"},
		"a disabled scheduler":  {func(v *view) { v.row(2).Disabled = true }, up, "Up True"},
		"frozen":                {func(v *view) { v.row(0).Frozen, v.row(0).Disabled = true, true }, up, "Frozen False ServiceDisabled"},
		"full":                  {func(v *view) { v.pool().Full = true }, up, "Full False BackendFull CinderBackend a has no room"},
		"over-subscribed": {
			func(v *view) { v.pool().Full, v.pool().ProvisionedGiB = true, new(2000.0) }, up, "Full False BackendFull CinderBackend a has reached its limit",
		},
		"one of two pools is full": {func(v *view) {
			v.report.Pools.Items = append(v.report.Pools.Items, report.Pool{Host: "c@a", Full: true})
		}, up, "Up True"},
		"the pool of a cluster":             {func(v *view) { v.pool().Host, v.row(0).Cluster = "all@a", "all@a" }, up, "Up True"},
		"no pool":                           {func(v *view) { v.pool().Host = "x" }, up, "UnknownToScheduler False BackendUnknownToScheduler"},
		"the worst comes first":             {func(v *view) { v.pool().Full, v.row(3).Up = true, false }, up, "Full False ServiceDown the backup service"},
		"a read-only database":              {func(v *view) { v.report.Services.ReadOnly, v.services[0].ready = true, false }, up, "NotReady False DatabaseReadOnly"},
		"only the second replica":           {func(v *view) { v.row(0).Host = "c_replica2@a" }, up, "Up True"},
		"volumes of a replica that is down": {func(v *view) { v.report.Work.Hosts[0].Host = "c_replica2@a" }, volumes, "Up True"},
		"an unchecked lock server":          {func(v *view) { v.hasLockServer = true }, up, "Up Unknown"},
		"a silent scheduler":                {func(v *view) { v.report.Pools.Part = old(report.SchedulerFailed) }, up, "Running False SchedulerNotAnswering"},
		"no broker":                         {func(v *view) { v.report.Pools.Part = old(report.BrokerFailed) }, up, "Running Unknown ReportUnavailable the reporter cannot connect"},
		"old rows say nothing":              {func(v *view) { v.report.Services.Part, v.row(0).Up = old(report.DatabaseFailed), false }, up, "Running Unknown ReportUnavailable"},
		"errors are no fault":               {func(*view) {}, volumes, "Up True NoStuckWork"},
		"stuck":                             {func(v *view) { v.report.Work.States[0].Stuck = 5 }, volumes, "Up False WorkStuck stuck work: 5 volumes in creating"},
		"the IDs of stuck work": {func(v *view) {
			v.report.Work.States[0].Stuck, v.report.Work.States[0].StuckIDs = 5, []string{"a1", "b2"}
		}, volumes, "Up False WorkStuck stuck work: 5 volumes in creating (a1, b2 and others); run"},
		"stranded":               {func(v *view) { v.report.Work.Hosts[0].Host = "old@lvm" }, volumes, "Up False VolumesStranded no service can delete or attach 7 volumes on old@lvm"},
		"a restart strands none": {func(v *view) { v.row(0).Up = false }, volumes, "Down True"},
		"a live foreign service": {func(v *view) {
			v.report.Work.Hosts[0].Host = "old@lvm"
			v.addRow(report.Service{Binary: report.BinaryVolume, Host: "old@lvm", Up: true})
		}, volumes, "Up True"},
		"old work says nothing":    {func(v *view) { v.report.Work.Part = old("") }, volumes, "Up Unknown"},
		"a foreign row is stale":   {func(v *view) { v.addRow(report.Service{Binary: report.BinaryBackup, Host: "old"}) }, upgradeable, "Up False StaleServices"},
		"a second row is stale":    {func(v *view) { v.addRow(report.Service{Binary: report.BinaryVolume, Host: "c@a"}) }, upgradeable, "Up False StaleServices"},
		"an own row is not stale":  {func(v *view) { v.row(0).Up = false }, upgradeable, "Down True"},
		"a removed backup service": {func(v *view) { v.row(3).Up, v.services = false, v.services[:3] }, upgradeable, "Up True"},
	} {
		v := healthy()
		c.change(&v)
		is := c.condition(v)
		if got := fmt.Sprintln(v.state(v.services[0]), is.Status, is.Reason, is.Message); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: got %swant %s", name, got, c.want)
		}
	}
}

func TestView_Capacity_StaysWhileTheFiguresWobble(t *testing.T) {
	v := healthy()
	var was *v1alpha1.CapacityStatus
	for _, c := range []struct {
		total, free, provisioned float64
		want                     string
	}{
		{100.4, 59.8, 0, "100Gi 40"},
		{100.6, 59.7, 0, "100Gi 40"},
		{120, 60, 0, "120Gi 50"},
		{120, 60, 1800, "120Gi 90"},
		{120, 60, 9000, "120Gi 100"},
		{50000, 50000, 0, "49Ti 0"},
	} {
		v.pool().TotalGiB, v.pool().FreeGiB, v.pool().ProvisionedGiB = &c.total, &c.free, &c.provisioned
		was = v.capacity(v.services[0], was)
		if got := fmt.Sprint(was.Size, " ", *was.FullPercent); got != c.want {
			t.Errorf("%v: got %s", c, got)
		}
	}
	v.pool().TotalGiB = nil
	if got := v.capacity(v.services[0], was); got != nil {
		t.Errorf("an unknown size is shown as %v", got)
	}
}

func TestVolumes_ChangeOnlyByMoreThanATenth(t *testing.T) {
	v := healthy()
	var was *int32
	for _, c := range []struct {
		exact uint32
		want  int32
	}{{0, 0}, {1, 1}, {1000, 1000}, {1100, 1000}, {920, 1000}, {1200, 1200}, {0, 0}} {
		v.report.Work.Hosts = []report.Host{{Host: "c@a", Volumes: c.exact}, {Host: "c@other", Volumes: 5}}
		if was = v.volumes(v.services[0], was); *was != c.want {
			t.Errorf("%d volumes are shown as %d, want %d", c.exact, *was, c.want)
		}
	}
	v.report.Work = report.Work{}
	if got := v.volumes(v.services[0], was); got != nil {
		t.Errorf("an unknown number is shown as %d", *got)
	}
}

func TestCollect_HasFewSeriesAndNoneForTheUnknown(t *testing.T) {
	v := healthy()
	c := &v1alpha1.Cinder{Name: "c", Status: v1alpha1.CinderStatus{
		InstalledRelease: "2026.1",
	}}
	for _, s := range v.services {
		c.Status.Services = append(c.Status.Services, v1alpha1.ServiceStatus{Type: s.typ, Backend: s.backend})
		c.Status.VolumeServices = append(c.Status.VolumeServices, v1alpha1.VolumeServiceStatus{Backend: s.backend, Host: s.host})
	}
	v.report.Pools.Items = append(v.report.Pools.Items, report.Pool{Host: "foreign@x", TotalGiB: new(1.0)})
	// The release, the services and the times of the reads remain of an old report.
	for age, want := range map[time.Duration]int{0: 29, time.Hour: 8} {
		series := make(chan prometheus.Metric, 100)
		Collect(series, c, v.report, v.now.Add(age))
		if len(series) != want {
			t.Errorf("a report of the age %s has %d series, want %d", age, len(series), want)
		}
	}
}
