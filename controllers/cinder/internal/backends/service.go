// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"cmp"
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/inputs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/storage"
)

// service is what a pass knows about the service of a CinderBackend or a CinderBackupBackend.
type service struct {
	assembly.Storage
	// object is its name for the checks, and deployment that of its first replica. section is its section in the configuration.
	object, deployment, section string

	state serviceState
	// config is the rendered configuration, or else the mounted one.
	config render.Backend
	// problem says why the configuration is not rendered. skipped says that the credentials are ready.
	problem string
	skipped bool
	// refused says that a rule forbids the spec, although it can be rendered.
	refused bool
	// err is a failure to render that concerns only this service.
	err error
}

// inspect fills in the state, and applies the Secret if the credentials are ready. After an error, the state is incomplete.
func (s *service) inspect(ctx context.Context, p *pass.Pass, credentials credentialState) error {
	switch credentials {
	case credentialsWaiting:
		s.state.config = configInvalid
	case credentialsReady:
		if err := s.render(ctx, p); pass.EndsPass(err) {
			return err
		} else if err != nil {
			s.err = fmt.Errorf("%s %s: %w", s.kind(), s.Name, err)
		}
	case credentialsUnknown:
	}
	if s.state.config == configRendered {
		return nil
	}
	return s.readMounted(ctx, p)
}

func (s *service) render(ctx context.Context, p *pass.Pass) error {
	config, data, problem, err := inputs.Storage(ctx, p, s.Storage)
	if err != nil {
		return err
	}
	if problem != "" {
		s.skip(p, problem)
		s.state.config = configInvalid
		return nil
	}
	if config.SecretName, err = p.ApplyRevision(ctx, s.Base, pass.DerivedSecret(p.Cinder, s.Base, data)); err != nil {
		return err
	}
	s.config, s.state.config, s.state.allowed = config, configHeld, p.Facts.Allowed[s.object]
	switch s.state.allowed {
	case pass.Serve:
		s.state.config = configRendered
	case "":
		p.PollAfter(p.Intervals.NextPass) // its Secret has arrived after the checks
	default:
	}
	return nil
}

func (s *service) kind() string {
	if s.state.backup {
		return v1alpha1.KindCinderBackupBackend
	}
	return v1alpha1.KindCinderBackend
}

// skip warns about a spec that cannot be rendered.
func (s *service) skip(p *pass.Pass, problem string) {
	reason := v1alpha1.EventCinderBackendSkipped
	if s.state.backup {
		reason = v1alpha1.EventCinderBackupBackendSkipped
	}
	p.Warn(pass.Warning{Reason: reason, Subject: s.Name, Related: p.BackendRef(s.kind(), s.Name), Note: fmt.Sprintf("%s %s is skipped: %s", s.kind(), s.Name, problem)})
	s.problem, s.skipped = "skipped: "+problem, true
}

// readMounted takes the configuration from the live Deployment.
func (s *service) readMounted(ctx context.Context, p *pass.Pass) error {
	var live appsv1.Deployment
	err := p.Scope.Get(ctx, s.deployment, &live)
	if apierrors.IsNotFound(err) {
		live.Spec.Template, err = s.lostTemplate(ctx, p)
	}
	if err != nil {
		return err
	}
	template, held := live.Spec.Template, s.state.config == configHeld
	name := cmp.Or(workload.MountedBackend(template), workload.MountedBackup(template))
	replacesAnother := held && s.state.backup && name != ""
	if !replacesAnother && !render.IsRevision(name, s.Base) {
		return nil
	}
	var secret corev1.Secret
	if err := p.Scope.Get(ctx, name, &secret); client.IgnoreNotFound(err) != nil {
		return err
	}
	planned := render.Backend{Name: s.Name, SecretName: name, Plan: s.config.Plan}
	if !held {
		planned.Plan = s.Driver.Plan(nil)
	}
	s.state.mounted = mountedUsable
	if ptr.Deref(live.Spec.Replicas, 1) == 0 {
		wanted, valid := s.specLocation(p)
		moves := valid && wanted.Leaves(conf.Location(secret.Data))
		s.state.awaitsMove = held || moves
	}
	switch {
	case secret.Data == nil, s.state.backup && conf.DefaultOption(string(secret.Data[render.KeyBackupConf]), "backup_driver") != planned.Class:
		s.state.mounted = mountedIncomplete
	case !s.state.backup && !conf.MayStay(p.Cinder, s.section, string(secret.Data[render.KeyBackendConf])+string(secret.Data[storage.KeySecretOptions])):
		s.state.mounted = mountedRefused
	}
	if s.state.backup {
		s.config = workload.KeptBackup(planned, template, secret.Data)
	} else {
		s.config = workload.KeptBackend(planned, template, secret.Data)
	}
	if p.Facts.HostAccessRefusal != "" {
		// A service that has never had host access runs on without it.
		s.config.Pod.Host, s.config.DataPath.Host = nil, nil
		if workload.HasHostAccess(template) {
			s.state.mounted = mountedRefused
		}
	}
	return nil
}

// settle notes the decision in the facts, and prunes the Secrets of a service that is rendered. It returns false if no pod runs.
func (s *service) settle(ctx context.Context, p *pass.Pass) (runs bool) {
	action := decide(s.state)
	p.Facts.Actions[s.object] = action
	if action == pass.Serve || action == pass.KeepConfig {
		s.err = cmp.Or(s.err, p.Scope.PruneRevisions(ctx, &corev1.Secret{}, s.Base, s.config.SecretName))
		return true
	}
	return action == pass.Freeze
}
