// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package audit

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/render"
)

// The values of request.Part.
const (
	partVolumes  = "volumes"
	partBackups  = "backups"
	partDatabase = "database"
)

// request is the task of a Job. Request in main.py explains the fields.
type request struct {
	Part             string            `json:"part"`
	Backend          string            `json:"backend"`
	Backends         map[string]string `json:"backends"`
	HasBackupService bool              `json:"has_backup_service"`
	MessageFile      string            `json:"message_file"`
	Port             int32             `json:"port"`
	TokenSHA256      string            `json:"token_sha256"`
}

// part is what one Job checks.
type part struct {
	request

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
		return nil, []string{fmt.Sprintf("everything: the Cinder has no services yet; see why: kubectl cinder status %s -n %s", c.Name, c.Namespace)}
	}
	deployment := func(name string) *appsv1.Deployment {
		if i := slices.IndexFunc(s.Deployments, func(d appsv1.Deployment) bool { return d.Name == name }); i >= 0 {
			return &s.Deployments[i]
		}
		return nil
	}
	backups := deployment(render.BackupName(c.Name))
	shared := request{Backends: backendsByService(s.Backends), HasBackupService: backups != nil}
	add := func(name, title, service string, backend *v1alpha1.CinderBackend) {
		p := &part{request: shared, title: title, service: deployment(service), backend: backend}
		if p.Part = name; backend != nil {
			p.Backend = backend.Name
		}
		if p.service == nil {
			unchecked = append(unchecked, fmt.Sprintf("%s: there is no Deployment %s on %s", title, service, s.On))
			return
		}
		parts = append(parts, p)
	}
	add(partDatabase, "quotas and attachments", render.SchedulerName(c.Name), nil)
	for i := range s.Backends {
		b := &s.Backends[i]
		if title := "backend " + b.Name; b.Spec.Type == v1alpha1.CinderBackendTypeRBD || b.Spec.Type == v1alpha1.CinderBackendTypeNFS {
			add(partVolumes, title, render.VolumeName(c.Name, b.Name), b)
		} else {
			unchecked = append(unchecked, fmt.Sprintf("%s: the audit reads only the types RBD and NFS, and not %s", title, b.Spec.Type))
		}
	}
	if backups != nil {
		// With several targets, only the configuration of the pod tells which one is in use.
		if all := s.BackupBackends; len(all) == 1 && all[0].Spec.Type != v1alpha1.CinderBackupBackendTypeRBD && all[0].Spec.Type != v1alpha1.CinderBackupBackendTypeNFS {
			unchecked = append(unchecked, fmt.Sprintf("backups: the audit reads only the types RBD and NFS, and not %s", all[0].Spec.Type))
		} else {
			add(partBackups, "backups", backups.Name, nil)
		}
	}
	if len(s.Backends) == 0 && len(s.Unseen) > 0 {
		unchecked = append(unchecked, "backends: "+strings.Join(s.Unseen, "; "))
	}
	return parts, unchecked
}

// backendsByService returns the names of the backends by the host of their first replica, and by their cluster.
func backendsByService(backends []v1alpha1.CinderBackend) map[string]string {
	byService := map[string]string{}
	for i := range backends {
		b := &backends[i]
		byService[b.ServiceHost()] = b.Name
		if names := b.EffectiveNames(); names.Cluster != "" {
			byService[names.Cluster+"@"+names.Section] = b.Name
		}
	}
	return byService
}
