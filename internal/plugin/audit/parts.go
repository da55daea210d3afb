// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package audit

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// part is what one Job checks.
type part struct {
	workload.AuditRequest

	// title is the part in a message.
	title string
	// service is the Deployment that has the credentials and the mounts.
	service *appsv1.Deployment
	// backend is nil unless the part checks volumes.
	backend *v1alpha1.CinderBackend
	report  report
}

// plan returns the parts of a Cinder that a Job can check, and a line for each other one.
func plan(s *inspect.Subject) (parts []*part, unchecked []string) {
	c := s.Cinder
	if s.On == nil || len(s.Deployments) == 0 {
		if len(s.Unseen) > 0 {
			return nil, []string{"everything: " + strings.Join(s.Unseen, "; ")}
		}
		return nil, []string{fmt.Sprintf("everything: the Cinder has no services; see why: kubectl cinder status %s -n %s", c.Name, c.Namespace)}
	}
	deployment := func(name string) *appsv1.Deployment {
		if i := slices.IndexFunc(s.Deployments, func(d appsv1.Deployment) bool { return d.Name == name }); i >= 0 {
			return &s.Deployments[i]
		}
		return nil
	}
	services := slices.DeleteFunc(slices.Clone(c.Status.EffectiveBackupServices()), func(b v1alpha1.BackupServiceStatus) bool {
		return deployment(render.BackupReplica(c.Name, b.AvailabilityZone).Name()) == nil
	})
	shared := workload.AuditRequest{
		Backends: workload.BackendsByService(s.Backends),
		Stopped:  c.Status.Stop != nil && c.Status.Stop.StoppedAt != nil,
	}
	for _, b := range services {
		shared.Targets = append(shared.Targets, workload.AuditTargetOf(b.AvailabilityZone))
	}
	add := func(name, title, service string, backend *v1alpha1.CinderBackend) {
		p := &part{AuditRequest: shared, title: title, service: deployment(service), backend: backend}
		if p.Part = name; backend != nil {
			p.Backend = backend.Name
		}
		if p.service == nil {
			unchecked = append(unchecked, fmt.Sprintf("%s: there is no Deployment %s on %s", title, service, s.On))
			return
		}
		// The scheduler keeps its configuration when only the login at Keystone changes, but this part asks Nova.
		if api := deployment(c.Name); name == workload.AuditDatabase && api != nil {
			p.service = workload.WithConfigOf(p.service, api)
		}
		parts = append(parts, p)
	}
	add(workload.AuditDatabase, "quotas and attachments", render.SchedulerName(c.Name), nil)
	for i := range s.Backends {
		b := &s.Backends[i]
		if title := "backend " + b.Name; b.Spec.Type == v1alpha1.CinderBackendTypeRBD || b.Spec.Type == v1alpha1.CinderBackendTypeNFS {
			add(workload.AuditVolumes, title, render.VolumeName(c.Name, b.Name), b)
		} else {
			unchecked = append(unchecked, fmt.Sprintf("%s: the audit reads only the types RBD and NFS, and not %s", title, b.Spec.Type))
		}
	}
	for _, target := range shared.Targets {
		title := "backups"
		if target.Zone != "" {
			title += " of zone " + target.Zone
		}
		// With several objects for one zone, only the configuration of the pod tells which one is in use.
		all := slices.DeleteFunc(slices.Clone(s.BackupBackends), func(b v1alpha1.CinderBackupBackend) bool { return b.Zone() != target.Zone })
		if len(all) == 1 && all[0].Spec.Type != v1alpha1.CinderBackupBackendTypeRBD && all[0].Spec.Type != v1alpha1.CinderBackupBackendTypeNFS {
			unchecked = append(unchecked, fmt.Sprintf("%s: the audit reads only the types RBD and NFS, and not %s", title, all[0].Spec.Type))
			continue
		}
		shared.Target = target
		add(workload.AuditBackups, title, render.BackupReplica(c.Name, target.Zone).Name(), nil)
	}
	if len(s.Backends) == 0 && len(s.Unseen) > 0 {
		unchecked = append(unchecked, "backends: "+strings.Join(s.Unseen, "; "))
	}
	return parts, unchecked
}

// newPod returns the pod that checks a part.
func newPod(c *v1alpha1.Cinder, p *part, tokenSHA256 string, memory resource.Quantity) (*corev1.PodTemplateSpec, error) {
	task := p.AuditRequest
	task.TokenSHA256 = tokenSHA256
	template, err := workload.AuditPod(c, p.service, task, memory)
	if err != nil {
		return nil, err
	}
	// The operator must not count the pod as one of its own.
	delete(template.Labels, render.LabelManagedBy)
	return template, nil
}
