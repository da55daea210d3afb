// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func TestPassword_WithALineBreakIsUsedAndReported(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	typ, reason := v1alpha1.ConditionSecretsReady, v1alpha1.ReasonSecretsAvailable
	url := "rabbit://cinder:hunter3%0A@rabbit/" + f.ns
	f.secret("db", map[string]string{"username": "cinder", "password": "hunter1\r\n"})
	f.secret("user", map[string]string{"pw": "hunter2\n"})
	f.secret("bus", map[string]string{"transport_url": " " + url + "\r\n"})
	f.cinder(withKeystone)
	f.awaitSays(typ, metav1.ConditionTrue, reason, "line break", `"password" of Secret `+f.ns+"/db", `"pw" of Secret `+f.ns+"/user", `"transport_url" of Secret `+f.ns+"/bus")
	if err := contains(f.secretValue("cinder-db-connection", "connection"), ":hunter1%0D%0A@"); err != nil {
		t.Error(err)
	}
	if user, bus := f.secretValue("cinder-service-user", "password"), f.secretValue("cinder-transport-url", "transport_url"); user != "hunter2\n" || bus != url {
		t.Errorf("the services get the password %q and the URL %q", user, bus)
	}

	f.setSecret("db", "password", "hunter1")
	f.setSecret("user", "pw", "hunter2")
	f.setSecret("bus", "transport_url", "rabbit://cinder:hunter3@rabbit/"+f.ns)
	f.awaitMessage(typ, "credentials and configuration are in place")
	testenv.Eventually(f, "one warning for each password", func(context.Context) error {
		list := f.events("PasswordEndsWithLineBreak")
		for _, e := range list {
			if e.Type != corev1.EventTypeWarning || e.Series != nil || strings.Contains(e.Note, "hunter") {
				return fmt.Errorf("an event is %+v", e)
			}
		}
		if len(list) != 3 {
			return fmt.Errorf("there are %d", len(list))
		}
		return nil
	})
}

func TestPassword_WarningEndsWithTheServiceUser(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	awaitWarning := func(want bool) {
		testenv.Eventually(f, fmt.Sprint("a warning: ", want), func(context.Context) error {
			if status := f.get().Status; status.HasWarning(v1alpha1.EventPasswordEndsWithLineBreak) != want {
				return fmt.Errorf("the warnings are %v", status.Warnings)
			}
			return nil
		})
	}
	f.secret("user", map[string]string{"pw": "hunter2\n"})
	f.secret("db", map[string]string{"username": "cinder", "password": "hunter1"})
	f.cinder(withKeystone)
	awaitWarning(true)
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.KeystoneEndpoint, cr.Spec.ServiceUser = "", nil })
	awaitWarning(false)
}
