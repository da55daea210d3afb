// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
)

// item is a volume, a snapshot or a backup of a seed. Each has 1 GiB.
type item struct {
	resource
	// name is also its name in Cinder, which finds it if its request got no answer.
	name string
	// backend is empty for a backup.
	backend string
	// volume is set for a snapshot.
	volume *item
	// kept says that no round deletes or overwrites it.
	kept bool

	// status and content are those at the end of the last round.
	status  string
	content disk
	// proven says that a volume has got the right bytes from this snapshot or backup.
	proven bool
}

func (i *item) isVolume() bool { return i.collection == "volumes" }

type verb string

const (
	verbCreate     verb = "create"
	verbDelete     verb = "delete"
	verbRestore    verb = "restore into"
	verbRestoreNew verb = "restore as the new volume"
)

// request is the work of one client in a round.
type request struct {
	verb verb
	// source is nil for a deletion, and for an empty volume.
	target, source *item
	// at is the start of the request, from 0 to 1 within the spread of the fault.
	at float64

	sent bool
	err  error
}

func (r *request) String() string {
	s := fmt.Sprint(r.verb, " ", r.target.name)
	if r.target.isVolume() {
		s += " on " + r.target.backend
	}
	if r.source != nil {
		s += " from " + r.source.name
	}
	return s
}

func (r *request) makesItsTarget() bool { return r.verb == verbCreate || r.verb == verbRestoreNew }

// occupiesItsSource reports whether the source is in backing-up or restoring meanwhile.
func (r *request) occupiesItsSource() bool {
	return r.source != nil && (r.source.collection == "backups" || r.target.collection == "backups")
}

func (r *request) call() (method, path string, body any) {
	target, source := r.target, r.source
	fields := object{"name": target.name}
	switch {
	case r.verb == verbDelete:
		return http.MethodDelete, target.collection + "/" + target.id, nil
	case r.verb == verbRestore:
		return http.MethodPost, "backups/" + source.id + "/restore", object{"restore": object{"volume_id": target.id}}
	case r.verb == verbRestoreNew:
		return http.MethodPost, "backups/" + source.id + "/restore", object{"restore": fields}
	case target.isVolume():
		fields["size"], fields["volume_type"] = 1, target.backend
		if source != nil {
			fields[map[string]string{"volumes": "source_volid", "snapshots": "snapshot_id", "backups": "backup_id"}[source.collection]] = source.id
		}
	case source.isVolume():
		fields["volume_id"] = source.id
	default:
		fields["volume_id"], fields["snapshot_id"] = source.volume.id, source.id
	}
	return http.MethodPost, target.collection, object{target.collection[:len(target.collection)-1]: fields}
}

// script is the part of one seed in a round. The writes end before the requests begin.
type script struct {
	// writes has the block that each volume gets.
	writes   map[*item]int
	requests []*request
}

// plan has all requests of a seed. It assumes that each succeeds, so that it does not depend on any outcome.
type plan struct {
	r *rand.Rand
	// items has every item, and live those that later rounds can use.
	items, live []*item
	// bases are the only volumes that are sources. So nothing prevents the deletion of another volume.
	bases       []*item
	preparation []script
	rounds      []script
}

func newPlan(seed int) *plan {
	p := &plan{r: rand.New(rand.NewPCG(uint64(seed), 1))}
	first := []*request{p.newVolume(nil, modelNFS), p.newVolume(nil, modelCeph), p.newVolume(nil, p.anyBackend())}
	p.bases = []*item{first[0].target, first[1].target}
	own, index := faultOf(seed), p.r.IntN(2)
	if own.backend() != "" {
		index = slices.IndexFunc(p.bases, func(v *item) bool { return v.backend == own.backend() })
	}
	second := []*request{p.newSnapshot(p.bases[index]), p.newBackup(p.bases[1-index])}
	p.preparation = []script{{requests: first}, {writes: map[*item]int{p.bases[0]: 1, p.bases[1]: 1024}, requests: second}}
	p.live = slices.Clone(p.items)
	for _, i := range append([]*item{second[0].target, second[1].target}, p.bases...) {
		i.kept = true
	}
	for round := range groupSize {
		if firstOfGroup(seed)+round == seed {
			p.addRound(&own)
		} else {
			p.addRound(nil)
		}
	}
	return p
}

func (p *plan) anyBackend() string { return pick(p.r, []string{modelNFS, modelCeph}) }

func (p *plan) newItem(collection, backend string, source *item) *request {
	i := &item{collection: collection, name: fmt.Sprint(collection[:1], len(p.items)+1), backend: backend, status: gone}
	p.items = append(p.items, i)
	return &request{verb: verbCreate, target: i, source: source}
}

func (p *plan) newVolume(source *item, backend string) *request {
	return p.newItem("volumes", backend, source)
}

func (p *plan) newBackup(source *item) *request { return p.newItem("backups", "", source) }

func (p *plan) newSnapshot(v *item) *request {
	r := p.newItem("snapshots", v.backend, v)
	r.target.volume = v
	return r
}

func filter[T any](all []T, wanted func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(one T) bool { return !wanted(one) })
}

// addRound plans several requests on one source, and others beside them. If the round has the seed's own
// fault, the requests are for the service that the fault strikes.
func (p *plan) addRound(own *modelFault) {
	known := len(p.items)
	collection, backend := pick(p.r, []string{"volumes", "volumes", "snapshots", "snapshots", "backups"}), ""
	count, at := 2, p.r.Float64()
	if own != nil {
		collection, backend, count, at = own.source, own.backend(), 3, 0
		if collection == "backups" {
			count = 5
		}
	}
	source := pick(p.r, filter(p.live, func(i *item) bool {
		return i.collection == collection && (i.kept || !i.isVolume()) && (backend == "" || i.backend == backend)
	}))
	var s script
	if source.isVolume() {
		s.writes = map[*item]int{source: pick(p.r, []int{0, 1, 1024, blocksPerGiB / 2, blocksPerGiB - 1})}
	}
	for n := range count {
		r := p.use(source, own != nil && n == count-1)
		r.at = at
		if own != nil && own.planned {
			r.at = float64(n) / float64(count)
		}
		s.requests = append(s.requests, r)
	}
	for _, r := range p.removals(source) {
		r.at = p.r.Float64()
		s.requests = append(s.requests, r)
	}
	p.live = append(p.live, p.items[known:]...)
	p.rounds = append(p.rounds, s)
}

// use returns a request that reads a source. A backup needs every service.
func (p *plan) use(source *item, preferBackup bool) *request {
	choice := p.r.IntN(3)
	switch {
	case source.collection == "backups" && choice == 0:
		r := p.newVolume(source, modelNFS) // the default type
		r.verb = verbRestoreNew
		return r
	case source.collection == "backups":
		return p.newVolume(source, p.anyBackend())
	case choice == 0 || preferBackup:
		return p.newBackup(source)
	case choice == 1 && source.isVolume():
		return p.newSnapshot(source)
	}
	return p.newVolume(source, source.backend)
}

// removals delete up to two items of one kind, or overwrite a volume. Without such items they create a volume.
func (p *plan) removals(source *item) []*request {
	free := filter(p.live, func(i *item) bool { return !i.kept && i != source })
	if len(free) == 0 {
		return []*request{p.newVolume(nil, p.anyBackend())}
	}
	p.r.Shuffle(len(free), func(a, b int) { free[a], free[b] = free[b], free[a] })
	if free[0].isVolume() && p.r.IntN(4) == 0 {
		b := pick(p.r, filter(p.live, func(i *item) bool { return i.collection == "backups" }))
		return []*request{{verb: verbRestore, target: free[0], source: b}}
	}
	free = filter(free, func(i *item) bool { return i.collection == free[0].collection })
	free = free[:min(len(free), 1+p.r.IntN(2))]
	p.live = filter(p.live, func(i *item) bool { return !slices.Contains(free, i) })
	return deletions(free).requests
}

func deletions(items []*item) (s script) {
	for _, i := range items {
		s.requests = append(s.requests, &request{verb: verbDelete, target: i})
	}
	return s
}

// proofs make a volume from each snapshot and backup whose bytes nobody has seen.
func (p *plan) proofs() (s script) {
	for _, i := range filter(p.items, func(i *item) bool { return i.status == "available" && !i.isVolume() && !i.proven }) {
		backend := modelCeph
		if i.volume != nil {
			backend = i.backend
		}
		s.requests = append(s.requests, p.newVolume(i, backend))
	}
	return s
}
