// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestHashOf_KeepsTheFormatThatChildrenCarry(t *testing.T) {
	in := &intent{
		ref:    Ref{GroupVersionKind: corev1.SchemeGroupVersion.WithKind("ConfigMap"), Namespace: "openstack", Name: "child"},
		labels: map[string]string{"b": "2", "a.b/c": "", "a": "1"},
		owner:  &metav1.OwnerReference{UID: "uid"},
	}
	// The long object comes first, and leaves its bytes in the buffer.
	for _, content := range []string{strings.Repeat("long", 1000), "short"} {
		obj := &corev1.ConfigMap{Data: map[string]string{"key": content}}
		encoded, err := obj.Marshal()
		if err != nil {
			t.Fatal(err)
		}
		want := sha256.Sum256(fmt.Appendf(nil, "%sConfigMap openstack/child map[a:1 a.b/c: b:2]uid", encoded))
		if got, size, err := in.hashOf(obj); got != want || size != len(encoded) || err != nil {
			t.Errorf("hashOf = %x, %d, %v; want %x, %d", got, size, err, want, len(encoded))
		}
	}
}
