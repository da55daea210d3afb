// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func (s *site) expectBus(t *testing.T, reason, message string) {
	t.Helper()
	s.expectSince(t, time.Now(), timeout, harness.Want{Type: v1alpha1.ConditionNotificationsReady, Reason: reason, Message: message})
}

func (s *site) expectNoToken(t *testing.T, text string) {
	t.Helper()
	if token := s.member.api.Token(); strings.Contains(text, token[len(token)-12:]) {
		t.Error("an event has a part of the token")
	}
}

func (s *site) writesAnAuditLog(t *testing.T) {
	v := s.member.createVolume(t, "standard")
	s.member.delete(t, v.resource)
	event := `audit.http.response.*"action": "delete".*"outcome": "success".*"name": "member".*service/storage/block/volumes/volume.*` + v.id
	s.expectNoToken(t, s.waitOutput(t, event, "logs", "--tail=-1", "--selector", render.LabelComponent+"="+render.ComponentAPI))
}

func (s *site) notifiesThroughAnOutage(t *testing.T) {
	s.expectBus(t, v1alpha1.ReasonNoConsumer, "")
	s.rabbitmqctl(t, "clear_permissions", "--vhost", "billing", "billing")
	s.expectBus(t, v1alpha1.ReasonBusUnavailable, "refuses the user or the virtual host")
	s.rabbitmqctl(t, "set_permissions", "--vhost", "billing", "billing", ".*", ".*", ".*")

	// A broker without memory takes connections, but lets each publisher wait.
	s.rabbitmqctl(t, "set_vm_memory_high_watermark", "0")
	began := time.Now()
	v := s.member.createVolume(t, "standard")
	t.Logf("a volume took %s during the outage", time.Since(began).Round(time.Second))
	s.expectBus(t, v1alpha1.ReasonBusUnavailable, "takes no messages")
	s.rabbitmqctl(t, "stop_app")
	s.member.delete(t, v.resource)
	must(t, s.lab.AreReady(t.Context(), s.cinder))

	s.rabbitmqctl(t, "start_app")
	s.rabbitmqctl(t, "set_vm_memory_high_watermark", "0.6")
	s.startPod(t, "billing")
	s.expectNoToken(t, s.waitOutput(t, `volume.create.end.*`+v.id+`(?s:.*)volume.delete.end.*`+v.id, "logs", "billing"))
	s.expectBus(t, v1alpha1.ReasonBusAvailable, "")
}

func (s *site) sendsItsUsage(t *testing.T) {
	v := s.member.createVolume(t, "standard")
	s.secureSQL(t, "UPDATE cinder.volumes SET created_at = '2020-01-01' WHERE id = '"+v.id+"'")
	s.kubectl(t, "create", "job", v.id, "--from=cronjob/cinder-usage-audit")
	s.waitOutput(t, `volume.exists.*`+v.id+`.*audit_period_ending': '\d+-\d+-01 00:00`, "logs", "billing")
	s.waitOutput(t, "Complete", "get", "job/"+v.id)

	// These are the commands of docs/openstack/send-notifications.md for a missed period.
	manifest := filepath.Join(t.TempDir(), "job.yaml")
	must(t, os.WriteFile(manifest, []byte(s.kubectl(t, "create", "job", "again", "--from=cronjob/cinder-usage-audit", "--dry-run=client", "--output=yaml")), 0o600))
	period := s.kubectl(t, "set", "env", "--local", "--filename", manifest, "--output=yaml",
		"OS_DEFAULT__START_TIME=2020-03-01 14:00:00", "OS_DEFAULT__END_TIME=2020-03-01 15:00:00")
	must(t, os.WriteFile(manifest, []byte(period), 0o600))
	s.kubectl(t, "create", "--filename", manifest)
	s.waitOutput(t, `volume.exists.*`+v.id+`.*audit_period_ending': '2020-03-01 15:00`, "logs", "billing")
	s.member.delete(t, v.resource)
}

func (s *site) auditsToABusWithTLS(t *testing.T) {
	harness.Change(t, s.lab.Hub, s.cinder, func(c *v1alpha1.Cinder) { c.Spec.Notifications.QueueType = v1alpha1.QueueQuorum })
	s.expectBus(t, v1alpha1.ReasonBusUnavailable, "correct spec.notifications.queueType")
	harness.Change(t, s.lab.Hub, s.cinder, func(c *v1alpha1.Cinder) {
		c.Spec.Notifications = &v1alpha1.NotificationsSpec{SecretRef: *c.Spec.Messaging.SecretRef, TLS: c.Spec.Messaging.TLS}
		c.Spec.API.AuditLog = v1alpha1.AuditToNotifications
	})
	s.waitReady(t)
	s.waitSetUp(t, v1alpha1.ConditionUpToDate)
	s.expectBus(t, v1alpha1.ReasonNoConsumer, "")
	s.member.typeNames(t)
	s.waitOutput(t, `notifications.info\s+quorum\s+2\b`,
		"exec", "secure", "--container=rabbitmq", "--", "rabbitmqctl", "list_queues", "--vhost", "cinder", "name", "type", "messages")
}
