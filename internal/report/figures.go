// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"math"
	"time"
)

// Backend returns the sum of the pools of a host. A figure is unknown if it is unknown for one pool. The
// backend is full or down if all its pools are. found is false if the host has no pool.
func (r *Report) Backend(host string) (sum Pool, found bool) {
	host = cmp.Or(r.Services.Row(BinaryVolume, host).Cluster, host)
	for _, pool := range r.Pools.Items {
		switch {
		case pool.Host != host:
		case !found:
			sum, found = pool, true
		default:
			sum = Pool{
				Host: host, TotalGiB: add(sum.TotalGiB, pool.TotalGiB), FreeGiB: add(sum.FreeGiB, pool.FreeGiB),
				ProvisionedGiB: add(sum.ProvisionedGiB, pool.ProvisionedGiB), ProvisionLimitGiB: add(sum.ProvisionLimitGiB, pool.ProvisionLimitGiB),
				Full: sum.takesNoVolume() && pool.takesNoVolume(), Down: sum.Down && pool.Down,
			}
		}
	}
	return sum, found
}

func (p Pool) takesNoVolume() bool { return p.Full || p.Down }

func add(a, b *float64) *float64 {
	if a == nil || b == nil {
		return nil
	}
	return new(min(*a+*b, maxGiB))
}

// FullPercent returns the higher of the used and the provisioned share, from 0 to 100. known is false
// without the used share.
func (p Pool) FullPercent() (percent float64, known bool) {
	if p.TotalGiB == nil || p.FreeGiB == nil || *p.TotalGiB == 0 {
		return 0, false
	}
	share := 1 - *p.FreeGiB / *p.TotalGiB
	if p.ProvisionedGiB != nil && p.ProvisionLimitGiB != nil && *p.ProvisionLimitGiB > 0 {
		share = max(share, *p.ProvisionedGiB / *p.ProvisionLimitGiB)
	}
	return 100 * min(max(share, 0), 1), true
}

// Summary returns a digest of all that the status of a Cinder shows of a report. It leaves out ages and
// the work in flight, which change all the time. The report may be nil.
func (r *Report) Summary(now time.Time) string {
	if r == nil {
		return ""
	}
	sum := sha256.New()
	note := func(values ...any) { _, _ = fmt.Fprintln(sum, values...) } // a hash never fails
	for _, part := range []Part{r.Services.Part, r.Pools.Part, r.Work.Part, r.Corrections.Part, r.Results.Part, r.Locks} {
		note(part.Fresh(now), part.Error)
	}
	note(r.Services.ReadOnly, r.Services.Items)
	note(r.Corrections.Items, r.MemoryKills.Items)
	note(r.Schema.Fresh(now), r.Schema.ID, r.Schema.State)
	note(r.TypeDigests.Items, r.UnservedTypes.Items)
	note(r.Notifications.Fresh(now), r.Notifications.Error, r.Notifications.Consumed)
	for _, pool := range r.Pools.Items {
		percent, known := pool.FullPercent()
		note(pool.Host, pool.Full, pool.Down, known, math.Round(percent))
		if pool.TotalGiB != nil {
			note(fmt.Sprintf("%.2g", *pool.TotalGiB))
		}
	}
	for _, host := range r.Work.Hosts {
		if !r.Services.Live(host.Host) {
			note(host)
		}
		note(host.Host, math.Round(20*math.Log(float64(host.Volumes)))) // in steps of 5 percent
	}
	for _, state := range r.Work.States {
		if state.Stuck > 0 {
			note(state.Kind, state.State, state.Stuck, state.StuckIDs)
		}
	}
	for _, kind := range append([]string{KindAPI}, Kinds...) {
		if all := r.Results.Sum(kind, nil); all.Recent[Failed] >= minFailures {
			note(kind, all.Recent, all.Example)
		}
	}
	return string(sum.Sum(nil))
}

// Row returns the row of a service, and prefers one that is up. It is empty if there is none.
func (s Services) Row(binary, host string) (found Service) {
	for _, row := range s.Items {
		if row.Binary == binary && row.Host == host && !found.Up {
			found = row
		}
	}
	return found
}

// Live reports whether a volume service on the host is up.
func (s Services) Live(host string) bool { return s.Row(BinaryVolume, host).Up }
