// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package inspect

import (
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/render"
)

// ServiceHelp explains the argument SERVICE in a help text.
const ServiceHelp = "SERVICE is api, scheduler, volume-BACKEND, backup, backup-ZONE or reporter."

// ReadServices reads a Cinder in the namespace of the command, and fails unless it sees its Deployments.
func ReadServices(ctx context.Context, env *cli.Env, name string) (*Subject, *cli.Cluster, error) {
	namespace, err := env.Namespace()
	if err != nil {
		return nil, nil, err
	}
	hub, err := env.Hub()
	if err != nil {
		return nil, nil, err
	}
	s, err := Read(ctx, env, hub, client.ObjectKey{Namespace: namespace, Name: name})
	switch {
	case err != nil:
		return nil, nil, err
	case len(s.Deployments) > 0:
		return s, hub, nil
	case len(s.Unseen) > 0:
		return nil, nil, fmt.Errorf("read the services of Cinder %s/%s: %s%s", namespace, name, strings.Join(s.Unseen, "; "), s.ContextHint(env))
	}
	return nil, nil, fmt.Errorf("Cinder %[1]s/%[2]s has no services; see why: kubectl cinder status %[2]s -n %[1]s", namespace, name)
}

// ContextHint ends a message about a missing permission. It is empty if the command uses the user's own credentials.
func (s *Subject) ContextHint(env *cli.Env) string {
	if s.ClusterName() == "" || env.TargetContext != "" {
		return ""
	}
	return ". To use your own credentials, name your context for that cluster, such as --target-context " + s.ClusterName()
}

// Service returns the Deployments of a service. A volume or backup service has one for each replica.
func (s *Subject) Service(name string) ([]appsv1.Deployment, error) {
	var found []appsv1.Deployment
	var names []string
	for _, d := range s.Deployments {
		service := s.serviceOf(&d)
		if service == name {
			found = append(found, d)
		}
		names = append(names, service)
	}
	if len(found) == 0 {
		slices.Sort(names)
		return nil, fmt.Errorf("Cinder %s has no service %q; name one of %s", client.ObjectKeyFromObject(s.Cinder), name, strings.Join(slices.Compact(names), ", "))
	}
	return found, nil
}

func (s *Subject) serviceOf(d *appsv1.Deployment) string {
	component := d.Labels[render.LabelComponent]
	if zone, isBackup := render.BackupZoneOf(component); isBackup {
		return render.BackupReplica(s.Cinder.Name, zone).Component()
	}
	// The labels name the backends too, so a user need not have permission to list those.
	_, backend, _ := strings.Cut(component, "-")
	backends := []string{backend}
	for i := range s.Backends {
		backends = append(backends, s.Backends[i].Name)
	}
	for _, backend := range backends {
		if render.IsReplicaOf(d.Name, s.Cinder.Name, backend) {
			return render.VolumeComponent(backend)
		}
	}
	return component
}
