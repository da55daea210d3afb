// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"fmt"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/labels"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/scripts"
)

// checkSchema is the path of the script that compares the schema of the database with that of the image.
const checkSchema = render.ScriptsDir + "/" + scripts.CheckSchema

// onlyWith returns an intent whose command runs only if the schema has one of these states. Without states, it always runs.
func (i jobIntent) onlyWith(allowed ...v1alpha1.SchemaState) jobIntent {
	if len(allowed) == 0 {
		return i
	}
	var states []string
	for _, state := range allowed {
		states = append(states, string(state))
	}
	i.command = append([]string{checkSchema, strings.Join(states, ",")}, i.command...)
	i.script, i.failsAtOnce = scripts.CheckSchema, []int32{exitInUse}
	return i
}

// DBCheck renders the Job that succeeds if the schema has one of the allowed states. It writes nothing. Another key
// runs it again.
func DBCheck(c *v1alpha1.Cinder, f render.Facts, key string, allowed ...v1alpha1.SchemaState) *batchv1.Job {
	intent := syncIntent(c, f)
	intent.name = render.DBCheckName(c.Name)
	// The script takes the options of the connection from the command.
	intent.command = append([]string{"true"}, sharedConfAlone()...)
	intent.rerun = fmt.Sprint(intent.rerun, " ", key, " ", allowed)
	return job(c, f, intent.onlyWith(allowed...))
}

// RefusedSchema reports whether a Job with allowed states has found another one. Its termination message is that state.
func RefusedSchema(j *batchv1.Job) bool { return FoundVolumes(j) }

// SchemaID identifies the image and the database that a reporter compares. Its report repeats the ID, so the hub can ignore the
// report of an earlier pod.
func SchemaID(c *v1alpha1.Cinder, f render.Facts) string {
	return render.Digest(c.Spec.Image.Reference(), f.DBConnectionHash)[:16]
}

// DBBackup renders one run of the user's CronJob. Its pod is the user's, so it gets no label or setting of the Cinder.
func DBBackup(c *v1alpha1.Cinder, name string, cron *batchv1.CronJob) *batchv1.Job {
	template := cron.Spec.JobTemplate.DeepCopy()
	own := map[string]string{render.AnnotationCopiedFrom: cron.Name, render.AnnotationRerunKey: name}
	run := &batchv1.Job{
		APIVersion: "batch/v1", Kind: "Job",
		ObjectMeta: meta(c, name, labels.Merge(template.Labels, render.CommonLabels(c.Name))),
		Spec:       template.Spec,
	}
	run.Annotations = labels.Merge(template.Annotations, own)
	removeDuplicates(&run.Spec.Template.Spec)
	// The status names the Job, and its log says where the backup is.
	run.Spec.TTLSecondsAfterFinished = nil
	run.Annotations[render.AnnotationJobHash] = jobHash(run)
	return run
}
