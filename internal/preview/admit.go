// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/admission/webhooks"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/advice"
	"c5c3.io/cinder-operator/internal/crdschema"
	"c5c3.io/cinder-operator/internal/redact"
)

// kinds are the kinds that users write, in the order in which they are applied.
var kinds = []string{v1alpha1.KindCinderRollout, v1alpha1.KindCinder, v1alpha1.KindCinderBackend, v1alpha1.KindCinderBackupBackend}

// answer is the response to a manifest, or to a deletion.
type answer struct {
	owner     key
	deletes   bool
	refusals  []Finding
	warnings  []string
	variables variables
	// emptyKeys are the keys without a value that the old manifest has too.
	emptyKeys []string
	// skipped is the text of Input.Skipped.
	skipped string
}

func (a *answer) refuse(path, format string, args ...any) {
	a.refusals = append(a.refusals, Finding{Field: path, Message: fmt.Sprintf(format, args...)})
}

// reject adds an error of the schema or of a webhook.
func (a *answer) reject(path string, typ field.ErrorType, message string) {
	if path = strings.TrimPrefix(path, "<nil>"); !a.variables.explain(path, typ) {
		a.refuse(path, "%s", message)
	}
}

// apply sends all manifests, and then the deletions, as kubectl and Flux do.
func (n *namespace) apply(ctx context.Context) error {
	for _, u := range n.old {
		if !isServed(u) {
			continue // no hub has stored it
		}
		obj, err := n.asStored(ctx, u.DeepCopy())
		if err != nil {
			return fmt.Errorf("read the old %s %s/%s: %w", u.GetKind(), n.name, u.GetName(), err)
		}
		n.before[keyOf(u)] = obj
	}
	n.stored = maps.Clone(n.before)
	proposed := objects{}
	for _, u := range n.manifests {
		k, a := keyOf(u), &answer{owner: ownerOf(u), skipped: n.in.Skipped[u]}
		if old := n.before[k]; old != nil {
			a.owner = ownerOf(old.Unstructured)
		}
		obj, err := n.checkSchema(ctx, u.DeepCopy(), a)
		if err != nil {
			return fmt.Errorf("check %s %s/%s: %w", k.kind, n.name, k.name, err)
		}
		if n.answers[k] = a; obj != nil {
			proposed[k] = obj
		}
	}
	for _, k := range sortedKeys(proposed) {
		if err := n.askWebhook(ctx, k, proposed); err != nil {
			return fmt.Errorf("check %s %s/%s: %w", k.kind, n.name, k.name, err)
		}
	}
	n.prune()
	for _, u := range slices.Concat(n.old, n.manifests) {
		spec, _ := u.Object["spec"].(map[string]any)
		n.credentials = append(n.credentials, redact.InObject(spec)...)
	}
	return nil
}

func isServed(u *unstructured.Unstructured) bool {
	return u.GetAPIVersion() == v1alpha1.GroupVersion.String() && slices.Contains(kinds, u.GetKind())
}

// asStored returns an old object as the hub has it. It may be invalid, because an earlier version may have accepted it.
func (n *namespace) asStored(ctx context.Context, u *unstructured.Unstructured) (*object, error) {
	s, err := crdschema.Of(u.GetKind())
	if err != nil {
		return nil, err
	}
	n.oldEmptyKeys[keyOf(u)] = emptyKeys(s, n.manifestOf(u))
	if _, err := s.Decode(u); err != nil {
		// The hub has refused this metadata, and the commit may be the repair.
		u.Object["metadata"] = map[string]any{"name": u.GetName(), "namespace": u.GetNamespace()}
		if _, err := s.Decode(u); err != nil {
			return nil, err
		}
	}
	dropEmptyKeys(s, u)
	if n.in.Hub != nil {
		return newObject(u)
	}
	n.oldVariables[keyOf(u)] = n.takeVariables(s, u, nil)
	if err := mutate(ctx, s, u, nil); err != nil {
		return nil, err
	}
	return assumeInstalled(u)
}

func newObject(u *unstructured.Unstructured) (*object, error) {
	text, err := json.Marshal(u.Object)
	if err != nil {
		return nil, err
	}
	typed := map[string]client.Object{
		v1alpha1.KindCinder: &v1alpha1.Cinder{}, v1alpha1.KindCinderRollout: &v1alpha1.CinderRollout{},
		v1alpha1.KindCinderBackend: &v1alpha1.CinderBackend{}, v1alpha1.KindCinderBackupBackend: &v1alpha1.CinderBackupBackend{},
	}[u.GetKind()]
	return &object{u, typed}, json.Unmarshal(text, typed)
}

// mutate runs the mutating webhook. The API server sets the defaults of the schema again after it.
func mutate(ctx context.Context, s *crdschema.Schema, u, old *unstructured.Unstructured) error {
	text, err := json.Marshal(u.Object)
	var oldText []byte
	if old != nil && err == nil {
		oldText, err = json.Marshal(old.Object)
	}
	if err == nil {
		text, err = webhooks.Default(ctx, u.GetKind(), text, oldText)
	}
	if err != nil {
		return err
	}
	u.Object = nil
	if err := json.Unmarshal(text, &u.Object); err != nil {
		return err
	}
	_, err = s.Decode(u)
	return err
}

// checkSchema returns the object with its defaults, or nil after a refusal.
func (n *namespace) checkSchema(ctx context.Context, u *unstructured.Unstructured, a *answer) (*object, error) {
	if !isServed(u) {
		a.refuse("", "the hub has no kind %s in %s; use the apiVersion %s and one of the kinds %s",
			u.GetKind(), u.GetAPIVersion(), v1alpha1.GroupVersion, strings.Join(kinds, ", "))
		return nil, nil
	}
	s, err := crdschema.Of(u.GetKind())
	if err != nil {
		return nil, err
	}
	delete(u.Object, "status")
	var old *unstructured.Unstructured
	if stored := n.before[keyOf(u)]; stored != nil {
		old = stored.Unstructured
	}
	a.variables = n.takeVariables(s, u, old)
	nulls := emptyKeys(s, u)
	unknown, err := s.Decode(u)
	if err != nil {
		a.refuse("metadata", "%v", err)
	}
	for _, path := range unknown {
		a.refuse(path, "unknown field")
	}
	if len(a.refusals) > 0 {
		return nil, nil
	}
	if old != nil {
		keepStoredFields(u, old)
	}
	if err := mutate(ctx, s, u, old); err != nil {
		return nil, err
	}
	if old != nil && !reflect.DeepEqual(u.Object["spec"], old.Object["spec"]) {
		u.SetGeneration(old.GetGeneration() + 1)
	}
	a.refuseEmptyKeys(s, u, old, nulls, n.oldEmptyKeys[keyOf(u)])
	for _, e := range s.Validate(ctx, u, old) {
		if !nulls[e.Field] {
			a.reject(e.Field, e.Type, e.ErrorBody())
		}
	}
	if len(a.refusals) > 0 {
		// The libraries walk through maps.
		slices.SortStableFunc(a.refusals, func(a, b Finding) int { return strings.Compare(a.Field, b.Field) })
		return nil, nil
	}
	return newObject(u)
}

// askWebhook stores a proposed object if the validating webhook accepts it. The webhook sees the other kinds as the
// commit has them, because a tool may apply them in any order.
func (n *namespace) askWebhook(ctx context.Context, k key, proposed objects) error {
	visible := objects{}
	for _, other := range n.families[ownerOf(proposed[k].Unstructured)] {
		if obj := proposed[other]; obj != nil && other.kind != k.kind && len(n.answers[other].refusals) == 0 {
			visible[other] = obj
		} else if stored := n.stored[other]; stored != nil {
			visible[other] = stored
		}
	}
	var old client.Object
	if stored := n.before[k]; stored != nil {
		old = stored.typed
	}
	opts := webhooks.Options{
		Reader: reader{visible, n.in.Hub}, CheckNamespace: func(string) error { return nil }, Advice: advice.For, RolloutNamespace: n.in.ClustersNamespace,
	}
	a := n.answers[k]
	warnings, err := opts.Validate(ctx, proposed[k].typed, old)
	a.warnings = a.variables.withoutTheirWarnings(slices.Compact(warnings)) // the API server sends equal warnings once
	if status, ok := errors.AsType[*apierrors.StatusError](err); ok && apierrors.IsInvalid(err) {
		for _, cause := range status.ErrStatus.Details.Causes {
			a.reject(cause.Field, field.ErrorType(cause.Type), cause.Message)
		}
	} else if err != nil {
		return err
	}
	if len(a.refusals) == 0 {
		n.stored[k] = proposed[k]
	}
	return nil
}

// prunes reports whether an object goes with its manifest. The rollouts of a hub are usually in another folder than its Cinders.
func (n *namespace) prunes(k key) bool {
	if n.in.Hub == nil {
		return true
	}
	return n.in.Hub.Prune && k.kind != v1alpha1.KindCinderRollout
}

// prune deletes the objects without a manifest, unless the policies of config/deletion-protection refuse that.
func (n *namespace) prune() {
	for _, k := range sortedKeys(n.before) {
		obj := n.before[k]
		if !n.prunes(k) || n.answers[k] != nil || obj.GetDeletionTimestamp() != nil {
			continue
		}
		a := &answer{owner: ownerOf(obj.Unstructured), deletes: true}
		n.answers[k] = a
		protectedIn := func(o objects) bool {
			c := o.cinder(a.owner.name)
			return a.owner.kind == v1alpha1.KindCinder && c != nil && c.Spec.DeletionProtected()
		}
		switch {
		case protectedIn(n.stored):
			a.refuse("", "the deletion is refused; if you want it, first set spec.deletionProtection of the Cinder to false, and wait until the hub has that")
		case protectedIn(n.before):
			a.refuse("", "Argo CD prunes before it applies, so the deletion is refused; first set only spec.deletionProtection of the Cinder to false, and wait until the hub has that")
		default:
			delete(n.stored, k)
		}
	}
}
