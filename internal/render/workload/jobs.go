// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/scripts"
)

// ContainerJob is the name of the container in every Job.
const ContainerJob = "cinder-manage"

// backoffLimit is the number of retries of a Job.
const backoffLimit int32 = 4

// MigrateMessage is the start of the termination message of the migrate Job. The exit code of the
// upgrade check follows.
const MigrateMessage = "cinder-status upgrade check exit "

// migrateScript runs the upgrade check and accepts the exit codes 0 to 2. 0 means success and 1
// means a warning. 2 means a failed check that the services repair on their own.
const migrateScript = `cinder-status "$@" upgrade check
rc=$?
printf '` + MigrateMessage + `%s' "$rc" > /dev/termination-log
[ "$rc" -le 2 ] && exit 0
exit "$rc"
`

// ServerLimitsFormat is the termination message of a db-sync Job on a server that is not managed. A
// max_user_connections of 0 means no limit. The message is empty if the Job could not ask.
const ServerLimitsFormat = "max_connections=%d max_user_connections=%d"

// syncScript runs its arguments, and then asks the server for its limits. That question never fails
// the Job. Its errors are dropped, because they may quote the URL with the password.
const syncScript = `"$@" || exit
` + render.ScriptsDir + "/" + scripts.ServerLimits + ` 2>/dev/null >/dev/termination-log
exit 0
`

// serviceRemoveScript removes a volume service from the service registry. It accepts exit code 2:
// older releases return it if the host is not registered, and then nothing is left to remove.
const serviceRemoveScript = `host=$1
shift
cinder-manage "$@" service remove cinder-volume "$host"
rc=$?
[ "$rc" -eq 2 ] && exit 0
exit "$rc"
`

// recountScript counts the volumes once more and stops the service-remove Job if it finds any. The
// scheduler may have chosen the host just before its service was disabled, so a volume can arrive
// after the first count.
const recountScript = backendUsage + ` "$@" || exit
`

// backendUsage is the path of the script that counts the volumes and snapshots on a host.
const backendUsage = render.ScriptsDir + "/" + scripts.BackendUsage

// checkHeartbeats is the path of the script that looks for other services in a database.
const checkHeartbeats = render.ScriptsDir + "/" + scripts.CheckHeartbeats

// exitInUse is the exit code of backendUsage if the host still has volumes or snapshots, of checkHeartbeats if it finds
// any, of checkSchema for another schema, and of a setup Job that refuses an item. A retry would give the same result. So the
// Job fails at once, with the reason batchv1.JobReasonPodFailurePolicy.
const exitInUse int32 = 10

// detachDeadline is the number of seconds that a Job may take while a backend is detached. A Job
// that hangs or never gets a pod must not block the deletion forever. Both Jobs can safely run
// again.
const detachDeadline int64 = 600

// DBSync renders the Job that applies all pending schema migrations. After the Job succeeded, it
// runs again only for another image or another database. This Job and the Jobs of an upgrade have
// no deadline, because an interrupted schema migration may not be repeatable.
// With allowed states, the Job migrates no schema in another state: see RefusedSchema.
func DBSync(c *v1alpha1.Cinder, f render.Facts, allowed ...v1alpha1.SchemaState) *batchv1.Job {
	intent := syncIntent(c, f).onlyWith(allowed...)
	if slices.Equal(allowed, []v1alpha1.SchemaState{v1alpha1.SchemaCurrent}) {
		intent.annotations[annotationKeepsSchema] = "true"
	}
	return job(c, f, intent)
}

const annotationKeepsSchema = "cinder.c5c3.io/keeps-schema"

// KeepsSchema reports whether a Job of DBSync runs only on a schema that needs no migration.
func KeepsSchema(j *batchv1.Job) bool { return j.Annotations[annotationKeepsSchema] != "" }

// FirstDBSync is DBSync for a database that the services have not used yet. The Job migrates nothing while
// the database has a service with a heartbeat, except on ownHosts. It then fails at once: see FoundHeartbeats.
// lastCheck distinguishes the Job from one that has failed in this way.
func FirstDBSync(c *v1alpha1.Cinder, f render.Facts, ownHosts []string, lastCheck string) *batchv1.Job {
	intent := syncIntent(c, f)
	intent.script = scripts.CheckHeartbeats
	intent.command = append([]string{checkHeartbeats, strings.Join(ownHosts, ",")}, intent.command...)
	if c.Status.InstalledRelease == "" && !SkipsImageCheck(c) {
		intent.command = afterImageCheck(append(CinderFeatures(c, f), ReleaseFeature(c.Spec.OpenStackRelease)), intent.command...)
	}
	intent.failsAtOnce = []int32{exitInUse}
	if lastCheck != "" {
		intent.annotations[render.AnnotationLastCheck] = lastCheck
	}
	return job(c, f, intent)
}

// FoundHeartbeats reports whether a Job of FirstDBSync failed because other services use the database.
func FoundHeartbeats(j *batchv1.Job) bool { return failedAtOnce(j) }

func syncIntent(c *v1alpha1.Cinder, f render.Facts) jobIntent {
	database, _ := address.DatabaseID(c)
	intent := jobIntent{
		name: render.DBSyncName(c.Name), command: manage("db", "sync"),
		rerun: c.Spec.Image.Reference() + " " + database, env: migration(c), annotations: connectsWith(f.MigrationHash),
	}
	if !c.Spec.Database.Managed() {
		intent.script = scripts.ServerLimits
		intent.command = append([]string{"/bin/sh", "-c", syncScript, "db-sync"}, intent.command...)
	}
	return intent
}

// connectsWith returns an annotation with the digest of the database URL. A failed Job is replaced
// when the URL changes, for example after the user corrects the password.
func connectsWith(digest string) map[string]string {
	return map[string]string{render.AnnotationDBConnectionHash: digest}
}

// DBExpand renders the Job for the expand phase of an upgrade. Cinder has no separate command for
// this phase, so the Job runs `db sync`. It fills no empty database.
func DBExpand(c *v1alpha1.Cinder, f render.Facts, installed, target string) *batchv1.Job {
	return job(c, f, jobIntent{
		name: render.DBExpandName(c.Name), command: manage("db", "sync"), rerun: installed + "-" + target,
		annotations: connectsWith(f.DBConnectionHash),
	}.onlyWith(v1alpha1.SchemaCurrent, v1alpha1.SchemaOlder))
}

// DBMigrate renders the Job for the migrate phase of an upgrade. The Job runs the upgrade check and
// writes its exit code to the termination message.
func DBMigrate(c *v1alpha1.Cinder, f render.Facts, installed, target string) *batchv1.Job {
	return job(c, f, jobIntent{
		name:    render.DBMigrateName(c.Name),
		command: append([]string{"/bin/sh", "-c", migrateScript, "db-migrate"}, sharedConfAlone()...),
		rerun:   installed + "-" + target, annotations: connectsWith(f.DBConnectionHash),
		env: upgradeCheckEnv(c),
	})
}

// upgradeCheckEnv hides two options of the operator from the upgrade check, which warns of any
// periodic_interval but 60 and of a policy file that does not exist. It still sees the user's values.
func upgradeCheckEnv(c *v1alpha1.Cinder) []corev1.EnvVar {
	env := credentials(c)
	if _, set := c.Spec.ExtraConfig["DEFAULT"]["periodic_interval"]; !set {
		env = append(env, corev1.EnvVar{Name: "OS_DEFAULT__PERIODIC_INTERVAL", Value: "60"})
	}
	if _, set := c.Spec.ExtraConfig["oslo_policy"]["policy_file"]; !set {
		env = append(env, corev1.EnvVar{Name: "OS_OSLO_POLICY__POLICY_FILE", Value: "/dev/null"})
	}
	return env
}

// DBContract renders the Job for the contract phase of an upgrade.
func DBContract(c *v1alpha1.Cinder, f render.Facts, installed, target string) *batchv1.Job {
	return job(c, f, jobIntent{
		name: render.DBContractName(c.Name), command: manage("db", "online_data_migrations"), rerun: installed + "-" + target,
		annotations: connectsWith(f.DBConnectionHash),
	})
}

// BackendUsage renders the Job that disables the volume service of a backend and counts its volumes
// and snapshots. The Job succeeds if it finds none. Otherwise it fails with the reason
// batchv1.JobReasonPodFailurePolicy, and the termination message contains the numbers. The Job
// counts again when rerun changes.
func BackendUsage(c *v1alpha1.Cinder, f render.Facts, b *v1alpha1.CinderBackend, rerun string) *batchv1.Job {
	return job(c, f, jobIntent{
		name:        render.BackendUsageName(c.Name, b.Name),
		command:     append([]string{backendUsage, b.ServiceHost()}, sharedConfAlone()...),
		script:      scripts.BackendUsage,
		rerun:       rerun,
		annotations: map[string]string{render.AnnotationCountedBackendUID: string(b.UID)},
		deadline:    detachDeadline,
		failsAtOnce: []int32{exitInUse},
	})
}

// ServiceRemove renders the Job that removes the volume service of a backend from the service
// registry. The UID of the CinderBackend distinguishes the Job from the Job of a
// deleted backend with the same name. If withVolumes is false, the Job first counts again, and
// fails in the same way as BackendUsage if it finds volumes or snapshots.
func ServiceRemove(c *v1alpha1.Cinder, f render.Facts, b *v1alpha1.CinderBackend, withVolumes bool) *batchv1.Job {
	script, counter := recountScript+serviceRemoveScript, scripts.BackendUsage
	if withVolumes {
		script, counter = serviceRemoveScript, ""
	}
	return job(c, f, jobIntent{
		name: render.ServiceRemoveName(c.Name, b.Name),
		command: append([]string{
			"/bin/sh", "-c", script, "service-remove", b.ServiceHost(),
		}, sharedConfAlone()...),
		script:      counter,
		env:         busEnv(c, f),
		annotations: map[string]string{render.AnnotationBackendUID: string(b.UID)},
		deadline:    detachDeadline,
		failsAtOnce: []int32{exitInUse},
	})
}

// BackupCleanup renders the Job that removes a backup service from the service registry.
func BackupCleanup(c *v1alpha1.Cinder, f render.Facts, host string) *batchv1.Job {
	return job(c, f, jobIntent{
		name: render.BackupCleanupName(c.Name), command: manage("service", "remove", ContainerBackup, host), deadline: detachDeadline,
	})
}

// FoundVolumes reports whether a Job of BackendUsage or ServiceRemove failed because the host still
// has volumes or snapshots.
func FoundVolumes(j *batchv1.Job) bool { return failedAtOnce(j) }

// failedAtOnce reports whether a Job has ended with an exit code that allows no retry.
func failedAtOnce(j *batchv1.Job) bool {
	failure := jobstatus.Failure(j)
	return failure != nil && failure.Reason == batchv1.JobReasonPodFailurePolicy
}

func manage(args ...string) []string {
	return slices.Concat([]string{"cinder-manage"}, sharedConfAlone(), args)
}

// jobIntent contains the differences between the Jobs.
type jobIntent struct {
	name    string
	command []string
	// script is the program of package scripts that the command runs, if any.
	script string
	// rerun is the reason for which the Job runs. A Job that succeeded runs again only when rerun
	// changes. If rerun is empty, the Job runs again after every change of its pod template or
	// annotations.
	rerun string
	// env are the environment variables. The default is the result of credentials.
	env         []corev1.EnvVar
	annotations map[string]string
	// deadline is the maximum duration of the Job in seconds. Zero is for a Job that must not be interrupted.
	deadline int64
	// failsAtOnce are the exit codes after which the Job fails without a retry.
	failsAtOnce []int32
	// unconfigured leaves out the configuration, the credentials and the certificates.
	unconfigured bool
	// adminSecret is the name of a Secret to mount at render.KeystoneAdminDir, if it exists.
	adminSecret string
	// storage adds the mounts of a Job that opens volumes.
	storage func(*mounts)
}

func job(c *v1alpha1.Cinder, f render.Facts, intent jobIntent) *batchv1.Job {
	// A Job reads only cinder.conf. With the whole ConfigMap, its pod template does not depend on the keys.
	m := podMounts(c, f)
	if intent.unconfigured {
		m = &mounts{owners: map[string]pathOwner{}}
		m.add(volumeState, render.StateDir, false, emptyDir())
		m.add(volumeTemp, render.TempDir, false, emptyDir())
	}
	if intent.script != "" {
		m.addScripts(c, f, scripts.Pod{Component: v1alpha1.ComponentJob, Script: intent.script})
	}
	if intent.adminSecret != "" {
		source := secret(intent.adminSecret)
		source.Secret.Optional = new(true)
		m.add(volumeKeystoneAdmin, render.KeystoneAdminDir, true, source)
	}
	if intent.storage != nil {
		intent.storage(m)
	}
	settings := c.Spec.EffectiveJob()
	if intent.env == nil {
		intent.env = credentials(c)
	}
	if f.Staged {
		intent.env = withoutServiceUser(c, intent.env)
	}
	container := corev1.Container{
		Name:         ContainerJob,
		Command:      intent.command,
		Env:          intent.env,
		Resources:    settings.Resources,
		VolumeMounts: m.mounts,
	}
	finishContainer(c, f, &container)

	annotations := map[string]string{}
	maps.Copy(annotations, intent.annotations)
	if intent.rerun != "" {
		annotations[render.AnnotationRerunKey] = intent.rerun
	}
	rendered := &batchv1.Job{
		APIVersion: "batch/v1", Kind: "Job",
		ObjectMeta: meta(c, intent.name, render.Labels(c.Name, render.ComponentJob)),
		Spec: batchv1.JobSpec{
			BackoffLimit: new(backoffLimit),
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: render.Labels(c.Name, render.ComponentJob)},
				Spec: corev1.PodSpec{
					// With this policy each retry gets its own pod, so the exit code and the
					// message of every attempt stay readable.
					RestartPolicy:     corev1.RestartPolicyNever,
					PriorityClassName: settings.PriorityClassName,
					NodeSelector:      settings.NodeSelector,
					Tolerations:       settings.Tolerations,
					Affinity:          settings.Affinity,
					Containers:        []corev1.Container{container},
					Volumes:           m.volumes,
				},
			},
		},
	}
	finishPod(c, v1alpha1.ComponentJob, &rendered.Spec.Template)
	if intent.deadline > 0 {
		rendered.Spec.ActiveDeadlineSeconds = new(intent.deadline)
	}
	rendered.Spec.PodFailurePolicy = failurePolicy(intent.failsAtOnce)
	if intent.deadline == 0 {
		refuseAutoscalers(&rendered.Spec.Template)
	}
	rendered.Annotations = annotations
	annotations[render.AnnotationJobHash] = jobHash(rendered)
	return rendered
}

// failurePolicy does not count an eviction as a failure. With any policy, the Job also starts a new pod only after
// the last one has ended.
func failurePolicy(failsAtOnce []int32) *batchv1.PodFailurePolicy {
	policy := &batchv1.PodFailurePolicy{Rules: []batchv1.PodFailurePolicyRule{{
		Action:          batchv1.PodFailurePolicyActionIgnore,
		OnPodConditions: []batchv1.PodFailurePolicyOnPodConditionsPattern{{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue}},
	}}}
	if len(failsAtOnce) > 0 {
		policy.Rules = append(policy.Rules, batchv1.PodFailurePolicyRule{
			Action: batchv1.PodFailurePolicyActionFailJob,
			OnExitCodes: &batchv1.PodFailurePolicyOnExitCodesRequirement{
				ContainerName: new(ContainerJob), Operator: batchv1.PodFailurePolicyOnExitCodesOpIn, Values: failsAtOnce,
			},
		})
	}
	return policy
}

// refuseAutoscalers asks them not to evict a pod whose work must not be interrupted. The user's annotations win.
func refuseAutoscalers(template *corev1.PodTemplateSpec) {
	annotations := map[string]string{
		"cluster-autoscaler.kubernetes.io/safe-to-evict":     "false",
		"karpenter.sh/do-not-disrupt":                        "true",
		"descheduler.alpha.kubernetes.io/prefer-no-eviction": "true",
	}
	maps.Copy(annotations, template.Annotations)
	template.Annotations = annotations
}

// jobHash returns a digest of the annotations and the immutable fields of a Job. So a Job with another digest must be replaced.
func jobHash(j *batchv1.Job) string {
	// json.Marshal sorts the keys of maps, so equal Jobs give equal bytes.
	raw, err := json.Marshal(struct {
		Annotations map[string]string
		Template    corev1.PodTemplateSpec
		Policy      *batchv1.PodFailurePolicy
	}{j.Annotations, j.Spec.Template, j.Spec.PodFailurePolicy})
	if err != nil {
		// These types can always be marshaled.
		panic(fmt.Sprintf("write the pod template of a Job: %v", err))
	}
	return render.Digest(string(raw))
}

// SameJob reports whether a live Job was rendered with the same pod template and annotations as
// intent.
func SameJob(live, intent *batchv1.Job) bool {
	return live.Annotations[render.AnnotationJobHash] == intent.Annotations[render.AnnotationJobHash]
}

// Done reports whether a live Job has already succeeded for the same reason as intent, see
// AnnotationRerunKey. The pod template may have changed since.
func Done(live, intent *batchv1.Job) bool {
	want, ok := intent.Annotations[render.AnnotationRerunKey]
	if !ok || !jobstatus.Succeeded(live) {
		return false
	}
	if was, ok := live.Annotations[render.AnnotationRerunKey]; ok {
		return was == want
	}
	// Earlier versions of the operator did not set this annotation on the db-sync Job. They ran the
	// Job again only for another image. An admission policy may have pinned the image to a digest.
	was, is := OwnContainer(&live.Spec.Template.Spec).Image, OwnContainer(&intent.Spec.Template.Spec).Image
	return was == is || strings.HasPrefix(was, is+"@")
}
