// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/audit"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	burstRounds, burstSize = 3, 40
	burstName              = "burst"
)

// survivesBursts creates many volumes at once, and deletes them at once. It needs a quota for 40 more
// volumes.
func (f *fixture) survivesBursts(t *testing.T) {
	if got := f.sql(t, "SELECT CONCAT(@@max_connections, ' ', @@innodb_snapshot_isolation)"); got != "151 1" && got != "151 ON" {
		t.Fatalf("max_connections and innodb_snapshot_isolation are %s, and not the defaults of MariaDB", got)
	}
	for range burstRounds {
		ids := make([]string, burstSize)
		atOnce(t, burstSize, func(i int) error {
			opts := volumes.CreateOpts{Name: burstName, Size: 1, VolumeType: backends[i%len(backends)]}
			v, err := volumes.Create(t.Context(), f.api, opts, nil).Extract()
			if err == nil {
				ids[i] = v.ID
			}
			return err
		})
		f.waitBurst(t, burstSize)
		atOnce(t, burstSize, func(i int) error { return volumes.Delete(t.Context(), f.api, ids[i], nil).ExtractErr() })
		f.waitBurst(t, 0)
	}
	if skipped := f.expectCleanAudit(t).Skipped[audit.Quota]; skipped > 0 {
		t.Errorf("%d quotas still have a reservation", skipped)
	}
	if c := meta.FindStatusCondition(f.status(t).Conditions, v1alpha1.ConditionDatabaseReady); c == nil || strings.Contains(c.Message, "max_connections") {
		t.Errorf("the default Cinder does not fit a default MariaDB: %v", c)
	}
}

// atOnce sends the requests of a burst.
func atOnce(t *testing.T, count int, request func(i int) error) {
	t.Helper()
	errs := make([]error, count)
	var requests sync.WaitGroup
	for i := range errs {
		requests.Go(func() { errs[i] = request(i) })
	}
	requests.Wait()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// waitBurst waits until a number of volumes of the burst exist, and all of them are available.
func (f *fixture) waitBurst(t *testing.T, want int) {
	t.Helper()
	harness.Eventually(t, timeout, fmt.Sprint(want, " available volumes"), harness.Seldom(func(ctx context.Context) error {
		all, err := f.listVolumes(ctx, burstName)
		if err != nil {
			return err
		}
		statuses := map[string]int{}
		for i := range all {
			if statuses[all[i].Status]++; strings.HasPrefix(all[i].Status, "error") {
				t.Fatalf("volume %s on %q has the status %s", all[i].ID, all[i].Host, all[i].Status)
			}
		}
		if len(all) != want || statuses["available"] != want {
			return fmt.Errorf("the volumes are %v", statuses)
		}
		return nil
	}))
}

// listVolumes lists the volumes with a name.
func (f *fixture) listVolumes(ctx context.Context, name string) ([]volumes.Volume, error) {
	pages, err := volumes.List(f.api, volumes.ListOpts{Name: name}).AllPages(ctx)
	if err != nil {
		return nil, err
	}
	return volumes.ExtractVolumes(pages)
}
