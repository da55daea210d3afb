// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"c5c3.io/cinder-operator/clusters"
)

// Sweep deletes all children of the scope's owner on the target, of every kind that the target
// serves, and returns what it found. It reads live, and only metadata. It deletes in the background
// and does not wait for finalizers: such objects are returned with Terminating set.
//
// If one kind fails, Sweep continues with the next. It stops if the cluster does not answer or its
// lists exceed the limits. In all these cases it returns an error, because the result is
// incomplete.
func (s *Scope) Sweep(ctx context.Context) (found []Ref, err error) {
	ctx, r, cancel := s.p.newExclusiveListPager(ctx, s.target)
	defer cancel()
	w := &sweep{Scope: s, listPager: r}
	var errs []error
	for _, kind := range s.p.kinds {
		err := timeoutError(ctx, w.sweepKind(ctx, kind))
		if err == nil {
			continue
		}
		errs = append(errs, err)
		if stopsSweep(ctx, err) {
			break
		}
	}
	return w.found, errors.Join(errs...)
}

// stopsSweep reports whether a sweep must stop after this error instead of continuing with the next
// object.
func stopsSweep(ctx context.Context, err error) bool {
	_, unavailable := clusters.AsUnavailable(err)
	return unavailable || errors.Is(err, ErrListTooLong) || errors.Is(err, ErrBusy) || ctx.Err() != nil
}

// sweep is the state of one call of Sweep.
type sweep struct {
	*Scope
	*listPager
	found []Ref
	kept  int64
}

func (w *sweep) sweepKind(ctx context.Context, kind clusters.ChildKind) error {
	s := w.Scope
	gvk, served, err := s.p.served(s.target, kind)
	if err != nil || !served {
		return err
	}
	var errs []error
	// List without a label selector, to find also children whose labels were removed, and children
	// from the time before the owner named another cluster.
	err = eachMetadata(ctx, w.listPager, s.target, gvk, func(item *metav1.PartialObjectMetadata) error {
		if !s.swept(item) {
			return nil
		}
		ref := refTo(gvk, item)
		w.found = append(w.found, ref)
		w.kept += ref.size()
		if err := checkKept(w.kept); err != nil || ref.Terminating {
			return err
		}
		err := s.deleteExactly(ctx, ref, item, metav1.DeletePropagationBackground)
		if err = s.wrap("delete", ref, err); err == nil {
			return nil
		}
		if stopsSweep(ctx, err) {
			return &stopError{err}
		}
		errs = append(errs, err)
		return nil
	}, client.InNamespace(s.namespace))
	stopped, isStop := errors.AsType[*stopError](err)
	switch {
	case isStop:
		errs = append(errs, stopped.error)
	case err != nil && !meta.IsNoMatchError(err):
		errs = append(errs, fmt.Errorf("list %s in %s on %s: %w", gvk.Kind, s.namespace, s.target, err))
	}
	return errors.Join(errs...)
}

// stopError wraps the error of a delete that stops the sweep.
type stopError struct{ error }

// swept reports whether a sweep deletes an object. It does so if the four labels match; if the
// three labels without the hub label match and this hub has applied the object; and if the object
// has a controller owner reference with the UID of this owner, on any cluster. A field manager
// alone is not enough, because it does not name the owner.
func (s *Scope) swept(o metav1.Object) bool {
	if s.labelsMatch(o) {
		return true
	}
	if c := metav1.GetControllerOf(o); c != nil && c.UID == s.owner.UID {
		return true
	}
	return s.ownerNamed(o.GetLabels()) && o.GetLabels()[LabelOwnerHub] == "" &&
		readManagers(o, "").applied(s.p.manager)
}

// served reports whether a target serves a kind. It asks the target only for optional kinds.
func (p *Projector) served(t clusters.Target, kind clusters.ChildKind) (schema.GroupVersionKind, bool, error) {
	gvk, err := apiutil.GVKForObject(kind.Object, p.scheme)
	if err != nil {
		return gvk, false, fmt.Errorf("kind of %T: %w", kind.Object, err)
	}
	if !kind.Optional {
		return gvk, true, nil
	}
	served, err := t.Serves(gvk)
	if err != nil {
		return gvk, false, fmt.Errorf("ask %s for %s: %w", t, gvk.Kind, err)
	}
	return gvk, served, nil
}

func refTo(gvk schema.GroupVersionKind, o metav1.Object) Ref {
	return Ref{
		GroupVersionKind: gvk,
		Namespace:        o.GetNamespace(),
		Name:             o.GetName(),
		UID:              o.GetUID(),
		Terminating:      o.GetDeletionTimestamp() != nil,
	}
}

// size returns the approximate memory of a Ref in bytes.
func (r Ref) size() int64 { return int64(100 + len(r.Namespace) + len(r.Name) + len(r.UID)) }
