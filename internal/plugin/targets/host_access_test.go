// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"testing"

	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestRegister_ChangesHostAccessOnlyWithItsFlag(t *testing.T) {
	const key = v1alpha1.RegistrationKeyHostAccessNamespaces
	for flag, want := range map[string]string{"--allowed-namespaces=b": "a", "--host-access-namespaces=b,c": "b,c", "--host-access-namespaces=": ""} {
		r, flags := &register{}, pflag.NewFlagSet("register", pflag.ContinueOnError)
		r.scope(flags)
		if err := flags.Parse([]string{flag}); err != nil {
			t.Fatal(err)
		}
		stored := &registration{secret: &corev1.Secret{Data: map[string][]byte{key: []byte("a")}}}
		r.setLists(stored)
		if got := string(stored.secret.Data[key]); got != want {
			t.Errorf("with %s, the list is %q, want %q", flag, got, want)
		}
	}
}
