// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package applied

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/decode"
	"c5c3.io/cinder-operator/internal/render"
)

// The record is in a Secret, because users put credentials into options.
const (
	// maxRecord is below the size limit of a Secret.
	maxRecord = 900 << 10
	// labelManager owns the label of the scheduler, so that an apply of the Deployment leaves it alone.
	labelManager = "cinder-operator-record"
)

// load reads the record into the input, as far as it counts.
func (r *Run) load(ctx context.Context) error {
	secret, err := r.readSecret(ctx)
	if err != nil {
		return err
	}
	if !r.p.IsLeftover(secret) {
		r.stored = secret.Data[change.RecordKey]
	}
	in, record := &r.in, change.Record{}
	switch unreadable := decode.JSON(r.stored, &record); {
	case r.stored == nil:
		if in.Proof.Revision != "" || in.Proof.Label != "" {
			r.lost = "does not exist"
		}
	case unreadable != nil:
		r.lost = "is damaged"
	case record.Specs == nil:
		record.Former = nil
		in.Record, in.HasRecord = record, true
		return nil
	default:
		if digest := record.Specs.Digest(); in.Proof.Trusts(digest, *record.Specs, in.Wanted, in.Cinder) {
			if record.Former != nil && record.Former.Digest() != in.Cinder.Status.FormerDigest {
				record.Former = nil
			}
			in.Record, in.HasRecord, r.storedDigest = record, true, digest
			return nil
		}
		r.lost = "has specs that this hub has not applied"
	}
	in.Record = change.RecordFromStatus(&in.Cinder.Status)
	if r.stored == nil {
		return nil
	}
	// A stale status must not discard a record.
	live := &v1alpha1.Cinder{}
	return r.p.CheckLive(ctx, in.Cinder, live, func() bool { return live.ResourceVersion == in.Cinder.ResourceVersion })
}

// readSecret returns an empty Secret if there is none.
func (r *Run) readSecret(ctx context.Context) (*corev1.Secret, error) {
	p, cached := r.p, &corev1.Secret{}
	name := render.AppliedName(p.Cinder.Name)
	if err := p.Scope.Get(ctx, name, cached); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	last, ok := r.written.Get(p.Cinder.UID)
	if !ok || last == versionOf(cached) {
		return cached, nil
	}
	// With an outdated record, this pass could undo a change that has begun.
	live := &corev1.Secret{}
	if _, err := p.GetLive(ctx, name, live); err != nil {
		return nil, err
	}
	if written, _ := last.(version); live.UID != written.uid && live.UID != cached.UID {
		live = &corev1.Secret{} // it may belong to somebody else
	}
	r.written.Add(p.Cinder.UID, versionOf(live))
	return live, nil
}

// store writes the record if it has changed. It sets TooLarge.
func (r *Run) store(ctx context.Context, record *change.Record) error {
	p := r.p
	record.TooLarge = record.TooLarge && record.Specs == nil
	text, err := json.Marshal(record)
	if len(text) > maxRecord && record.Former != nil {
		record.Former = nil
		text, err = json.Marshal(record)
	}
	if len(text) > maxRecord {
		record.TooLarge = true
		// Without the templates, each pass compares them, and so holds the changes of the pods.
		small := *record
		small.Specs, small.Templates = nil, nil
		text, err = json.Marshal(small)
	}
	if err != nil {
		return fmt.Errorf("encode the applied specs: %w", err)
	}
	if err := r.announceDigest(ctx); err != nil || bytes.Equal(text, r.stored) {
		return err
	}
	secret, err := pass.Apply(ctx, p, pass.DerivedSecret(p.Cinder, render.AppliedName(p.Cinder.Name), map[string][]byte{change.RecordKey: text}))
	if err != nil {
		return fmt.Errorf("record the applied specs: %w", err)
	}
	r.stored = text
	r.written.Add(p.Cinder.UID, versionOf(secret))
	return nil
}

// announceDigest tells the hub the digest of new specs before the record has them. After a crash at any line, the status
// then confirms the record: the old one by its revision, or the new one by its digest.
func (r *Run) announceDigest(ctx context.Context) error {
	status := &r.p.Cinder.Status
	newSpecs := r.digest != "" && r.digest != r.storedDigest
	statusLags := status.AppliedRevision != "" && status.AppliedDigest != r.digest
	if !newSpecs || !statusLags {
		return nil
	}
	was := *status
	status.AppliedDigest, status.FormerDigest = r.digest, formerDigest(&r.plan.Record)
	if r.storedDigest != "" {
		status.AppliedRevision = change.RevisionOf(r.storedDigest)
	}
	err := r.p.PatchStatus(ctx, "the digest of the applied specs", func(s *v1alpha1.CinderStatus) {
		s.AppliedRevision, s.AppliedDigest, s.FormerDigest = "", "", was.FormerDigest
	})
	if err != nil {
		status.AppliedRevision, status.AppliedDigest, status.FormerDigest = was.AppliedRevision, was.AppliedDigest, was.FormerDigest
	}
	return err
}

func formerDigest(record *change.Record) string {
	if record.Former == nil {
		return ""
	}
	return record.Former.Digest()
}

// labelScheduler leaves the digest of the specs where a rebuilt hub finds it. A label restarts no pod.
func (r *Run) labelScheduler(ctx context.Context) error {
	canLabel := r.digest != "" && !r.plan.Incomplete && r.in.Proof.Key != ""
	if !canLabel || r.in.Proof.Label == r.in.Proof.LabelFor(r.digest) {
		return nil
	}
	scheduler := &appsv1.Deployment{}
	scheduler.Namespace, scheduler.Name = r.p.Cinder.TargetNamespace(), render.SchedulerName(r.p.Cinder.Name)
	patch := fmt.Appendf(nil, `{"metadata":{"labels":{%q:%q}}}`, render.LabelAppliedSpecs, r.in.Proof.LabelFor(r.digest))
	if err := r.p.Target.Client().Patch(ctx, scheduler, client.RawPatch(types.MergePatchType, patch), client.FieldOwner(labelManager)); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("label Deployment %s/%s on %s: %w", scheduler.Namespace, scheduler.Name, r.p.Target, err)
	}
	return nil
}

// warnOfRecord records an event when the applied specs are lost or too large.
func (r *Run) warnOfRecord(record *change.Record) {
	secret := fmt.Sprintf("Secret %s/%s on %s", r.p.Cinder.TargetNamespace(), render.AppliedName(r.p.Cinder.Name), r.p.Target)
	tooLarge := pass.Warning{Reason: v1alpha1.EventAppliedSpecsTooLarge}
	if record.TooLarge {
		tooLarge.Note = fmt.Sprintf("the specs of this Cinder and its backends exceed the %d KiB of %s, so the operator repairs nothing while a change waits; shorten the specs", maxRecord>>10, secret)
	}
	r.p.Warn(tooLarge)
	lost := pass.Warning{Reason: v1alpha1.EventAppliedSpecsLost, Identity: "lost"}
	if r.lost != "" && len(r.in.Services) > 0 {
		lost.Note = fmt.Sprintf("%s, which records the applied specs, %s; the operator writes it again when it knows these specs; UpToDate says whether a change waits", secret, r.lost)
	}
	if lost.Note != "" || record.Specs != nil {
		r.p.Warn(lost)
	}
}

// version identifies one state of the Secret.
type version struct {
	uid             types.UID
	resourceVersion string
}

func versionOf(s *corev1.Secret) version { return version{s.UID, s.ResourceVersion} }
