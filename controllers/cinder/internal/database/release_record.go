// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"context"
	"encoding/json"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
)

// ReleaseRecord is the state of the release with which a pass has begun. The steps know only the status.
type ReleaseRecord struct{ before releaseState }

// LoadRelease reads the record into the status.
func LoadRelease(ctx context.Context, p *pass.Pass) (ReleaseRecord, error) {
	before, err := loadReleaseState(ctx, p)
	if err != nil {
		return ReleaseRecord{}, fmt.Errorf("find the installed release: %w", err)
	}
	before.copyTo(&p.Cinder.Status)
	return ReleaseRecord{before}, nil
}

// Store writes the record from the status that the steps have left.
func (r ReleaseRecord) Store(ctx context.Context, p *pass.Pass) error {
	before, status := r.before, &p.Cinder.Status
	after := releaseStateOf(status)
	err := recordReleaseState(ctx, p, after)
	if err == nil {
		p.Facts.ReleaseStateChanged = !after.equal(before)
		return nil
	}
	if !after.equal(before) {
		// The status must not get ahead of the record. A later pass takes the same step again, and
		// records its events.
		before.copyTo(status)
		p.DropEvents()
	}
	return fmt.Errorf("record the installed release: %w", err)
}

// loadReleaseState returns the state from which this pass continues.
func loadReleaseState(ctx context.Context, p *pass.Pass) (releaseState, error) {
	status := releaseStateOf(&p.Cinder.Status)
	record, found, err := readReleaseRecord(ctx, p, status)
	switch {
	case err != nil:
		return status, err
	case !found && status.Installed == "":
		return deriveReleaseState(ctx, p)
	case !found:
		return status, nil
	case status.Installed == "" && record.Schema != nil:
		// The database may have been replaced while no hub managed the Cinder. Without the Job as
		// proof, migrate the schema again.
		err := p.Scope.Get(ctx, render.DBSyncName(p.Cinder.Name), &batchv1.Job{})
		if apierrors.IsNotFound(err) {
			record.Schema.Image = ""
		} else if err != nil {
			return status, err
		}
	}
	return currentReleaseState(status, record), nil
}

// readReleaseRecord returns the record, if a valid one exists. If the cached record differs from
// the status, it asks the API server: the cache may not show the write of the last pass yet.
func readReleaseRecord(ctx context.Context, p *pass.Pass, status releaseState) (record releaseState, found bool, err error) {
	var cached, live corev1.ConfigMap
	if err := p.Scope.Get(ctx, render.ReleaseStateName(p.Cinder.Name), &cached); err != nil || p.IsLeftover(&cached) {
		return record, false, client.IgnoreNotFound(err)
	}
	if record, found = parseReleaseState(cached.Data[render.KeyReleaseState]); found && record.equal(status) {
		return record, true, nil
	}
	if _, err := p.GetLive(ctx, cached.Name, &live); err != nil {
		return record, false, err
	}
	record, found = parseReleaseState(live.Data[render.KeyReleaseState])
	return record, found && live.UID == cached.UID, nil
}

// recordReleaseState writes the record. There is none before the first installation.
func recordReleaseState(ctx context.Context, p *pass.Pass, s releaseState) error {
	if s.Installed == "" {
		return nil
	}
	text, err := json.Marshal(s)
	if err != nil {
		return fmt.Errorf("encode the state: %w", err)
	}
	_, err = pass.Apply(ctx, p, &corev1.ConfigMap{
		Name: render.ReleaseStateName(p.Cinder.Name), Namespace: p.Cinder.TargetNamespace(), Labels: render.CommonLabels(p.Cinder.Name),
		Data: map[string]string{render.KeyReleaseState: string(text)},
	})
	return err
}
