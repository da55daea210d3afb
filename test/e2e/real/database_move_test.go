// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// movesItsDatabase leaves the small Cinder on the database that it began with.
func (f *fixture) movesItsDatabase(t *testing.T) {
	asRoot := func(script string) {
		f.lab.Run(t, "kubectl", harness.HubName, "--", "exec", "--namespace", metav1.NamespaceDefault, "mariadb", "--", "sh", "-ec", script)
	}
	edit := func(change func(*v1alpha1.CinderSpec)) {
		harness.Change(t, f.lab.Hub, f.cinder, func(c *v1alpha1.Cinder) { change(&c.Spec) })
	}
	awaitMove := func(host string) {
		harness.Eventually(t, timeout, "the services use "+host, harness.Seldom(func(context.Context) error {
			if schema := f.status(t).Schema; !strings.HasPrefix(schema.Database, host+":") {
				return fmt.Errorf("the schema is %+v", schema)
			}
			return nil
		}))
		f.waitReady(t)
	}
	first := f.cinder.Spec.Database.Host
	kept := f.createVolume(t, smallBackend)

	// The copy has all volumes, but would lack the next one.
	asRoot(`mariadb -e 'CREATE DATABASE copy; GRANT ALL ON copy.* TO cinder'; mariadb-dump --single-transaction cinder | mariadb copy`)
	edit(func(s *v1alpha1.CinderSpec) { s.Database.Database = "copy" })
	f.lab.WaitFor(t, timeout, f.cinder, isFalseFor(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDataCheckFailed, "write to the former database"))

	other := &corev1.Service{Name: "other", Namespace: metav1.NamespaceDefault, Spec: corev1.ServiceSpec{
		Selector: map[string]string{"app": "mariadb"}, Ports: []corev1.ServicePort{{Port: 3306}},
	}}
	f.lab.Hub.Create(t, other)
	edit(func(s *v1alpha1.CinderSpec) { s.Database.Host, s.Database.Database = other.Spec.ClusterIP, "cinder" })
	awaitMove(other.Spec.ClusterIP)

	// No heartbeat arrives while the Cinder is stopped, as with a copy.
	edit(func(s *v1alpha1.CinderSpec) { s.Stopped = new(true) })
	f.lab.WaitFor(t, timeout, f.cinder, harness.Want{Type: v1alpha1.ConditionSecretsReady, Reason: v1alpha1.ReasonStopped})
	edit(func(s *v1alpha1.CinderSpec) { s.Database.Host, s.Stopped = first, nil })
	awaitMove(first)
	harness.Eventually(t, time.Minute, "the Cinder works", harness.Seldom(f.schedulerHasAPool))
	f.delete(t, kept.resource)
}
