// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/workload"
)

func environment(template corev1.PodTemplateSpec) map[string]corev1.EnvVar {
	out := map[string]corev1.EnvVar{}
	for _, v := range template.Spec.Containers[0].Env {
		out[v.Name] = v
	}
	return out
}

func TestEnvironment_DoesNotHideAPasswordForNova(t *testing.T) {
	c := rendertest.KeystoneCinder()
	c.Spec.SecretConfig = map[string]v1alpha1.SecretOptions{"nova": {"password": {Name: "nova"}}}
	if v, found := environment(workload.API(c, render.Facts{}).Spec.Template)["OS_NOVA__PASSWORD"]; found {
		t.Errorf("the API has the variable %+v", v)
	}
}

func TestCredentialsComeFromSecretsInTheEnvironment(t *testing.T) {
	passwords := []string{"OS_KEYSTONE_AUTHTOKEN__PASSWORD", "OS_SERVICE_USER__PASSWORD", "OS_NOVA__PASSWORD"}
	for sample, build := range samples {
		c, f := build()
		for name, template := range templates(objects(c, f)) {
			env := environment(template)
			from := func(variable string) string {
				if v := env[variable]; v.ValueFrom != nil && v.ValueFrom.SecretKeyRef != nil {
					return v.ValueFrom.SecretKeyRef.Name + "/" + v.ValueFrom.SecretKeyRef.Key
				}
				return ""
			}
			database := "cinder-db-connection/connection"
			if name == "db-sync" || name == "db-check" {
				database = "cinder-db-connection/migration"
			}
			if got := from("OS_DATABASE__CONNECTION"); got != database {
				t.Errorf("%s/%s: the database URL comes from %q", sample, name, got)
			}
			if got := from("OS_DEFAULT__TRANSPORT_URL"); got != "cinder-transport-url/transport_url" {
				t.Errorf("%s/%s: the bus URL comes from %q", sample, name, got)
			}
			for _, variable := range passwords {
				want := ""
				if c.Spec.KeystoneEndpoint != "" && name != "reporter" {
					want = "cinder-service-user/password"
				}
				if got := from(variable); got != want {
					t.Errorf("%s/%s: %s comes from %q, want %q", sample, name, variable, got, want)
				}
			}
		}
	}
}

func TestBusProcessesProbeTheBroker(t *testing.T) {
	c, f := full()
	for name, template := range templates(objects(c, f)) {
		container := template.Spec.Containers[0]
		port := environment(template)["CINDER_AMQP_PORT"].Value
		probe := container.ReadinessProbe
		component := template.Labels[render.LabelComponent]
		switch {
		case component == render.ComponentAPI:
			if probe == nil || probe.Exec == nil || probe.Exec.Command[0] != "/etc/cinder/scripts/probe" || port != "" {
				t.Errorf("%s: probe %v, port %q", name, probe, port)
			}
		case component == render.ComponentReporter:
			if probe == nil || probe.HTTPGet == nil {
				t.Errorf("%s: probe %v", name, probe)
			}
		case component == render.ComponentJob:
			if probe != nil || (port == "5671") != strings.HasPrefix(name, "service-remove") {
				t.Errorf("%s: probe %v, port %q", name, probe, port)
			}
		default:
			if probe == nil || probe.Exec == nil || !reflect.DeepEqual(probe.Exec.Command, []string{"/etc/cinder/scripts/probe", "ready", "5", "3", "300"}) || port != "5671" {
				t.Errorf("%s: probe %v, port %q", name, probe, port)
			}
		}
	}
}

func TestAnnotationsRollThePodsThatReadTheValue(t *testing.T) {
	c, f := nfs()
	all := objects(c, f)
	for _, name := range []string{"api", "scheduler", "volume-nfs-a", "backup"} {
		want := map[string]string{
			"cinder.c5c3.io/db-connection-hash": "aaaa",
			"cinder.c5c3.io/transport-url-hash": "bbbb",
			"cinder.c5c3.io/authtoken-hash":     "cccc",
		}
		if name != "api" {
			want["cinder.c5c3.io/installed-release"] = "2026.1"
		}
		if got := all[name].(*appsv1.Deployment).Spec.Template.Annotations; !reflect.DeepEqual(got, want) {
			t.Errorf("%s carries %v, want %v", name, got, want)
		}
	}
	if got := workload.DBSync(c, f).Spec.Template.Annotations; got[render.AnnotationDBConnectionHash] != "" {
		t.Errorf("a rotated credential would run db-sync anew: %v", got)
	}
}

func TestVolumeAndBackupAreOnePodEach(t *testing.T) {
	c, f := full()
	several := v1alpha1.DeploymentSpec{
		Replicas: new(int32(3)), Strategy: &appsv1.DeploymentStrategy{Type: appsv1.RollingUpdateDeploymentStrategyType},
		TopologySpreadConstraints: []corev1.TopologySpreadConstraint{},
	}
	c.Spec.Volume = &v1alpha1.VolumeSpec{Deployment: &several}
	c.Spec.Backup = &v1alpha1.BackupSpec{Deployment: &several}
	backup, _ := workload.Backup(c, f, f.Backups[0])
	for _, d := range []*appsv1.Deployment{workload.Volume(c, f, f.Backends[0]), backup} {
		if *d.Spec.Replicas != 1 || d.Spec.Strategy.Type != appsv1.RecreateDeploymentStrategyType || d.Spec.Strategy.RollingUpdate != nil {
			t.Errorf("%s: %d replicas, %+v", d.Name, *d.Spec.Replicas, d.Spec.Strategy)
		}
	}
}

// A drained, evicted or deleted pod is replaced at once. Only the scheduler can delay the new pod.
func TestStrategy_VolumeAndBackupPodsNeverOverlap(t *testing.T) {
	c, f := full()
	users := corev1.PodAffinityTerm{TopologyKey: "kubernetes.io/hostname", LabelSelector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": "noisy"}}}
	c.Spec.Volume = &v1alpha1.VolumeSpec{Deployment: &v1alpha1.DeploymentSpec{Affinity: &corev1.Affinity{
		NodeAffinity:    c.Spec.API.Deployment.Affinity.NodeAffinity,
		PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{users}},
	}}}
	own := func(component string) corev1.PodAffinityTerm {
		return corev1.PodAffinityTerm{
			TopologyKey:   "kubernetes.io/os",
			LabelSelector: &metav1.LabelSelector{MatchLabels: render.SelectorLabels("cinder", component)},
		}
	}
	volume := workload.Volume(c, f, f.Backends[0])
	affinity := volume.Spec.Template.Spec.Affinity
	if got, want := affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution,
		[]corev1.PodAffinityTerm{users, own("volume-rbd-a")}; !reflect.DeepEqual(got, want) || affinity.NodeAffinity == nil {
		t.Errorf("the volume pod's affinity is %+v, want the user's with %+v", affinity, want)
	}
	if n := len(c.Spec.Volume.Deployment.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution); n != 1 {
		t.Errorf("the spec's own affinity has %d terms now", n)
	}
	backup, _ := workload.Backup(c, f, f.Backups[0])
	if got, want := backup.Spec.Template.Spec.Affinity, (&corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{
		RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{own("backup")},
	}}); !reflect.DeepEqual(got, want) {
		t.Errorf("the backup pod's affinity is %+v, want %+v", got, want)
	}
	if got := workload.Scheduler(c, f).Spec.Template.Spec.Affinity; got.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution != nil {
		t.Errorf("the scheduler, which may run twice, has the affinity %+v", got)
	}
}

func TestReplicas_FollowTheAutoscalerWithinTheBounds(t *testing.T) {
	c, _ := full()
	for _, step := range []struct {
		live *int32
		want int32
	}{{nil, 2}, {new(int32(1)), 2}, {new(int32(4)), 4}, {new(int32(9)), 6}} {
		if got := workload.APIReplicas(c, step.live); got != step.want {
			t.Errorf("live %v gives %d, want %d", step.live, got, step.want)
		}
	}
	c.Spec.Autoscaling = nil
	if got := workload.APIReplicas(c, new(int32(4))); got != 2 {
		t.Errorf("without autoscaling the live count gives %d", got)
	}
	if workload.HPA(c) != nil {
		t.Error("an autoscaler is rendered without spec.autoscaling")
	}
}

func TestDisruptionBudget_FollowsTheLowerBound(t *testing.T) {
	c := rendertest.Cinder()
	if got := workload.PDB(c).Spec; got.MinAvailable == nil || got.MinAvailable.IntValue() != 1 || got.MaxUnavailable != nil {
		t.Errorf("three replicas give %+v", got)
	}
	c.Spec.API = &v1alpha1.APISpec{Deployment: &v1alpha1.DeploymentSpec{Replicas: new(int32(1))}}
	if got := workload.PDB(c).Spec; got.MaxUnavailable == nil || got.MaxUnavailable.IntValue() != 1 || got.MinAvailable != nil {
		t.Errorf("one replica gives %+v", got)
	}
}

func TestDisruptionBudget_OfTheSpecIsUsedUnlessItBlocksAllEvictions(t *testing.T) {
	number, percent := func(n int32) *intstr.IntOrString { return new(intstr.FromInt32(n)) }, func(p string) *intstr.IntOrString { return new(intstr.FromString(p)) }
	for name, step := range map[string]struct {
		spec       v1alpha1.PodDisruptionBudgetSpec
		most       int32 // the largest number of pods; 3 without autoscaling
		min, max   string
		unusedSays string
	}{
		"two of three":               {spec: v1alpha1.PodDisruptionBudgetSpec{MinAvailable: number(2)}, min: "2"},
		"half of three":              {spec: v1alpha1.PodDisruptionBudgetSpec{MinAvailable: percent("50%")}, min: "50%"},
		"a share that rounds up":     {spec: v1alpha1.PodDisruptionBudgetSpec{MaxUnavailable: percent("1%")}, max: "1%"},
		"all of three":               {spec: v1alpha1.PodDisruptionBudgetSpec{MinAvailable: number(3)}, min: "1", unusedSays: "minAvailable 3"},
		"all of three, some of 5":    {spec: v1alpha1.PodDisruptionBudgetSpec{MinAvailable: number(3)}, most: 5, min: "3"},
		"nearly all, so all":         {spec: v1alpha1.PodDisruptionBudgetSpec{MinAvailable: percent("70%")}, min: "1", unusedSays: "minAvailable 70%"},
		"none may be missing":        {spec: v1alpha1.PodDisruptionBudgetSpec{MaxUnavailable: number(0)}, min: "1", unusedSays: "maxUnavailable"},
		"no share may be missing":    {spec: v1alpha1.PodDisruptionBudgetSpec{MaxUnavailable: percent("0%")}, min: "1", unusedSays: "maxUnavailable"},
		"both":                       {spec: v1alpha1.PodDisruptionBudgetSpec{MinAvailable: number(1), MaxUnavailable: number(1)}, min: "1", unusedSays: "exactly one"},
		"neither":                    {min: "1", unusedSays: "exactly one"},
		"something that is no share": {spec: v1alpha1.PodDisruptionBudgetSpec{MinAvailable: percent("half")}, min: "1", unusedSays: "minAvailable"},
	} {
		c := rendertest.Cinder()
		c.Spec.PodDisruptionBudget = &step.spec
		if step.most > 0 {
			c.Spec.Autoscaling = &v1alpha1.AutoscalingSpec{MaxReplicas: step.most}
		}
		text := func(v *intstr.IntOrString) string {
			if v == nil {
				return ""
			}
			return v.String()
		}
		got := workload.PDB(c).Spec
		if text(got.MinAvailable) != step.min || text(got.MaxUnavailable) != step.max {
			t.Errorf("%s: rendered %+v", name, got)
		}
		if _, unused := c.Spec.EffectivePodDisruptionBudget(); (unused == "") != (step.unusedSays == "") || !strings.Contains(unused, step.unusedSays) {
			t.Errorf("%s: not used because %q, want %q", name, unused, step.unusedSays)
		}
	}
}

func TestImagePullPolicy_DependsOnTagOrDigest(t *testing.T) {
	policy := func(c *v1alpha1.Cinder, f render.Facts) corev1.PullPolicy {
		return workload.API(c, f).Spec.Template.Spec.Containers[0].ImagePullPolicy
	}
	c, f := plain()
	if got := policy(c, f); got != corev1.PullAlways {
		t.Errorf("a tag is pulled %s", got)
	}
	f.PullPolicy = corev1.PullNever
	if got := policy(c, f); got != corev1.PullNever {
		t.Errorf("the flag does not win: %s", got)
	}
	c, f = full()
	if got := policy(c, f); got != corev1.PullIfNotPresent {
		t.Errorf("a digest is pulled %s", got)
	}
	f.PullPolicy, c.Spec.Image.PullPolicy = corev1.PullNever, corev1.PullAlways
	if got := policy(c, f); got != corev1.PullAlways {
		t.Errorf("spec.image.pullPolicy does not win: %s", got)
	}
	c.Spec.Image.Tag = "2026.1"
	if got, want := workload.API(c, f).Spec.Template.Spec.Containers[0].Image, c.Spec.Image.Repository+"@"+c.Spec.Image.Digest; got != want {
		t.Errorf("a tag beside the digest gives %s", got)
	}
}

func TestPreStop_TheAPIServesUntilItsReplacementStarts(t *testing.T) {
	for name, test := range map[string]struct {
		api  v1alpha1.APISpec
		want int64
	}{
		"by default":           {want: 20},
		"a short grace period": {v1alpha1.APISpec{Deployment: &v1alpha1.DeploymentSpec{TerminationGracePeriodSeconds: new(int64(10))}}, 5},
		"harakiri":             {v1alpha1.APISpec{UWSGI: &v1alpha1.UWSGISpec{Harakiri: new(int32(19))}}, 10},
	} {
		c, f := plain()
		c.Spec.API = &test.api
		if got := workload.API(c, f).Spec.Template.Spec.Containers[0].Lifecycle.PreStop.Sleep.Seconds; got != test.want {
			t.Errorf("%s: the pod sleeps for %d seconds, want %d", name, got, test.want)
		}
	}
}

func TestPreStop_SleepCanBeDisabled(t *testing.T) {
	c, f := plain()
	c.Spec.API = &v1alpha1.APISpec{Deployment: &v1alpha1.DeploymentSpec{PreStopSleepSeconds: new(int64(0))}}
	if got := workload.API(c, f).Spec.Template.Spec.Containers[0].Lifecycle; got != nil {
		t.Errorf("got %+v", got)
	}
}

func TestKeepAlive_NeedsATimeout(t *testing.T) {
	// The webhook stores true in each Cinder.
	for _, keepAlive := range []bool{false, true} {
		c, f := plain()
		c.Spec.API = &v1alpha1.APISpec{UWSGI: &v1alpha1.UWSGISpec{HTTPKeepAlive: &keepAlive}}
		command := strings.Join(workload.API(c, f).Spec.Template.Spec.Containers[0].Command, " ")
		if strings.Contains(command, "keepalive") || !strings.Contains(command, "--add-header Connection: close") {
			t.Errorf("with httpKeepAlive %t, the command is %s", keepAlive, command)
		}
	}
}

func TestTemplate_ReportsItsMounts(t *testing.T) {
	c, f := nfs()
	name, keys := workload.MountedConfig(workload.API(c, f).Spec.Template)
	if name != f.ConfigMapName || !slices.Equal(keys, []string{render.KeyCinderConf}) {
		t.Errorf("the API mounts %q, %v", name, keys)
	}
	if got := workload.MountedBackend(workload.Volume(c, f, f.Backends[0]).Spec.Template); got != f.Backends[0].SecretName {
		t.Errorf("the volume service mounts %q", got)
	}
	backup, _ := workload.Backup(c, f, f.Backups[0])
	if got := workload.MountedBackup(backup.Spec.Template); got != f.Backups[0].SecretName {
		t.Errorf("the backup service mounts %q", got)
	}
	if name, keys := workload.MountedConfig(corev1.PodTemplateSpec{}); name != "" || keys != nil {
		t.Errorf("an empty template mounts %q, %v", name, keys)
	}
}
