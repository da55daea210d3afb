// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package deployments

import (
	"context"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
)

// List lists the Deployments of the Cinder, sorted by name. They share their maps and slices with
// the cache: copy one before you change it.
func List(ctx context.Context, p *pass.Pass) ([]appsv1.Deployment, error) {
	var list appsv1.DeploymentList
	err := p.Scope.ListShared(ctx, &list, nil)
	return pass.SortedByName(list.Items), err
}

// ListServices is List without the reporter, for which nothing may wait.
func ListServices(ctx context.Context, p *pass.Pass) ([]appsv1.Deployment, error) {
	all, err := List(ctx, p)
	return slices.DeleteFunc(all, func(d appsv1.Deployment) bool { return d.Labels[render.LabelComponent] == render.ComponentReporter }), err
}

// ListVolumeServices lists the Deployments of the volume services. It finds them by the component
// label, because long names are shortened.
func ListVolumeServices(ctx context.Context, p *pass.Pass) ([]appsv1.Deployment, error) {
	all, err := List(ctx, p)
	return slices.DeleteFunc(all, func(d appsv1.Deployment) bool { return !strings.HasPrefix(d.Labels[render.LabelComponent], "volume") }), err
}
