// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package render_test

import (
	"math"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/rendertest"
)

func TestNamesOfChildren(t *testing.T) {
	for got, want := range map[string]string{
		render.SchedulerName("cinder"):              "cinder-scheduler",
		render.VolumeName("cinder", "nfs-a"):        "cinder-volume-nfs-a",
		render.BackupName("cinder"):                 "cinder-backup",
		render.ConfigBase("cinder"):                 "cinder-config",
		render.ScriptFilesName("cinder"):            "cinder-script-files",
		render.OldScriptsName("cinder"):             "cinder-scripts",
		render.BackendBase("cinder", "nfs-a"):       "cinder-backend-nfs-a",
		render.BackupBase("cinder", "t"):            "cinder-backup-t",
		render.DBConnectionName("cinder"):           "cinder-db-connection",
		render.TransportURLName("cinder"):           "cinder-transport-url",
		render.ServiceUserName("cinder"):            "cinder-service-user",
		render.DBSyncName("cinder"):                 "cinder-db-sync",
		render.DBExpandName("cinder"):               "cinder-db-expand",
		render.DBMigrateName("cinder"):              "cinder-db-migrate",
		render.DBContractName("cinder"):             "cinder-db-contract",
		render.DBPurgeName("cinder"):                "cinder-db-purge",
		render.ServiceRemoveName("cinder", "nfs-a"): "cinder-nfs-a-service-remove",
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestNames_LongestAllowedAreNotShortened(t *testing.T) {
	cinder := strings.Repeat("c", 43)
	if got := render.DBPurgeName(cinder); got != cinder+"-db-purge" {
		t.Errorf("the purge of a name of 43 is %q", got)
	}
	cinder, backend := strings.Repeat("c", 12), strings.Repeat("b", 35)
	if got := render.ServiceRemoveName(cinder, backend); got != cinder+"-"+backend+"-service-remove" {
		t.Errorf("the longest removal is %q", got)
	}
}

func TestNames_LongOnesEndWithADigest(t *testing.T) {
	long := strings.Repeat("c", 44)
	first := render.FitName(render.MaxCronJobName, long, "db-purge")
	if len(first) != 52 || first != render.FitName(render.MaxCronJobName, long, "db-purge") || first == long+"-db-purge" {
		t.Errorf("got %q", first)
	}
	if second := render.FitName(render.MaxCronJobName, long+"x", "db-purge"); second == first {
		t.Errorf("two names became %q", first)
	}
	// Existing objects on clusters contain the digest, so it must not change.
	if want := strings.Repeat("c", 43) + "-" + first[44:]; first != want || first[44:] != "444e39b9" {
		t.Errorf("got %q", first)
	}
}

func TestDigest_SeparatesItsParts(t *testing.T) {
	if render.Digest("a", "b") == render.Digest("ab") || render.Digest("a", "") == render.Digest("a") {
		t.Error("two lists of parts have one digest")
	}
}

func TestBrokerPorts(t *testing.T) {
	if f := (render.Facts{}); f.EffectiveBrokerPort() != 5672 || !slices.Equal(f.EffectiveBrokerPorts(), []int32{5672}) {
		t.Errorf("no port gives %v", f.EffectiveBrokerPorts())
	}
	f := render.Facts{BrokerPort: 5673, BrokerPorts: []int32{5673, 5671}}
	if f.EffectiveBrokerPort() != 5673 || !slices.Equal(f.EffectiveBrokerPorts(), []int32{5671, 5673}) {
		t.Errorf("got %v", f.EffectiveBrokerPorts())
	}
}

func TestConnectionLimit_CoversTheWholeTopology(t *testing.T) {
	c := rendertest.Cinder()
	c.Spec.Database.BurstConnections = new(int32(0))
	c.Spec.Reporter = &v1alpha1.ReporterSpec{Enabled: new(false)}
	// (3+1) x 2 x 1 x 2 + 2 x (1+2+1) + 2
	if got := render.MaxUserConnections(c, 2); got != 26 {
		t.Errorf("the default topology with two backends gets %d", got)
	}
	rolling := &appsv1.RollingUpdateDeployment{MaxSurge: new(intstr.FromString("100%"))}
	c.Spec.API = &v1alpha1.APISpec{Deployment: &v1alpha1.DeploymentSpec{Strategy: &appsv1.DeploymentStrategy{RollingUpdate: rolling}}}
	// (3+3) x 2 x 1 x 2 + 2 x (1+2+1) + 2
	if got := render.MaxUserConnections(c, 2); got != 34 {
		t.Errorf("a rollout that doubles the pods gets %d", got)
	}
	rolling.MaxSurge = nil // Kubernetes takes 25 percent, rounded up
	if got := render.MaxUserConnections(c, 2); got != 26 {
		t.Errorf("the surge of Kubernetes gets %d", got)
	}
	c.Spec.Autoscaling = &v1alpha1.AutoscalingSpec{MaxReplicas: 10}
	c.Spec.API = &v1alpha1.APISpec{UWSGI: &v1alpha1.UWSGISpec{Processes: new(int32(4)), Threads: new(int32(2))}}
	c.Spec.Scheduler = &v1alpha1.SchedulerSpec{Deployment: &v1alpha1.DeploymentSpec{Replicas: new(int32(2))}}
	// (10+1) x 4 x 2 x 2 + 2 x (2+0+1) + 2
	if got := render.MaxUserConnections(c, 0); got != 184 {
		t.Errorf("ten autoscaled pods get %d", got)
	}
	c.Spec.Autoscaling.MaxReplicas = math.MaxInt32
	if got := render.MaxUserConnections(c, 0); got != math.MaxInt32 {
		t.Errorf("a huge ceiling gets %d", got)
	}
}

func TestMaxUserConnections_FollowsThePoolThatTheUserSets(t *testing.T) {
	for want, options := range map[int32]map[string]string{
		109: {"max_overflow": "20", "max_pool_size": "10"},
		184: {"max_overflow": "50"},
		187: {"max_overflow": "-1", "max_pool_size": "6"},
		34:  {"max_overflow": "0", "max_pool_size": "0"},
	} {
		c := &v1alpha1.Cinder{Spec: v1alpha1.CinderSpec{ExtraConfig: map[string]map[string]string{"database": options}}}
		if got := render.MaxUserConnections(c, 1); got != want {
			t.Errorf("with %v the limit is %d, want %d", options, got, want)
		}
	}
}
