// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/noauth"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/backups"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/schedulerstats"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumetypes"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The test follows docs/storage/take-over-a-cinder.md.
func (f *fixture) takesOverACinder(t *testing.T) {
	const backend, oldRows = "rbd-a", "SELECT id, host, cluster_name, disabled FROM cinder.services WHERE NOT deleted AND host NOT LIKE 'cinder-%' ORDER BY id"
	f.cinder.Spec.NameTemplates = &v1alpha1.NameTemplates{Volume: "%s"}
	f.logIn(t)
	f.createServiceUser(t)
	f.createOldCephUser(t, "volumes", "volumes")
	f.createOldCephUser(t, "backups", "backups")
	f.sql(t, "CREATE DATABASE cinder; GRANT ALL ON cinder.* TO old@'%' IDENTIFIED BY 'old'")
	f.exec(t, "rabbitmq-server-0", "sh", "-ec", `rabbitmqctl add_vhost old; rabbitmqctl add_user old old; rabbitmqctl set_permissions -p old old '.*' '.*' '.*'`)
	f.startOldCinder(t)
	if err := volumetypes.Create(t.Context(), f.api, volumetypes.CreateOpts{Name: backend, ExtraSpecs: map[string]string{"volume_backend_name": "SSD"}}).Err; err != nil {
		t.Fatal(err)
	}
	oldBackup, kept := f.startBackup(t, backend), f.createVolume(t, backend)
	f.waitStatus(t, "available", oldBackup.resource)
	f.fill(t, kept)
	keptChecksum, rows := f.checksum(t, kept), f.sql(t, oldRows)

	f.run(t, "nothing starts while the old Cinder runs", func(t *testing.T) {
		volumes, target, addVirtualHost := f.importOldCinder(t, oldestRelease, "testdata/takeover-keystone.conf", "--cluster", f.target.Name)
		f.exec(t, "rabbitmq-server-0", "sh", "-ec", addVirtualHost)
		f.lab.Hub.Create(t, volumes)
		f.lab.Hub.Create(t, target)
		f.lab.Hub.Create(t, f.cinder)
		f.expectDatabaseInUse(t, f.cinder, "cinder-volume rbd:volumes@Ceph_SSD")
		f.lab.WaitFor(t, timeout, f.cinder, harness.Want{Type: v1alpha1.ConditionTakeoverReady, Status: metav1.ConditionTrue, Message: "2 of 2 volumes"})
	})
	var added volume
	f.run(t, "the move", func(t *testing.T) {
		f.kubectl(t, "delete", "pod", "old-cinder")
		stopped := time.Now()
		f.lab.WaitReady(t, 2*timeout, f.cinder)
		t.Logf("the Cinder is Ready %s after the old one has stopped", time.Since(stopped).Round(time.Second))
		f.api = &gophercloud.ServiceClient{ProviderClient: f.keystone.ProviderClient, Endpoint: f.serviceURL(t, "cinder") + "/v3/"}
		f.expectSince(t, time.Now(), namedWithin, harness.Want{Type: v1alpha1.ConditionServicesUp, Status: metav1.ConditionTrue})
		f.expectChecksum(t, kept, keptChecksum)
		newBackup := f.backUp(t, kept, backups.CreateOpts{})
		f.restoreAndDelete(t, oldBackup)
		f.waitStatus(t, "available", newBackup.resource, kept.resource)
		added = f.createVolume(t, backend)
		if err := backups.RestoreFromBackup(t.Context(), f.api, newBackup.id, backups.RestoreOpts{VolumeID: added.id}).Err; err != nil {
			t.Fatal(err)
		}
		f.waitStatus(t, "available", newBackup.resource, added.resource)
		f.expectChecksum(t, added, keptChecksum)
		f.delete(t, newBackup.resource)
		if images := f.exec(t, "ceph-0", "rbd", "list", "volumes"); strings.Contains(images, oldBackup.source.id) || !strings.Contains(images, kept.id) {
			t.Errorf("the pool has the images %q, want %s and not %s", images, kept.id, oldBackup.source.id)
		}
	})
	f.run(t, "a detach disables the cluster, until the backend is attached again", func(t *testing.T) {
		const disabled = "SELECT disabled FROM cinder.clusters WHERE NOT deleted"
		// Only the Jobs of a detach mount this script.
		count := scripts.ConfigMap(f.cinder).Data[scripts.Keys()[scripts.BackendUsage]]
		f.exec(t, "deployment/cinder-scheduler", "sh", "-c", `python3 -c "$0" rbd:volumes@Ceph_SSD --config-file `+render.SharedConf+"; test $? = 10", count)
		if got := f.sql(t, disabled); got != "1" {
			t.Errorf("the column disabled of the cluster is %q after the count", got)
		}
		f.exec(t, "deployment/cinder-volume-"+importedBackend, render.ScriptsDir+"/health", "first-report", "rbd:volumes@Ceph_SSD", "cinder-volume")
		if got := f.sql(t, disabled); got != "0" {
			t.Errorf("the column disabled of the cluster is %q after a start of the service", got)
		}
	})
	f.run(t, "the way back", func(t *testing.T) {
		f.lab.Hub.Delete(t, f.cinder)
		f.lab.Hub.WaitGone(t, timeout, f.cinder)
		f.lab.Remove(t, &v1alpha1.CinderBackend{ObjectMeta: named(importedBackend)})
		f.lab.Remove(t, &v1alpha1.CinderBackupBackend{ObjectMeta: named(importedBackups)})
		f.kubectl(t, "wait", "--for=delete", "pods", "--selector", "app.kubernetes.io/name=cinder", "--timeout=100s")
		if now := f.sql(t, oldRows); now != rows {
			t.Errorf("the rows of the services are\n%s\nwant\n%s", now, rows)
		}
		f.startOldCinder(t)
		for _, v := range []volume{kept, added} {
			f.expectChecksum(t, v, keptChecksum)
			f.delete(t, v.resource)
		}
		if images := f.exec(t, "ceph-0", "rbd", "list", "volumes"); images != "" {
			t.Errorf("the pool still has the images %q", images)
		}
	})
}

// startOldCinder starts Cinder without the operator, and lets f.api use it. Its volumes belong to the
// same project as those that f.keystone creates.
func (f *fixture) startOldCinder(t *testing.T) {
	t.Helper()
	f.kubectl(t, "apply", "--filename", "test/e2e/real/testdata/old-cinder.yaml")
	provider, err := noauth.NewClient(gophercloud.AuthOptions{Username: "admin", TenantName: f.keystoneID(t, "projects", "service")})
	if err != nil {
		t.Fatal(err)
	}
	provider.HTTPClient = http.Client{Timeout: time.Minute}
	if f.api, err = noauth.NewBlockStorageNoAuthV3(provider, noauth.EndpointOpts{CinderEndpoint: f.serviceURL(t, "old-cinder") + "/v3"}); err != nil {
		t.Fatal(err)
	}
	// A service counts its reports only while its driver works, and the scheduler hears of it within one more interval.
	const reports = "SELECT COALESCE(SUM(report_count), 0) FROM cinder.services WHERE host = 'controller' AND `binary` = 'cinder-backup'"
	first := -1
	harness.Eventually(t, timeout, "the old Cinder works", harness.Seldom(func(ctx context.Context) error {
		if err := f.schedulerHasAPool(ctx); err != nil {
			return err
		}
		var count int
		if _, err := fmt.Sscan(f.sql(t, reports), &count); err != nil {
			return err
		}
		if first < 0 {
			first = count
		}
		if count < first+2 {
			return fmt.Errorf("the backup service has sent %d reports", count-first)
		}
		return nil
	}))
}

func (f *fixture) schedulerHasAPool(ctx context.Context) error {
	page, err := schedulerstats.List(f.api, nil).AllPages(ctx)
	if err != nil {
		return err
	}
	if pools, err := schedulerstats.ExtractStoragePools(page); err != nil || len(pools) == 0 {
		return errors.Join(err, errors.New("the scheduler has no pool"))
	}
	return nil
}

// expectDatabaseInUse waits until a Cinder names a service on its database, and checks that it runs nothing else.
func (f *fixture) expectDatabaseInUse(t *testing.T, c *v1alpha1.Cinder, service string) {
	t.Helper()
	f.lab.WaitFor(t, timeout, c, harness.Want{Type: v1alpha1.ConditionDatabaseReady, Reason: v1alpha1.ReasonDatabaseInUse, Message: service})
	if running := f.kubectl(t, "get", "deployments,cronjobs", "--selector", "app.kubernetes.io/instance="+c.Name, "--output", "name"); running != "" {
		t.Errorf("the Cinder has %s", running)
	}
}

func (f *fixture) refusesASecondCinder(t *testing.T) {
	second := &v1alpha1.Cinder{ObjectMeta: named("second"), Spec: f.cinder.Spec}
	// The hub knows nothing of a Cinder elsewhere, so the heartbeats must be enough.
	second.Annotations = map[string]string{v1alpha1.AnnotationAllowSharing: "true"}
	f.lab.Hub.Create(t, second)
	f.expectDatabaseInUse(t, second, "cinder-scheduler cinder-scheduler")
	f.lab.Remove(t, second)
}
