// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

func TestNotificationsSecret_DoesNotInheritTheSettingsOfTheOtherBus(t *testing.T) {
	const server = "rabbit://u:p@a:5672,u:p@b:5672/billing"
	for _, c := range []struct {
		spec        v1alpha1.NotificationsSpec
		query, want string
	}{
		{want: "amqp_durable_queues=true&rabbit_quorum_queue=true&ssl=false"},
		{query: "?ssl=1", want: "amqp_durable_queues=true&rabbit_quorum_queue=true&ssl=1"},
		{
			spec: v1alpha1.NotificationsSpec{QueueType: v1alpha1.QueueClassic, TLS: &v1alpha1.MessagingTLSSpec{}},
			want: "amqp_durable_queues=false&rabbit_quorum_queue=false&ssl=true&ssl_ca_file=%2Fetc%2Fnotifications-ca%2Fca.crt",
		},
	} {
		if got, err := NotificationsSecret(&c.spec, server+c.query); err != nil || !strings.Contains(got, server+"?"+c.want+"\n") {
			t.Errorf("%+v gives %q, %v", c, got, err)
		}
	}
}

func TestCinder_VerifiesTheBrokerIfOnlyTheNotificationsHaveTLS(t *testing.T) {
	c := &v1alpha1.Cinder{Name: "cinder"}
	c.Spec.Notifications = &v1alpha1.NotificationsSpec{TLS: &v1alpha1.MessagingTLSSpec{}}
	text, _, err := Cinder(c, render.Facts{})
	if err != nil || !strings.Contains(text, "\nssl_enforce_hostname_verification = true\n") || strings.Contains(text, "\nssl = ") {
		t.Errorf("got %s, %v", text, err)
	}
}
