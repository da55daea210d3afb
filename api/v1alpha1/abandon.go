// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// AbandonRequested reports whether a Cinder or CinderBackend has AnnotationAbandonChildren, and it has not expired.
func AbandonRequested(obj metav1.Object, now time.Time) bool {
	return obj.GetAnnotations()[AnnotationAbandonChildren] == "true" && AbandonExpiry(obj, now) == ""
}

// AbandonExpiry says that AnnotationAbandonChildren has expired, and how to renew it. Otherwise it is empty.
// An invalid time counts as expired.
func AbandonExpiry(obj metav1.Object, now time.Time) string {
	value, limited := obj.GetAnnotations()[AnnotationAbandonUntil]
	until, err := time.Parse(time.RFC3339, value)
	if valid := err == nil && now.Before(until); valid || !limited {
		return ""
	}
	return "the annotation " + AnnotationAbandonChildren + " has expired; to renew it, remove the annotation " + AnnotationAbandonUntil
}
