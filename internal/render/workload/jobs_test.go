// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/internal/render/workload"
)

func TestJobsRunEachAttemptInAPodOfItsOwn(t *testing.T) {
	c, f := full()
	for name, object := range objects(c, f) {
		job, ok := object.(*batchv1.Job)
		if !ok {
			continue
		}
		if job.Spec.Template.Spec.RestartPolicy != corev1.RestartPolicyNever || *job.Spec.BackoffLimit != 4 ||
			job.Spec.TTLSecondsAfterFinished != nil || job.Labels[render.LabelComponent] != "job" {
			t.Errorf("%s: %+v", name, job.Spec)
		}
		if items := mounted(job.Spec.Template)[render.ConfigDir].ConfigMap.Items; items != nil {
			t.Errorf("%s mounts %v instead of the whole ConfigMap", name, items)
		}
	}
}

func TestOnlyTheRemovalOfAServiceHasADeadline(t *testing.T) {
	c, f := full()
	for _, job := range []*batchv1.Job{
		workload.DBSync(c, f), workload.DBExpand(c, f, "2026.1", "2026.2"), workload.DBMigrate(c, f, "2026.1", "2026.2"), workload.DBContract(c, f, "2026.1", "2026.2"),
	} {
		if got := job.Spec.ActiveDeadlineSeconds; got != nil {
			t.Errorf("%s ends after %d seconds", job.Name, *got)
		}
	}
	for name, object := range objects(c, f) {
		if job, ok := object.(*batchv1.Job); ok && strings.HasSuffix(job.Name, "-service-remove") && job.Spec.ActiveDeadlineSeconds == nil {
			t.Errorf("%s may keep its backend for ever", name)
		}
	}
}

// alone has the arguments that make a process read only cinder.conf.
const alone = "--config-file /etc/cinder/cinder.conf.d/cinder.conf --config-dir /etc/cinder/secret.conf.d"

func TestDBSync_OnlyTheMigrationDecidesTheResultOnAHost(t *testing.T) {
	c, f := plain()
	for _, exit := range []int{0, 3} {
		// The question for the limits fails here, because there is no server.
		if code, args, message := runScript(t, workload.DBSync(c, f), "cinder-manage", exit); code != exit || args != alone+" db sync" || message != "" {
			t.Errorf("after exit code %d of %q, the Job ends with %d and %q", exit, args, code, message)
		}
	}
}

func TestCommandsOfJobs(t *testing.T) {
	c, f := plain()
	c.Spec.Database.Host, c.Spec.Database.ClusterRef = "", &v1alpha1.ClusterRefSpec{Name: "mariadb"}
	const manage = "cinder-manage " + alone + " "
	for _, c := range []struct {
		job  *batchv1.Job
		want string
	}{
		{workload.DBSync(c, f), manage + "db sync"},
		{workload.DBExpand(c, f, "2026.1", "2026.2"), "/etc/cinder/scripts/check_schema.py Current,Older " + manage + "db sync"},
		{workload.DBContract(c, f, "2026.1", "2026.2"), manage + "db online_data_migrations"},
	} {
		if got := strings.Join(c.job.Spec.Template.Spec.Containers[0].Command, " "); got != c.want {
			t.Errorf("%s runs %q", c.job.Name, got)
		}
	}
}

// runScript runs a wrapper script with a fake Cinder binary that exits with the given code. It
// returns the exit code of the wrapper, the arguments of the binary, and the termination message.
func runScript(t *testing.T, job *batchv1.Job, binary string, exit int) (code int, args, message string) {
	t.Helper()
	return runCounted(t, job, binary, exit, 0)
}

// runCounted is like runScript. The script that counts volumes exits with its own code.
func runCounted(t *testing.T, job *batchv1.Job, binary string, exit, counted int) (code int, args, message string) {
	t.Helper()
	dir := t.TempDir()
	counter := filepath.Join(dir, "counter")
	if err := os.WriteFile(counter, []byte("#!/bin/sh\nexit "+strconv.Itoa(counted)+"\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	log, term := filepath.Join(dir, "args"), filepath.Join(dir, "termination-log")
	stub := "#!/bin/sh\necho \"$@\" > " + log + "\nexit " + strconv.Itoa(exit) + "\n"
	if err := os.WriteFile(filepath.Join(dir, binary), []byte(stub), 0o755); err != nil {
		t.Fatal(err)
	}
	command := job.Spec.Template.Spec.Containers[0].Command
	script := strings.NewReplacer("/dev/termination-log", term, render.ScriptsDir+"/"+scripts.BackendUsage, counter).Replace(command[2])
	cmd := exec.Command(command[0], append([]string{command[1], script}, command[3:]...)...)
	cmd.Env = []string{"PATH=" + dir}
	if err := cmd.Run(); err != nil {
		exited, ok := errors.AsType[*exec.ExitError](err)
		if !ok {
			t.Fatal(err)
		}
		code = exited.ExitCode()
	}
	read := func(path string) string { raw, _ := os.ReadFile(path); return strings.TrimSpace(string(raw)) }
	return code, read(log), read(term)
}

func TestUpgradeCheck_ReportsItsSeverityAndAlwaysEnds(t *testing.T) {
	c, f := plain()
	for exit, want := range map[int]int{0: 0, 1: 0, 2: 0, 3: 3, 255: 255} {
		code, args, message := runScript(t, workload.DBMigrate(c, f, "2026.1", "2026.2"), "cinder-status", exit)
		if code != want || args != alone+" upgrade check" ||
			message != workload.MigrateMessage+strconv.Itoa(exit) {
			t.Errorf("exit %d becomes %d, args %q, message %q", exit, code, args, message)
		}
	}
}

func TestUpgradeCheck_SeesOnlyTheOptionsOfTheUser(t *testing.T) {
	for variable, extra := range map[string]map[string]map[string]string{
		"OS_DEFAULT__PERIODIC_INTERVAL": {"DEFAULT": {"periodic_interval": "30"}},
		"OS_OSLO_POLICY__POLICY_FILE":   {"oslo_policy": {"policy_file": "/etc/policy.yaml"}},
	} {
		c, f := plain()
		hidden := func() bool {
			env := workload.DBMigrate(c, f, "2026.1", "2026.2").Spec.Template.Spec.Containers[0].Env
			return slices.ContainsFunc(env, func(v corev1.EnvVar) bool { return v.Name == variable })
		}
		if !hidden() {
			t.Errorf("the Job lacks %s, so the check warns of the operator's value", variable)
		}
		if c.Spec.ExtraConfig = extra; hidden() {
			t.Errorf("%s hides the user's value", variable)
		}
	}
}

func TestServiceRemove_CountsVolumesAgain(t *testing.T) {
	c, f := plain()
	const remove = alone + " service remove cinder-volume cinder@nfs-a"
	for name, tc := range map[string]struct {
		withVolumes   bool
		counted, code int
		args          string
	}{
		"nothing is left":               {false, 0, 0, remove},
		"a volume has come":             {false, 10, 10, ""},
		"they cannot be counted":        {false, 1, 1, ""},
		"the detach may ignore volumes": {true, 10, 0, remove},
	} {
		job := workload.ServiceRemove(c, f, backendOf(c, "nfs-a", "uid"), tc.withVolumes)
		if code, args, _ := runCounted(t, job, "cinder-manage", 0, tc.counted); code != tc.code || args != tc.args {
			t.Errorf("%s: exit %d, args %q; want %d, %q", name, code, args, tc.code, tc.args)
		}
	}
}

func TestServiceRemove_AcceptsAnUnknownHost(t *testing.T) {
	c, f := plain()
	for exit, want := range map[int]int{0: 0, 1: 1, 2: 0, 3: 3} {
		code, args, _ := runScript(t, workload.ServiceRemove(c, f, backendOf(c, "nfs-a", "uid"), false), "cinder-manage", exit)
		if code != want || args != alone+" service remove cinder-volume cinder@nfs-a" {
			t.Errorf("exit %d becomes %d, args %q", exit, code, args)
		}
	}
}

func TestJob_IsReplacedWhenItsCommandOrImageChanges(t *testing.T) {
	base := func() (*v1alpha1.Cinder, render.Facts) { return plain() }
	c, f := base()
	if !workload.SameJob(workload.DBSync(c, f), workload.DBSync(c, f)) {
		t.Fatal("one intent gives two Jobs")
	}
	for name, change := range map[string]func(*v1alpha1.Cinder, *render.Facts){
		"image":  func(c *v1alpha1.Cinder, _ *render.Facts) { c.Spec.Image.Tag = "2026.1-p1" },
		"config": func(_ *v1alpha1.Cinder, f *render.Facts) { f.ConfigMapName = "cinder-config-2" },
		"scheduling": func(c *v1alpha1.Cinder, _ *render.Facts) {
			c.Spec.Jobs = &v1alpha1.JobSpec{NodeSelector: map[string]string{"a": "b"}}
		},
	} {
		c2, f2 := base()
		change(c2, &f2)
		if workload.SameJob(workload.DBSync(c, f), workload.DBSync(c2, f2)) {
			t.Errorf("a changed %s gives the same Job", name)
		}
	}
	for name, facts := range map[string]func(*render.Facts){
		"credential": func(f *render.Facts) { f.DBConnectionHash = "other" },
		"release":    func(f *render.Facts) { f.InstalledRelease = "2026.2" },
	} {
		f2 := f
		facts(&f2)
		if !workload.SameJob(workload.DBSync(c, f), workload.DBSync(c, f2)) {
			t.Errorf("a changed %s runs db-sync anew", name)
		}
	}
	for name, job := range map[string]func(render.Facts) *batchv1.Job{
		"db-sync":     func(f render.Facts) *batchv1.Job { return workload.DBSync(c, f) },
		"db-expand":   func(f render.Facts) *batchv1.Job { return workload.DBExpand(c, f, "2026.1", "2026.2") },
		"db-migrate":  func(f render.Facts) *batchv1.Job { return workload.DBMigrate(c, f, "2026.1", "2026.2") },
		"db-contract": func(f render.Facts) *batchv1.Job { return workload.DBContract(c, f, "2026.1", "2026.2") },
	} {
		f2 := f
		f2.DBConnectionHash, f2.MigrationHash = "other", "other"
		if workload.SameJob(job(f), job(f2)) {
			t.Errorf("%s is the same Job with another password", name)
		}
	}
	if workload.SameJob(workload.DBExpand(c, f, "2026.1", "2026.2"), workload.DBExpand(c, f, "2026.2", "2027.1")) {
		t.Error("two upgrades share a Job")
	}
	if workload.SameJob(workload.ServiceRemove(c, f, backendOf(c, "b", "uid-1"), false), workload.ServiceRemove(c, f, backendOf(c, "b", "uid-2"), false)) {
		t.Error("two backends of one name share a Job")
	}
	job := workload.DBExpand(c, f, "2026.1", "2026.2")
	if got := job.Annotations[render.AnnotationRerunKey]; got != "2026.1-2026.2" {
		t.Errorf("the re-run key is %q", got)
	}
}

func TestJob_SucceededRunsAgainOnlyForANewPurpose(t *testing.T) {
	ended := func(job *batchv1.Job, how batchv1.JobConditionType) *batchv1.Job {
		job.Status.Conditions = []batchv1.JobCondition{{Type: how, Status: corev1.ConditionTrue}}
		return job
	}
	formerly := func(job *batchv1.Job) *batchv1.Job {
		delete(job.Annotations, render.AnnotationRerunKey)
		return job
	}
	for name, c := range map[string]struct {
		change func(*v1alpha1.Cinder, *render.Facts)
		live   func(*batchv1.Job) *batchv1.Job
		done   bool
	}{
		"nothing changed":      {done: true},
		"the configuration":    {change: func(_ *v1alpha1.Cinder, f *render.Facts) { f.ConfigMapName = "other" }, done: true},
		"the password":         {change: func(_ *v1alpha1.Cinder, f *render.Facts) { f.MigrationHash = "other" }, done: true},
		"the image":            {change: func(c *v1alpha1.Cinder, _ *render.Facts) { c.Spec.Image.Tag = "2026.1-p1" }},
		"the host":             {change: func(c *v1alpha1.Cinder, _ *render.Facts) { c.Spec.Database.Host = "other" }},
		"the spelling of it":   {change: func(c *v1alpha1.Cinder, _ *render.Facts) { c.Spec.Database.Host += ".cluster.local" }, done: true},
		"the name":             {change: func(c *v1alpha1.Cinder, _ *render.Facts) { c.Spec.Database.Database = "other" }},
		"it failed":            {live: func(j *batchv1.Job) *batchv1.Job { return ended(j, batchv1.JobFailed) }},
		"a Job without a key":  {live: formerly, done: true},
		"and of another image": {live: formerly, change: func(c *v1alpha1.Cinder, _ *render.Facts) { c.Spec.Image.Tag = "2026.1-p1" }},
	} {
		t.Run(name, func(t *testing.T) {
			cr, f := plain()
			cr.Spec.Database.Host = "db.openstack.svc"
			live := ended(workload.DBSync(cr, f), batchv1.JobComplete)
			if c.live != nil {
				live = c.live(live)
			}
			if c.change != nil {
				c.change(cr, &f)
			}
			if got := workload.Done(live, workload.DBSync(cr, f)); got != c.done {
				t.Errorf("done: %t, want %t", got, c.done)
			}
		})
	}
	cr, f := plain()
	if job := ended(workload.ServiceRemove(cr, f, backendOf(cr, "b", "uid"), false), batchv1.JobComplete); workload.Done(job, job) {
		t.Error("a Job without a key of its own is compared by it")
	}
}

func TestJobs_InheritUnsetFieldsOfTheAPI(t *testing.T) {
	c, f := full()
	pod := workload.DBSync(c, f).Spec.Template.Spec
	if pod.PriorityClassName != "high" || pod.NodeSelector["role"] != "control" || len(pod.Tolerations) != 1 ||
		pod.Affinity.NodeAffinity == nil || pod.Affinity.PodAntiAffinity != nil {
		t.Errorf("left out: %+v", pod)
	}
	none := ""
	c.Spec.Jobs = &v1alpha1.JobSpec{
		PriorityClassName: &none, NodeSelector: map[string]string{}, Tolerations: []corev1.Toleration{}, Affinity: &corev1.Affinity{},
	}
	pod = workload.DBSync(c, f).Spec.Template.Spec
	if pod.PriorityClassName != "" || len(pod.NodeSelector) != 0 || len(pod.Tolerations) != 0 || pod.Affinity.NodeAffinity != nil {
		t.Errorf("opted out: %+v", pod)
	}
}

func TestCronJobs_RunCindersOwnCommandIfTheirCorrectionIsDisabled(t *testing.T) {
	for name, want := range map[string]struct {
		render  func(*v1alpha1.Cinder, render.Facts) *batchv1.CronJob
		command string
	}{
		v1alpha1.CorrectionBatchedPurge:    {workload.DBPurge, "cinder-manage " + alone + " db purge 30"},
		v1alpha1.CorrectionPagedUsageAudit: {workload.UsageAudit, "cinder-volume-usage-audit " + alone},
	} {
		c, f := plain()
		f.ScriptKeys = scripts.Keys()
		c.Spec.Notifications = &v1alpha1.NotificationsSpec{UsageAudit: v1alpha1.UsageAuditDaily}
		c.Spec.Corrections = &v1alpha1.CorrectionsSpec{Disabled: []string{name}}
		template := want.render(c, f).Spec.JobTemplate.Spec.Template
		if got := strings.Join(template.Spec.Containers[0].Command, " "); got != want.command {
			t.Errorf("without %s, the Job runs %q", name, got)
		}
		if files := workload.MountedKeys(template, render.ScriptFilesName(c.Name)); len(files) > 0 {
			t.Errorf("without %s, the Job mounts %v", name, files)
		}
	}
}

func TestDBPurge_FollowsTheSpecAndHasADeadline(t *testing.T) {
	c, f := plain()
	cron := workload.DBPurge(c, f)
	job := cron.Spec.JobTemplate
	if cron.Spec.ConcurrencyPolicy != batchv1.ForbidConcurrent || *job.Spec.ActiveDeadlineSeconds != 3600 ||
		cron.Spec.Schedule != "1 0 * * *" || *cron.Spec.Suspend || job.Labels[render.LabelInstance] != "cinder" {
		t.Errorf("got %+v", cron.Spec)
	}
	if got := strings.Join(job.Spec.Template.Spec.Containers[0].Command, " "); got != "/etc/cinder/scripts/cinder_jobs/purge.py "+alone+" db purge 30" {
		t.Errorf("runs %q", got)
	}
	c, f = full()
	if cron := workload.DBPurge(c, f); cron.Spec.Schedule != "@weekly" || !*cron.Spec.Suspend {
		t.Errorf("the settings are not taken: %+v", cron.Spec)
	}
}

func backendOf(c *v1alpha1.Cinder, name string, uid types.UID) *v1alpha1.CinderBackend {
	b := &v1alpha1.CinderBackend{Spec: v1alpha1.CinderBackendSpec{CinderRef: v1alpha1.CinderRefSpec{Name: c.Name}}}
	b.Name, b.UID = name, uid
	return b
}

// A LimitRange can limit the ratio of the limit to the request.
func TestDataCheck_HasTheResourcesOfAllJobs(t *testing.T) {
	c, f := rendertest.Cinder(), rendertest.Facts()
	own := corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("1Gi")}
	for want, jobs := range map[string]*v1alpha1.JobSpec{
		workload.AuditMemory: nil, "1Gi": {Resources: &corev1.ResourceRequirements{Requests: own, Limits: own}},
	} {
		c.Spec.Jobs = jobs
		job, err := workload.DataCheck(c, f, "check", "key", workload.Scheduler(c, f), workload.AuditRequest{})
		if err != nil {
			t.Fatal(err)
		}
		if got := job.Spec.Template.Spec.Containers[0].Resources; got.Requests.Memory().String() != want || got.Limits.Memory().String() != want {
			t.Errorf("the Job has %v, want %s as request and limit", got, want)
		}
	}
}
