// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// intent is the desired state of one object. Its fields are enough to find out that nothing has
// changed since the last apply. Only a write needs the apply configuration, which payload builds.
type intent struct {
	ref Ref
	// object is what the caller wants.
	object client.Object
	// labels and annotations are all those that are applied, ownership and AnnotationIntentHash
	// included.
	labels      map[string]string
	annotations map[string]string
	// owner is the owner reference on the hub, else nil.
	owner *metav1.OwnerReference
	hash  [sha256.Size]byte
	size  int // length of the encoded object
	// rerender builds the intent again from the object that the cluster holds. It is nil if the
	// intent does not depend on that object.
	rerender func(current client.Object) (*intent, error)
	// version is the resourceVersion that the intent was rendered from. The write is bound to it.
	version string
	// unlisted leaves AnnotationIntentFields out.
	unlisted bool
}

func (in *intent) isJob() bool { return in.ref.GroupVersionKind.Kind == "Job" }

func (in *intent) startsPods() bool {
	group := in.ref.GroupVersionKind.Group
	return group == "apps" || group == "batch"
}

// follows reports whether the last intent of an object was another one. Only then has an apply fields to remove.
func (in *intent) follows(current client.Object) bool {
	return current.GetAnnotations()[AnnotationIntentHash] != in.annotations[AnnotationIntentHash]
}

// basedOn returns the intent for the object that the cluster holds.
func (in *intent) basedOn(current client.Object) (*intent, error) {
	if in.rerender == nil {
		return in, nil
	}
	out, err := in.rerender(current)
	if err != nil {
		return nil, err
	}
	out.rerender, out.version = in.rerender, current.GetResourceVersion()
	return out, nil
}

// newIntent adds the ownership to an object that a caller wants.
func (s *Scope) newIntent(obj client.Object) (*intent, error) {
	ref, err := s.refOf(obj, obj.GetName())
	if err != nil {
		return nil, err
	}
	if secret, ok := obj.(*corev1.Secret); ok {
		obj = foldStringData(secret)
	}
	in := &intent{ref: ref, object: obj, labels: merged(obj.GetLabels(), s.labels)}
	if in.ref.Name == "" {
		return nil, fmt.Errorf("apply %s: it has no name", in.ref)
	}
	if ns := obj.GetNamespace(); ns != "" && ns != s.namespace {
		return nil, fmt.Errorf("apply %s %s/%s: a child must be in its owner's namespace %s", ref.GroupVersionKind.Kind, ns, in.ref.Name, s.namespace)
	}
	if owner, ok := s.ownerReference(); ok {
		in.owner = &owner
	}
	if in.hash, in.size, err = in.hashOf(obj); err != nil {
		return nil, fmt.Errorf("apply %s: %w", in.ref, err)
	}
	published := in.hash
	if secret, ok := obj.(*corev1.Secret); ok {
		// With a hash of the content, a reader of the annotation could test guesses of a password.
		public := *secret
		public.Data = map[string][]byte{}
		for key := range secret.Data {
			public.Data[key] = nil
		}
		if published, _, err = in.hashOf(&public); err != nil {
			return nil, fmt.Errorf("apply %s: %w", in.ref, err)
		}
	}
	in.annotations = merged(obj.GetAnnotations(), map[string]string{AnnotationIntentHash: hex.EncodeToString(published[:16])})
	return in, nil
}

// payload returns the apply configuration: the fields that the caller set, the ownership labels
// and, on the hub, the owner reference.
func (in *intent) payload() (map[string]any, error) {
	out, err := payloadOf(in.object)
	if err != nil {
		return nil, err
	}
	meta := map[string]any{
		"name":        in.ref.Name,
		"namespace":   in.ref.Namespace,
		"labels":      asAny(in.labels),
		"annotations": asAny(in.annotations),
	}
	if ref := in.owner; ref != nil {
		meta["ownerReferences"] = []any{map[string]any{
			"apiVersion": ref.APIVersion, "kind": ref.Kind, "name": ref.Name, "uid": string(ref.UID),
			"controller": true, "blockOwnerDeletion": true,
		}}
	}
	gvk := in.ref.GroupVersionKind
	out["apiVersion"], out["kind"], out["metadata"] = gvk.GroupVersion().String(), gvk.Kind, meta
	if gvk.Group == "batch" && gvk.Kind == "CronJob" {
		labelJobTemplate(out, in.labels)
	}
	return out, nil
}

// appliedTo reports whether the object is as an apply of this intent leaves it: it has the hash of
// the intent, and all fields that the intent sets still have the values of the intent. The hash
// shows that no earlier intent has set other fields, which an apply would remove.
func (in *intent) appliedTo(current client.Object) bool {
	if !contains(current.GetLabels(), in.labels) || !contains(current.GetAnnotations(), in.annotations) {
		return false
	}
	wanted, err := in.payload()
	if err != nil {
		return false
	}
	have, err := runtime.DefaultUnstructuredConverter.ToUnstructured(current)
	if err != nil {
		return false
	}
	for field, want := range wanted {
		switch field {
		case "apiVersion", "kind", "metadata":
		default:
			if !hasValue(have[field], want) {
				return false
			}
		}
	}
	return true
}

// hasValue reports whether have contains every field of want with the same value. Lists must have
// the same length.
func hasValue(have, want any) bool {
	switch want := want.(type) {
	case map[string]any:
		fields, ok := have.(map[string]any)
		for k, v := range want {
			if !hasValue(fields[k], v) {
				return false
			}
		}
		return ok
	case []any:
		items, ok := have.([]any)
		return ok && slices.EqualFunc(items, want, hasValue)
	default:
		return have == want
	}
}

// patch returns the apply configuration as a patch. With a UID the patch applies to that object
// only: the API server reports a conflict if the object is gone or another object has its name. It
// also reports a conflict if the intent is bound to a resourceVersion that is no longer current.
func (in *intent) patch(uid types.UID) (client.Patch, error) {
	payload, err := in.payload()
	if err != nil {
		return nil, err
	}
	meta, _ := payload["metadata"].(map[string]any)
	if !in.unlisted && !in.isJob() {
		annotations, _ := meta["annotations"].(map[string]any)
		annotations[AnnotationIntentFields] = "" // it lists itself
		annotations[AnnotationIntentFields] = listFields(payload)
	}
	if uid != "" {
		meta["uid"] = string(uid)
		if in.version != "" {
			meta["resourceVersion"] = in.version
		}
	}
	data, err := json.Marshal(payload)
	if err != nil {
		return nil, err
	}
	return client.RawPatch(types.ApplyPatchType, data), nil
}

// labelJobTemplate copies the labels of a CronJob to its Jobs, because the child caches select Jobs
// by these labels. Labels that the template sets itself take precedence.
func labelJobTemplate(payload map[string]any, labels map[string]string) {
	own, _, _ := unstructured.NestedStringMap(payload, "spec", "jobTemplate", "metadata", "labels")
	// This fails only for a spec of the wrong shape, which the API server rejects anyway.
	_ = unstructured.SetNestedStringMap(payload, merged(labels, own), "spec", "jobTemplate", "metadata", "labels")
}

// payloadOf returns the fields that are set in an object, without metadata and status.
func payloadOf(obj client.Object) (map[string]any, error) {
	if u, ok := obj.(*unstructured.Unstructured); ok {
		out := u.DeepCopy().Object
		delete(out, "metadata")
		delete(out, "status")
		dropNulls(out)
		return out, nil
	}
	out, err := runtime.DefaultUnstructuredConverter.ToUnstructured(obj)
	if err != nil {
		return nil, err
	}
	delete(out, "metadata")
	delete(out, "status")
	dropUnset(reflect.ValueOf(obj), out)
	dropNulls(out)
	return out, nil
}

// foldStringData moves stringData into data. The API server would write the keys of an applied
// stringData, but record no field manager for them, so a later apply could not remove them.
func foldStringData(secret *corev1.Secret) *corev1.Secret {
	if len(secret.StringData) == 0 {
		return secret
	}
	out := secret.DeepCopy()
	if out.Data == nil {
		out.Data = map[string][]byte{}
	}
	for k, v := range out.StringData {
		out.Data[k] = []byte(v)
	}
	out.StringData = nil
	return out
}

// newObject returns an empty object of the caller's type.
func (in *intent) newObject() client.Object {
	if u, ok := in.object.(*unstructured.Unstructured); ok {
		out := &unstructured.Unstructured{}
		out.SetGroupVersionKind(u.GroupVersionKind())
		return out
	}
	return reflect.New(reflect.TypeOf(in.object).Elem()).Interface().(client.Object)
}

// merged returns the union of two maps. Values of b take precedence.
func merged(a, b map[string]string) map[string]string {
	out := make(map[string]string, len(a)+len(b))
	maps.Copy(out, a)
	maps.Copy(out, b)
	return out
}

func asAny(m map[string]string) map[string]any {
	out := make(map[string]any, len(m))
	for k, v := range m {
		out[k] = v
	}
	return out
}
