// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/clusters"
)

// Ref identifies one object.
type Ref struct {
	GroupVersionKind schema.GroupVersionKind
	Namespace, Name  string
	// UID is empty for an object that has not been created yet.
	UID types.UID
	// Terminating is true if the object had a deletion timestamp when it was read.
	Terminating bool
}

func (r Ref) String() string {
	return fmt.Sprintf("%s %s/%s", r.GroupVersionKind.Kind, r.Namespace, r.Name)
}

// ErrTerminating matches every TerminatingError in errors.Is.
var ErrTerminating = errors.New("object is being deleted")

// TerminatingError reports that a child is being deleted and cannot be applied. The caller must
// wait: the child watch delivers an event when the object is gone.
type TerminatingError struct {
	Object Ref
	// Cluster is the name of the cluster as messages show it.
	Cluster string
	// Finalizers lists the finalizers that delay the deletion, if any.
	Finalizers []string
}

func (e *TerminatingError) Error() string {
	msg := fmt.Sprintf("%s on %s is being deleted", e.Object, e.Cluster)
	if len(e.Finalizers) > 0 {
		msg += " and waits for " + strings.Join(e.Finalizers, ", ")
	}
	return msg
}

// Is makes errors.Is(err, ErrTerminating) true.
func (e *TerminatingError) Is(target error) bool { return target == ErrTerminating }

// ForeignObjectError reports that an object of another owner has the name of a child. Apply wrote
// nothing.
type ForeignObjectError struct {
	Object Ref
	// Cluster is the name of the cluster as messages show it.
	Cluster string
	// Owner describes the owner, as far as the object names it.
	Owner string
	// Hub is the identity of another hub whose owner has the same kind, name and namespace. It is
	// empty otherwise.
	Hub string
	// Child says that the object is a child of another owner, which may depend on it.
	Child bool
}

func (e *ForeignObjectError) Error() string {
	next := "delete that object, or use another name"
	if e.Child {
		next = "use another name, cluster or target namespace"
	}
	if e.Hub != "" {
		next = fmt.Sprintf("if this hub replaces that one, start the operator with --hub-id=%s; if not, use another name or namespace", e.Hub)
	}
	if e.Child {
		next += ". To move that Cinder here, name this one in its spec.successor, and delete it"
	}
	return fmt.Sprintf("%s on %s belongs to %s, so the operator does not change it: %s", e.Object, e.Cluster, e.Owner, next)
}

// wrap adds the verb, the object and the cluster to an API error. It returns the typed errors of
// this package unchanged, because they already contain all three.
func (s *Scope) wrap(verb string, ref Ref, err error) error {
	if err == nil {
		return nil
	}
	_, foreign := errors.AsType[*ForeignObjectError](err)
	_, terminating := errors.AsType[*TerminatingError](err)
	if foreign || terminating {
		return err
	}
	err = fmt.Errorf("%s %s on %s: %w", verb, ref, s.target, err)
	return s.namespaceError(err)
}

// namespaceError converts the API errors for a missing or terminating namespace into a
// *clusters.UnavailableError.
func (s *Scope) namespaceError(err error) error {
	subject := s.target.String()
	if !s.target.IsHub() {
		subject = fmt.Sprintf("target cluster %q", s.target.Name())
	}
	message := ""
	switch {
	case isNamespaceAbsent(err):
		if unavailable, ok := clusters.AsUnavailable(err); ok {
			return unavailable // the connection has already converted it
		}
		// The hub's client does not convert this error. The text is the same as that of a target's
		// client.
		message = fmt.Sprintf("namespace %q does not exist on %s: create it there", s.namespace, subject)
	case apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause):
		message = fmt.Sprintf("%s is deleting the namespace %q: create it again after the deletion has finished", subject, s.namespace)
	default:
		return err
	}
	return &clusters.UnavailableError{
		Cluster: s.target.Name(),
		Cause:   clusters.CauseNamespaceAbsent,
		Message: message,
		Err:     err,
	}
}

// isNamespaceAbsent distinguishes the 404 for a missing namespace, which a write into it returns,
// from the 404 for a missing object.
func isNamespaceAbsent(err error) bool {
	if !apierrors.IsNotFound(err) {
		return false
	}
	var status apierrors.APIStatus
	return errors.As(err, &status) && status.Status().Details != nil && status.Status().Details.Kind == "namespaces"
}
