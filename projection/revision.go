// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// RevisionHistory is the number of old revisions that are kept in addition to the current one.
const RevisionHistory = 3

// revisionDigest is the number of hex digits of the digest in the name of a revision.
const revisionDigest = 10

// ApplyRevision applies an immutable Secret or ConfigMap and returns its name, which is base
// followed by a digest of the content. New content creates a new object. The digest for a Secret
// comes from Digest, so it does not help to guess the content. The name of intent is ignored. Other
// revisions of the base stay until PruneRevisions or DeleteUnusedRevisions deletes them.
func (s *Scope) ApplyRevision(ctx context.Context, base string, intent client.Object) (string, error) {
	if base == "" {
		return "", errors.New("a revision without a base name")
	}
	revision, err := s.asRevision(ctx, base, intent)
	if err != nil {
		return "", err
	}
	in, err := s.newIntent(revision)
	if err != nil {
		return "", err
	}
	live, err := s.apply(ctx, in)
	keptOtherContent := err == nil && !sameContent(live, revision)
	if apierrors.IsInvalid(err) || keptOtherContent {
		// The object has this name but other content, which pods must not get. The operator deletes it
		// and creates the revision again.
		gone, deleteErr := s.Delete(ctx, revision, metav1.DeletePropagationBackground)
		switch {
		case deleteErr != nil:
			return "", deleteErr
		case !gone:
			return "", s.terminating(in.ref, revision)
		}
		_, err = s.apply(ctx, in)
	}
	if err != nil {
		return "", err
	}
	return in.ref.Name, nil
}

// asRevision returns an immutable copy of an object, named after its content.
func (s *Scope) asRevision(ctx context.Context, base string, intent client.Object) (client.Object, error) {
	content := struct {
		Kind, Type string
		Text       map[string]string
		Data       map[string][]byte
	}{}
	var out client.Object
	switch o := intent.(type) {
	case *corev1.Secret:
		o = foldStringData(o).DeepCopy()
		o.Immutable = new(true)
		content.Kind, content.Type, content.Data = "Secret", string(o.Type), o.Data
		out = o
	case *corev1.ConfigMap:
		o = o.DeepCopy()
		o.Immutable = new(true)
		content.Kind, content.Text, content.Data = "ConfigMap", o.Data, o.BinaryData
		out = o
	default:
		return nil, fmt.Errorf("revision %s: %T is neither a Secret nor a ConfigMap", base, intent)
	}
	data, err := json.Marshal(content)
	if err != nil {
		return nil, fmt.Errorf("revision %s: %w", base, err)
	}
	sum := sha256.Sum256(data)
	digest := hex.EncodeToString(sum[:])
	if content.Kind == "Secret" {
		if digest, err = s.Digest(ctx, data); err != nil {
			return nil, err
		}
	}
	name := base + "-" + digest[:revisionDigest]
	if len(name) > validation.DNS1123SubdomainMaxLength {
		return nil, fmt.Errorf("revision %s: the name has more than %d characters", base, validation.DNS1123SubdomainMaxLength)
	}
	out.SetName(name)
	out.SetLabels(merged(out.GetLabels(), map[string]string{LabelRevisionBase: baseLabel(base)}))
	out.SetAnnotations(merged(out.GetAnnotations(), map[string]string{annotationRevisionBase: base}))
	return out, nil
}

// baseLabel returns the label value for a base name: the name itself, or a digest of it if the name
// is not a valid label value.
func baseLabel(base string) string {
	if len(validation.IsValidLabelValue(base)) == 0 {
		return base
	}
	sum := sha256.Sum256([]byte(base))
	return "sha256-" + hex.EncodeToString(sum[:])[:maxLabelValue-len("sha256-")]
}

// baseOf returns the base name of a revision.
func baseOf(o metav1.Object) string {
	if base := o.GetAnnotations()[annotationRevisionBase]; base != "" && baseLabel(base) == o.GetLabels()[LabelRevisionBase] {
		return base
	}
	return o.GetLabels()[LabelRevisionBase]
}

func sameContent(live, want client.Object) bool {
	switch w := want.(type) {
	case *corev1.Secret:
		l, ok := live.(*corev1.Secret)
		return ok && maps.EqualFunc(l.Data, w.Data, bytes.Equal)
	case *corev1.ConfigMap:
		l, ok := live.(*corev1.ConfigMap)
		return ok && maps.Equal(l.Data, w.Data) && maps.EqualFunc(l.BinaryData, w.BinaryData, bytes.Equal)
	}
	return false
}

// RevisionBases returns the sorted names of all bases of which the owner has revisions. kind is an
// empty Secret or ConfigMap.
func (s *Scope) RevisionBases(ctx context.Context, kind client.Object) ([]string, error) {
	revisions, _, err := s.cachedRevisions(ctx, kind, "")
	if err != nil {
		return nil, err
	}
	var bases []string
	for _, r := range revisions {
		bases = append(bases, baseOf(r))
	}
	slices.Sort(bases)
	return slices.Compact(bases), nil
}

// DeleteUnusedRevisions deletes the revisions of a base that no pod template in the namespace and
// no ReplicaSet with pods refers to. A revision in use stays until a later call, because a
// replacement pod could not start without it.
func (s *Scope) DeleteUnusedRevisions(ctx context.Context, kind client.Object, base string) error {
	revisions, ref, err := s.cachedRevisions(ctx, kind, base)
	if err != nil {
		return err
	}
	revisions = slices.DeleteFunc(revisions, func(r client.Object) bool { return r.GetDeletionTimestamp() != nil })
	if len(revisions) == 0 {
		return nil
	}
	slices.SortFunc(revisions, newestFirst)
	return s.deleteUnused(ctx, ref, base, revisions)
}

// PruneRevisions keeps the current revision of a base and the RevisionHistory newest others, and
// deletes the rest. It also keeps every revision that a pod template in the namespace, or a
// ReplicaSet with pods, refers to. It reads these live, but only if there is a revision to delete.
func (s *Scope) PruneRevisions(ctx context.Context, kind client.Object, base, current string) error {
	revisions, ref, err := s.cachedRevisions(ctx, kind, base)
	if err != nil {
		return err
	}
	old := slices.DeleteFunc(revisions, func(r client.Object) bool {
		return r.GetName() == current || r.GetDeletionTimestamp() != nil
	})
	if len(old) <= RevisionHistory {
		return nil
	}
	slices.SortFunc(old, newestFirst)
	return s.deleteUnused(ctx, ref, base, old[RevisionHistory:])
}

// newestFirst orders by creation time. Creation times have a resolution of one second, so equal
// times are ordered by resourceVersion, which does not change for an immutable object.
func newestFirst(a, b client.Object) int {
	at, bt := a.GetCreationTimestamp(), b.GetCreationTimestamp()
	return cmp.Or(bt.Compare(at.Time), cmp.Compare(version(b), version(a)), cmp.Compare(a.GetName(), b.GetName()))
}

func version(o client.Object) uint64 {
	v, err := strconv.ParseUint(o.GetResourceVersion(), 10, 64)
	if err != nil {
		return 0
	}
	return v
}

// cachedRevisions returns the revisions of a base, or of all bases if base is empty, from the
// cache. The caller must not change them.
func (s *Scope) cachedRevisions(ctx context.Context, kind client.Object, base string) ([]client.Object, Ref, error) {
	ref, err := s.refOf(kind, base)
	if err != nil {
		return nil, ref, err
	}
	gvk := ref.GroupVersionKind
	obj, err := s.p.scheme.New(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
	if err != nil {
		return nil, ref, fmt.Errorf("list of %s: %w", gvk.Kind, err)
	}
	list, ok := obj.(client.ObjectList)
	if !ok {
		return nil, ref, fmt.Errorf("list of %s: %T is no list", gvk.Kind, obj)
	}
	var sel labels.Set
	if base != "" {
		sel = labels.Set{LabelRevisionBase: baseLabel(base)}
	}
	if err := s.ListShared(ctx, list, sel); err != nil {
		return nil, ref, err
	}
	items, err := meta.ExtractList(list)
	if err != nil {
		return nil, ref, fmt.Errorf("list of %s: %w", gvk.Kind, err)
	}
	var out []client.Object
	for _, item := range items {
		if o, ok := item.(client.Object); ok && o.GetLabels()[LabelRevisionBase] != "" {
			out = append(out, o)
		}
	}
	return out, ref, nil
}

func (s *Scope) deleteRevision(ctx context.Context, ref Ref, o client.Object) error {
	return s.wrap("delete", ref, s.deleteExactly(ctx, ref, o, metav1.DeletePropagationBackground))
}
