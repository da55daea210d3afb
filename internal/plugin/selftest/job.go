// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package selftest

import (
	"fmt"

	"c5c3.io/cinder-operator/internal/plugin/tempjob"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// newJob renders the Job from the pod template of the purge. That template has the image, the
// configuration, the credentials and the pod settings that the operator gives to Jobs, whichever
// version of the operator runs.
func (r *run) newJob() *tempjob.Job {
	c, purge := r.s.Cinder, r.purge
	template := purge.Spec.JobTemplate.Spec.Template.DeepCopy()
	container := workload.OwnContainer(&template.Spec)
	if len(r.types) > 0 {
		container.Env = append(container.Env, workload.JSONVariable("TEST_VOLUME_TYPES", r.types))
	}
	test := workload.VolumeTest{Host: fmt.Sprintf("%s.%s.svc", c.Name, c.TargetNamespace()), Certificate: r.apiCertificate(), Backends: r.backends, Step: r.step}
	test.RunIn(c, container)
	job := tempjob.New(r.s, "test", render.LabelTestRun, template, workload.VolumeTestTime(r.step, r.volumes()))
	job.OwnerReferences = tempjob.OwnedBy("batch/v1", "CronJob", purge)
	return job
}

// apiCertificate returns the name of the Secret with the certificate of the API, or an empty string.
func (r *run) apiCertificate() string {
	for i := range r.s.Deployments {
		if d := &r.s.Deployments[i]; d.Name == r.s.Cinder.Name {
			return workload.MountedAPICertificate(d.Spec.Template)
		}
	}
	return ""
}
