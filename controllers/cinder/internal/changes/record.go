// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package changes

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	pure "c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/projection"
)

const (
	keyRecord = "applied.json"
	// maxRecord is below the size limit of a Secret.
	maxRecord = 900 << 10
)

// record is what the operator has applied last. It is in a Secret, because users put credentials into
// options. Later releases must be able to read it.
type record struct {
	// Specs is nil if they are unknown, or too large to be stored.
	Specs *pure.Specs `json:"specs,omitempty"`
	// Installing says that the services have never been available.
	Installing bool    `json:"installing,omitempty"`
	Change     *change `json:"change,omitempty"`
	Update     *change `json:"operatorUpdate,omitempty"`
	// Unattached are the new CinderBackends that wait with the change.
	Unattached []string `json:"unattached,omitempty"`
	// Rollout is the CinderRollout that the Cinder with the UID RolloutOf has followed.
	Rollout   string    `json:"rollout,omitempty"`
	RolloutOf types.UID `json:"rolloutOf,omitempty"`
	// Templates has an entry for the Deployment of each service.
	Templates map[string]template `json:"templates,omitempty"`
}

// change is a change of the specs, or an update of the operator.
type change struct {
	v1alpha1.ChangeStatus `json:",inline"`
	// Revision is the revision of the new specs, or the version of the operator.
	Revision string `json:"revision"`
	// IdleSince is the start of the wait for running work.
	IdleSince metav1.Time `json:"idleSince,omitzero"`
	// WasAvailable says that the services were available when the change began. If they are not now, the
	// change may be the cause.
	WasAvailable bool `json:"wasAvailable,omitempty"`
	// Written says that all Deployments have got the change.
	Written bool `json:"written,omitempty"`

	// why says what the change waits for.
	why string
}

func (c *change) waits() bool      { return c != nil && c.Waits() }
func (c *change) inProgress() bool { return c != nil && c.State == v1alpha1.ChangeInProgress }

// mayHaveFailed reports whether the next change must not wait, because it may be the repair.
func (c *change) mayHaveFailed() bool { return c.inProgress() && c.WasAvailable }

// load reads the record. One that cannot be parsed counts as missing.
func (r *run) load(ctx context.Context) error {
	p, secret := r.p, &corev1.Secret{}
	name := render.AppliedName(p.Cinder.Name)
	if err := p.Scope.Get(ctx, name, secret); client.IgnoreNotFound(err) != nil {
		return err
	}
	if last, ok := r.written.Get(p.Cinder.UID); ok && last != versionOf(secret) {
		// With an outdated record, this pass could undo a change that has begun.
		live := &corev1.Secret{}
		if _, err := p.GetLive(ctx, name, live); err != nil {
			return err
		}
		if written, _ := last.(version); live.UID != written.uid && live.UID != secret.UID {
			live = &corev1.Secret{} // it may belong to somebody else
		}
		secret = live
		r.written.Add(p.Cinder.UID, versionOf(secret))
	}
	if text := secret.Data[keyRecord]; !p.IsLeftover(secret) && json.Unmarshal(text, &r.record) == nil {
		r.stored = text
		return nil
	}
	r.record = record{}
	return nil
}

// forgetIfOutdated drops the record if an operator that keeps none has served the Cinder since, as after a
// rollback. Such an operator mounts the scripts without a digest, and removes our label from their ConfigMap.
func (r *run) forgetIfOutdated(ctx context.Context, deployments []appsv1.Deployment) error {
	name := render.ScriptsName(r.p.Cinder.Name)
	if r.stored == nil || !slices.ContainsFunc(deployments, func(d appsv1.Deployment) bool { return workload.MountedScripts(d.Spec.Template) == name }) {
		return nil
	}
	cached, live := &corev1.ConfigMap{}, &corev1.ConfigMap{}
	if err := r.p.Scope.Get(ctx, name, cached); err != nil || cached.Labels[projection.LabelRevisionBase] != "" {
		return client.IgnoreNotFound(err)
	}
	found, err := r.p.GetLive(ctx, name, live)
	if found && live.Labels[projection.LabelRevisionBase] == "" {
		r.record = record{Rollout: r.Rollout, RolloutOf: r.RolloutOf}
	}
	return err
}

// store writes the record if it has changed.
func (r *run) store(ctx context.Context) error {
	p, rec := r.p, r.record
	text, err := json.Marshal(rec)
	if len(text) > maxRecord {
		// Without the templates, each pass compares them, and so holds the changes of the pods.
		rec.Specs, rec.Templates = nil, nil
		text, err = json.Marshal(rec)
	}
	if err != nil || bytes.Equal(text, r.stored) {
		return err
	}
	secret, err := pass.Apply(ctx, p, pass.DerivedSecret(p.Cinder, render.AppliedName(p.Cinder.Name), map[string][]byte{keyRecord: text}))
	if err != nil {
		return fmt.Errorf("record the applied specs: %w", err)
	}
	r.stored = text
	r.written.Add(p.Cinder.UID, versionOf(secret))
	return nil
}

// version identifies one state of the Secret.
type version struct {
	uid             types.UID
	resourceVersion string
}

func versionOf(s *corev1.Secret) version { return version{s.UID, s.ResourceVersion} }
