// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Apply writes intent to the cluster with server-side apply and returns the object as the cluster
// holds it, including its status. intent is a typed object or an *unstructured.Unstructured that
// sets only the fields that the caller manages. Its namespace may be empty; its status and its
// owner references are ignored. Apply removes a field that an earlier intent set and this one does
// not.
//
// Apply neither writes nor reads live while the cache shows the object as the last apply of the
// same intent left it, also if another process sent that apply.
//
// Apply returns a *ForeignObjectError if an object with another owner has the name, a
// *TerminatingError (ErrTerminating) while the object is being deleted, and a
// *clusters.UnavailableError if the cluster or its namespace cannot serve. A change of an immutable
// field returns the API server's Invalid error; the caller must then delete the object.
func Apply[T client.Object](ctx context.Context, s *Scope, intent T) (T, error) {
	var none T
	in, err := s.newIntent(intent)
	if err != nil {
		return none, err
	}
	return applyAs[T](ctx, s, in)
}

// ApplyFrom is Apply for an object with fields that depend on what the cluster holds. render builds
// the intent from the existing object, or from the zero T if there is none; it may be called
// several times. Each write is bound to the resourceVersion that its intent was rendered from, so
// it never undoes a later change by somebody else.
func ApplyFrom[T client.Object](ctx context.Context, s *Scope, render func(live T) T) (T, error) {
	var none T
	in, err := s.newIntent(render(none))
	if err != nil {
		return none, err
	}
	in.rerender = func(current client.Object) (*intent, error) {
		live, ok := current.(T)
		if !ok {
			return nil, fmt.Errorf("apply %s: got %T for %T", in.ref, current, none)
		}
		return s.newIntent(render(live))
	}
	return applyAs[T](ctx, s, in)
}

// Preview returns an existing object as Apply would leave it, and changes nothing. It asks the API server
// with a dry run, unless the object already matches the intent.
func Preview[T client.Object](ctx context.Context, s *Scope, intent, current T) (T, error) {
	in, err := s.newIntent(intent)
	if err != nil || in.appliedTo(current) {
		return current, err
	}
	result, err := s.patch(ctx, in, current.GetUID(), client.ForceOwnership, client.DryRunAll)
	if err != nil {
		return current, s.wrap("preview", in.ref, err)
	}
	out, _ := result.(T) // it has the type of the intent
	return out, nil
}

func applyAs[T client.Object](ctx context.Context, s *Scope, in *intent) (T, error) {
	var none T
	live, err := s.apply(ctx, in)
	if err != nil {
		return none, err
	}
	out, ok := live.(T)
	if !ok {
		return none, fmt.Errorf("apply %s: got %T for %T", in.ref, live, none)
	}
	return out, nil
}

func (s *Scope) apply(ctx context.Context, in *intent) (client.Object, error) {
	out, err := s.applyOnce(ctx, in, false)
	// The object was created, deleted or changed since it was read: read it live and try again. One
	// retry is enough for a fixed intent; after that the caller retries. An intent that is bound to
	// a resourceVersion also conflicts with unrelated writes, such as those of the status, and gets
	// more retries.
	tries := 1
	if in.rerender != nil {
		tries = 5
	}
	for ; tries > 0 && isStaleWrite(err); tries-- {
		out, err = s.applyOnce(ctx, in, true)
	}
	if err != nil {
		return nil, s.wrap("apply", in.ref, err)
	}
	s.noteKeys(in, out)
	return out, nil
}

// isStaleWrite reports whether a write failed because the object changed, was created or was
// replaced after it was read. The API server reports a replaced object as an attempt to change
// metadata.uid.
func isStaleWrite(err error) bool {
	if apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) {
		return true
	}
	var status apierrors.APIStatus
	if !errors.As(err, &status) || status.Status().Details == nil {
		return false
	}
	return slices.ContainsFunc(status.Status().Details.Causes, func(c metav1.StatusCause) bool {
		return c.Field == "metadata.uid"
	})
}

// applyOnce reads the object, checks its owner and writes it if it differs from the intent.
func (s *Scope) applyOnce(ctx context.Context, in *intent, live bool) (client.Object, error) {
	before, _ := s.p.applied.get(s.key(in.ref))
	current, adopt, err := s.observe(ctx, in, live)
	switch {
	case err != nil:
		return nil, err
	case current == nil:
		return s.create(ctx, in, before)
	case current.GetDeletionTimestamp() != nil:
		return nil, s.terminating(in.ref, current)
	case adopt:
		if current, err = s.takeOver(ctx, in, current); err != nil {
			return nil, err
		}
	}
	if in, err = in.basedOn(current); err != nil {
		return nil, err
	}
	if adopt {
		return s.update(ctx, in, current)
	}
	last, known := s.p.applied.get(s.key(in.ref))
	if known && s.unchanged(in, last, current) {
		return current, nil
	}
	// After the apply of another intent, the cache may still show the state before that apply.
	cacheMayLag := known && last.intent != in.hash
	if !cacheMayLag && in.appliedTo(current) && s.hasOwnerReference(current) {
		s.remember(in, current)
		return current, nil
	}
	if !in.follows(current) {
		// A new annotation would be a write, and the object may have fields of even earlier intents.
		in.unlisted = current.GetAnnotations()[AnnotationIntentFields] == ""
		return s.update(ctx, in, current)
	}
	if current, err = s.reclaim(ctx, in, current); err != nil {
		return nil, err
	}
	if in, err = in.basedOn(current); err != nil {
		return nil, err
	}
	return s.update(ctx, in, current)
}

// observe returns the existing object of the intent, or nil, and whether it must be adopted before
// the first apply. It reads live if live is true, or if the cache does not show that the object
// belongs to this owner. It fails for an object with another owner.
func (s *Scope) observe(ctx context.Context, in *intent, live bool) (current client.Object, adopt bool, err error) {
	obj, found := in.newObject(), false
	if !live {
		if found, err = s.readCached(ctx, in.ref, obj); err != nil {
			return nil, false, err
		}
	}
	if !found || !s.oursByLabels(obj) {
		// Read only the metadata first: the content of a foreign Secret must never be read.
		for _, probe := range []client.Object{metadataOf(in.ref), in.newObject()} {
			if found, err = s.readLive(ctx, in.ref, probe); err != nil || !found {
				return nil, false, err
			}
			v := s.ownershipOf(in.ref, probe)
			if !v.ours {
				return nil, false, s.foreign(in.ref, v)
			}
			obj, adopt = probe, v.adopt
		}
	}
	if owner, foreign := s.foreignController(obj); foreign {
		return nil, false, s.foreign(in.ref, ownership{owner: owner})
	}
	return obj, adopt, nil
}

// create applies without force. If somebody created an object with this name since the last read,
// the API server reports a conflict instead of overwriting that object.
//
// It reports none between two owners of this hub, because they have the same field manager. So create
// checks for those itself. before is the last apply that was known before the read.
func (s *Scope) create(ctx context.Context, in *intent, before applied) (client.Object, error) {
	key := s.key(in.ref)
	creator, busy := s.p.creating.LoadOrStore(key, s.owner)
	if !busy {
		defer s.p.creating.Delete(key)
	}
	if last, known := s.p.applied.get(key); known && last.uid != before.uid {
		creator = last.owner
	}
	if creator != s.owner {
		return nil, s.foreign(in.ref, ownership{owner: "another " + s.owner.Kind, child: true})
	}
	if err := s.checkSpace(in, 0); err != nil {
		return nil, err
	}
	if in.startsPods() {
		// The object is also missing on another cluster behind the same address, and the first cluster may still run its pods.
		if err := s.target.CheckIdentity(ctx); err != nil {
			return nil, err
		}
	}
	out, err := s.patch(ctx, in, "")
	if err != nil {
		return nil, err
	}
	s.countWrite(in.ref, opCreate)
	s.remember(in, out)
	return out, nil
}

// update applies with force, so it also takes over fields that other managers claim. The patch
// carries the UID, so it cannot overwrite a new object that has got the same name.
func (s *Scope) update(ctx context.Context, in *intent, current client.Object) (client.Object, error) {
	last, known := s.p.applied.get(s.key(in.ref))
	size := last.size
	if !known {
		size = encodedSize(current)
	}
	if err := s.checkSpace(in, size); err != nil {
		return nil, err
	}
	out, err := s.patch(ctx, in, current.GetUID(), client.ForceOwnership)
	if err != nil {
		return nil, err
	}
	version := out.GetResourceVersion()
	countedBefore := known && version == last.resourceVersion
	if version != current.GetResourceVersion() && !countedBefore {
		s.countWrite(in.ref, opUpdate)
	}
	s.remember(in, out)
	if out.GetDeletionTimestamp() != nil {
		return nil, s.terminating(in.ref, out)
	}
	return out, nil
}

// checkSpace returns an error if the intent is larger than before and the target has no space for
// it. Two exceptions make sure that a full namespace can be emptied: a Job, which may detach a
// backend, and the children of an owner that is being deleted.
func (s *Scope) checkSpace(in *intent, before int) error {
	if in.size <= before || s.ownerDeleted || in.isJob() {
		return nil
	}
	return s.target.CheckSpace(in.ref.Namespace)
}

func (s *Scope) patch(ctx context.Context, in *intent, uid types.UID, opts ...client.PatchOption) (client.Object, error) {
	patch, err := in.patch(uid)
	if err != nil {
		return nil, err
	}
	return s.send(ctx, in, patch, opts...)
}

// send patches the object of the intent, and returns the result.
func (s *Scope) send(ctx context.Context, in *intent, patch client.Patch, opts ...client.PatchOption) (client.Object, error) {
	out := in.newObject()
	out.SetNamespace(in.ref.Namespace)
	out.SetName(in.ref.Name)
	return out, s.target.Client().Patch(ctx, out, patch, append(opts, client.FieldOwner(s.p.manager))...)
}

// takeOver makes this operator the manager of all fields of the previous managers. The apply that
// follows then removes the fields that the intent does not set.
func (s *Scope) takeOver(ctx context.Context, in *intent, current client.Object) (client.Object, error) {
	patch, err := readManagers(current, in.ref.GroupVersionKind.GroupVersion().String()).
		takeoverPatch(current, s.p.manager)
	if err != nil {
		return nil, err
	}
	out, err := s.send(ctx, in, patch)
	if err != nil {
		return nil, err
	}
	s.countWrite(in.ref, opAdopt)
	return out, nil
}

func (s *Scope) key(ref Ref) objectKey {
	return objectKey{
		cluster:   s.target.UID(),
		kind:      ref.GroupVersionKind.GroupKind(),
		namespace: ref.Namespace,
		name:      ref.Name,
	}
}

func (s *Scope) remember(in *intent, out client.Object) {
	s.p.applied.put(s.key(in.ref), applied{
		owner:           s.owner,
		uid:             out.GetUID(),
		generation:      out.GetGeneration(),
		resourceVersion: out.GetResourceVersion(),
		intent:          in.hash,
		size:            in.size,
	})
}

// unchanged reports whether the object is still as the last apply of the same intent left it. For a
// kind with a generation it ignores changes of the status, and compares labels, annotations and the
// owner reference, because the generation does not count changes of the metadata. For a kind
// without a generation every new resourceVersion is a change.
func (s *Scope) unchanged(in *intent, last applied, current client.Object) bool {
	if last.intent != in.hash || last.uid != current.GetUID() || last.owner.UID != s.owner.UID {
		return false
	}
	if s.p.byResourceVersion[in.ref.GroupVersionKind.GroupKind().String()] || current.GetGeneration() == 0 {
		return last.resourceVersion == current.GetResourceVersion()
	}
	return last.generation == current.GetGeneration() &&
		contains(current.GetLabels(), in.labels) &&
		contains(current.GetAnnotations(), in.annotations) &&
		s.hasOwnerReference(current)
}

// hasOwnerReference reports whether the object carries the owner reference that this scope
// requires.
func (s *Scope) hasOwnerReference(o metav1.Object) bool {
	want, ok := s.ownerReference()
	if !ok {
		return true
	}
	have := metav1.GetControllerOf(o)
	return have != nil && have.UID == want.UID && have.APIVersion == want.APIVersion &&
		have.Kind == want.Kind && have.Name == want.Name &&
		have.BlockOwnerDeletion != nil && *have.BlockOwnerDeletion
}

func contains(have, want map[string]string) bool {
	for k, v := range want {
		if got, ok := have[k]; !ok || got != v {
			return false
		}
	}
	return true
}
