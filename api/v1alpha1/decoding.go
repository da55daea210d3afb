// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"errors"
	"reflect"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/internal/decode"
)

// DecodeError is a value of a stored object that its Go type cannot hold.
type DecodeError struct {
	// Field is the path of the value, such as spec.jobs.resources.limits[memory].
	Field string
	// Value is the value, or its beginning. It is empty if it may be secret.
	Value string
	// Detail says what the value must be.
	Detail string
}

// DecodeErrors are the first few values of the spec and of the status that were left out when an
// object was decoded. An older schema may have admitted them.
//
// A client fails a whole list or watch if one object cannot be decoded. So an object that an API server
// has stored, which has a UID, is decoded without such values. Do not act on its spec if Spec returns an
// error, and do not send it in an update, which would delete the values. The decoding of a manifest fails.
type DecodeErrors []DecodeError

// DecodeErrorsOf returns the DecodeErrors of an object of this package. It returns none for nil, and for other types.
func DecodeErrorsOf(obj any) DecodeErrors {
	value := reflect.Indirect(reflect.ValueOf(obj))
	if value.Kind() != reflect.Struct {
		return nil
	}
	field := value.FieldByName("DecodeErrors")
	if !field.IsValid() {
		return nil
	}
	errs, _ := field.Interface().(DecodeErrors)
	return errs
}

// In returns the errors in a part of the object: "spec" or "status".
func (e DecodeErrors) In(part string) DecodeErrors {
	var found DecodeErrors
	for _, one := range e {
		if one.Field == part || strings.HasPrefix(one.Field, part+".") {
			found = append(found, one)
		}
	}
	return found
}

// Spec returns an error that names the fields and the next step if the spec is incomplete, or nil.
func (e DecodeErrors) Spec() error {
	var texts []string
	for _, one := range e.In("spec") {
		if one.Value != "" {
			one.Detail += ", but is " + one.Value
		}
		texts = append(texts, one.Field+" "+one.Detail)
	}
	if len(texts) == 0 {
		return nil
	}
	return errors.New(strings.Join(texts, "; ") + "; correct or remove the value")
}

// InStatus reports whether the status is incomplete. Its controller replaces it then.
func (e DecodeErrors) InStatus() bool { return len(e.In("status")) > 0 }

// UnmarshalJSON implements json.Unmarshaler. See DecodeErrors.
func (c *Cinder) UnmarshalJSON(data []byte) error {
	type plain Cinder
	return unmarshal(data, (*plain)(c), &c.Status.Conditions, &c.DecodeErrors)
}

// UnmarshalJSON implements json.Unmarshaler. See DecodeErrors.
func (b *CinderBackend) UnmarshalJSON(data []byte) error {
	type plain CinderBackend
	return unmarshal(data, (*plain)(b), &b.Status.Conditions, &b.DecodeErrors)
}

// UnmarshalJSON implements json.Unmarshaler. See DecodeErrors.
func (b *CinderBackupBackend) UnmarshalJSON(data []byte) error {
	type plain CinderBackupBackend
	return unmarshal(data, (*plain)(b), &b.Status.Conditions, &b.DecodeErrors)
}

// UnmarshalJSON implements json.Unmarshaler. See DecodeErrors.
func (r *CinderRollout) UnmarshalJSON(data []byte) error {
	type plain CinderRollout
	return unmarshal(data, (*plain)(r), &r.Status.Conditions, &r.DecodeErrors)
}

// UnmarshalJSON implements json.Unmarshaler. See DecodeErrors.
func (t *TargetCluster) UnmarshalJSON(data []byte) error {
	type plain TargetCluster
	return unmarshal(data, (*plain)(t), &t.Status.Conditions, &t.DecodeErrors)
}

// unmarshal decodes into obj, whose type must have no UnmarshalJSON. conditions and errs point into obj.
func unmarshal(data []byte, obj metav1.Object, conditions *[]metav1.Condition, errs *DecodeErrors) error {
	skipped, err := decode.Partial(data, obj)
	if err != nil {
		return err
	}
	*errs = nil
	if obj.GetUID() == "" {
		return skipped.ToAggregate()
	}
	for _, one := range skipped {
		value, _ := one.BadValue.(string)
		*errs = append(*errs, DecodeError{Field: one.Field, Value: value, Detail: one.Detail})
	}
	for i := range *conditions {
		// The API server would refuse each write of a condition without a time.
		if c := &(*conditions)[i]; c.LastTransitionTime.IsZero() {
			c.LastTransitionTime = obj.GetCreationTimestamp()
		}
	}
	return nil
}
