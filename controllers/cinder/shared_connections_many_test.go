// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"fmt"
	"regexp"
	"testing"

	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// The message of each Cinder counts the others. Each Cinder gets one warning, when it starts to
// share.
func TestSharedConnections_EachCinderIsWarnedOnce(t *testing.T) {
	t.Parallel()
	const n = 10
	var all []*fixture
	for range n {
		f := onHub(t)
		all = append(all, f)
		f.secret("db", map[string]string{"username": "cinder", "password": "secret"})
		f.secret("bus", map[string]string{"transport_url": "rabbit://u:secret@rabbit.openstack.svc/" + all[0].ns})
		f.cinder(allowSharing, func(cr *v1alpha1.Cinder) { cr.Spec.Database.Host = "db." + all[0].ns + ".svc" })
	}
	others := fmt.Sprintf("%d Cinders of other namespaces", n-1)
	for _, f := range all {
		f.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionTrue, v1alpha1.ReasonSecretsAvailable, "virtual host", others)
		f.endJob("cinder-db-sync", true)
		f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionTrue, v1alpha1.ReasonDatabaseSynced, "the database is shared", others)
	}
	for _, f := range all {
		f.expectEvents("SharedBrokerVhost", "virtual host")
		f.expectEvents("SharedDatabase", "the database is shared")
		f.expectNoneNamed(all)
	}
}

// expectNoneNamed fails if the status or an event names the namespace of another test. Users of one
// namespace must not learn about others.
func (f *fixture) expectNoneNamed(others []*fixture) {
	f.Helper()
	list := &eventsv1.EventList{}
	if err := f.hub.List(f.Context(), list, client.InNamespace(f.ns)); err != nil {
		f.Fatal(err)
	}
	text := conditionsText(f.get().Status.Conditions)
	for i := range list.Items {
		text += "\n" + list.Items[i].Note
	}
	for _, other := range others {
		if other.ns != f.ns && regexp.MustCompile(`\b`+other.ns+`\b`).MatchString(text) {
			f.Errorf("namespace %s gets a message that names %s:%s", f.ns, other.ns, text)
		}
	}
}
