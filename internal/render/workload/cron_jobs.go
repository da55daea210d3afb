// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"slices"
	"strconv"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/scripts"
)

// DBPurge renders the CronJob that purges rows which Cinder marked as deleted long ago.
func DBPurge(c *v1alpha1.Cinder, f render.Facts) *batchv1.CronJob {
	settings := c.Spec.EffectiveDBPurge()
	intent := jobIntent{name: render.DBPurgeName(c.Name), command: manage("db", "purge", strconv.Itoa(int(settings.RetentionDays))), deadline: 3600}
	purge := cronJob(c, f, settings.Schedule, corrected(c, intent, v1alpha1.CorrectionBatchedPurge, scripts.Purge))
	// A volume that names the row of a removed service would make each purge fail.
	pod := &purge.Spec.JobTemplate.Spec.Template.Spec
	repair := pod.Containers[0].DeepCopy()
	repair.Name = "update-service"
	repair.Command = manage("volume", "update_service")
	pod.InitContainers = []corev1.Container{*repair}
	purge.Spec.Suspend = new(settings.Suspend)
	return purge
}

// usagePeriods has Cinder's name of each period, a schedule shortly after its end, and the seconds that a run may wait for
// the bus. A retry in the next period would report that one.
var usagePeriods = map[v1alpha1.UsageAuditPeriod]struct {
	name, schedule string
	deadline       int64
}{
	v1alpha1.UsageAuditHourly:  {"hour", "5 * * * *", 50 * 60},
	v1alpha1.UsageAuditDaily:   {"day", "5 0 * * *", 23 * 3600},
	v1alpha1.UsageAuditMonthly: {"month", "5 0 1 * *", 27 * 24 * 3600},
}

// UsageAudit renders the CronJob that reports the usage of the last complete period.
func UsageAudit(c *v1alpha1.Cinder, f render.Facts) *batchv1.CronJob {
	period := usagePeriods[c.Spec.UsageAudit()]
	intent := jobIntent{
		name:     render.UsageAuditName(c.Name),
		command:  append([]string{"cinder-volume-usage-audit"}, sharedConfAlone()...),
		env:      append(connections(c), corev1.EnvVar{Name: "OS_DEFAULT__VOLUME_USAGE_AUDIT_PERIOD", Value: period.name}),
		deadline: period.deadline,
	}
	audit := cronJob(c, f, period.schedule, corrected(c, intent, v1alpha1.CorrectionPagedUsageAudit, scripts.UsageAudit))
	audit.Spec.TimeZone = new("Etc/UTC")
	return audit
}

// corrected replaces Cinder's program with a script that takes the same arguments, unless the spec disables that correction.
func corrected(c *v1alpha1.Cinder, intent jobIntent, correction, script string) jobIntent {
	if !slices.Contains(c.Spec.DisabledCorrections(), correction) {
		intent.script, intent.command[0] = script, render.ScriptsDir+"/"+script
	}
	return intent
}

// cronJob starts no run while the previous one is active. So the intent needs a deadline, which also makes a run
// that hangs visible.
func cronJob(c *v1alpha1.Cinder, f render.Facts, schedule string, intent jobIntent) *batchv1.CronJob {
	template := job(c, f, intent)
	return &batchv1.CronJob{
		APIVersion: "batch/v1", Kind: "CronJob",
		ObjectMeta: meta(c, intent.name, render.Labels(c.Name, render.ComponentJob)),
		Spec: batchv1.CronJobSpec{
			Schedule:          schedule,
			ConcurrencyPolicy: batchv1.ForbidConcurrent,
			// A stop sets the field, so the start must reset it.
			Suspend: new(false),
			JobTemplate: batchv1.JobTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: template.Labels},
				Spec:       template.Spec,
			},
		},
	}
}
