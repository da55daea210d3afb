// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// refusedBusy is Cinder's refusal of a source in backing-up or restoring. It is the only listed refusal here,
// and only if another request of the round occupies that source.
var refusedBusy = regexp.MustCompile(`must be (available|one of)`)

// failedNewVolume is an error with status 400: the volume for a restore has ended in error.
const failedNewVolume = "Error while creating volume"

// outcomes has the requests that have succeeded with "", and those that have failed with the reason. It lacks
// those that were not sent, and the listed refusals.
type outcomes map[string]string

// seedRun runs the plan of one seed in a project and a subtest of its own.
type seedRun struct {
	*fixture
	*plan
	t       *testing.T
	seed    int
	project string
	// uncorrected says that nothing that Cinder does fails the seed.
	uncorrected bool

	steps chan func()
	ended chan struct{}

	title    string
	requests []*request
	rows     []row
	outcomes outcomes
	history  []string
	// suspects are the IDs whose log lines explain a failure.
	suspects []string
}

func (s *seedRun) note(format string, arguments ...any) {
	s.history = append(s.history, time.Now().UTC().Format("15:04:05 ")+fmt.Sprintf(format, arguments...))
}

func (s *seedRun) fail(i *item, format string, arguments ...any) {
	s.t.Helper()
	s.suspects = append(s.suspects, i.id)
	s.t.Fatalf("%s: %s (%s): %s", s.title, i.name, i.id, fmt.Sprintf(format, arguments...))
}

func (s *seedRun) explain(logs string) {
	s.t.Logf("the sequence of seed %d:\n%s", s.seed, strings.Join(s.history, "\n"))
	var rows []string
	for _, r := range s.rows {
		rows = append(rows, fmt.Sprintf("%+v", r))
	}
	s.t.Logf("its rows:\n%s", strings.Join(rows, "\n"))
	s.keepLogs(logs)
	s.t.Logf("the logs say:\n%s", logLines(logs, s.suspects))
}

// begin does the writes of a script. It leaves out the requests whose objects an earlier round has not made.
func (s *seedRun) begin(title string, next script) {
	s.title, s.requests = title, next.requests
	if len(next.requests) > 0 {
		s.note("%s", title)
	}
	for v, block := range next.writes {
		if v.status == "available" {
			d := text(fmt.Sprint(s.seed, " ", v.name, " ", title))
			s.note("  write block %d of %s", block, v.name)
			v.content = v.content.with(block, d.start)
			s.read(v, []disk{v.content}, d.at(block))
		}
	}
	for _, r := range s.requests {
		r.sent = (r.source == nil || r.source.status == "available") &&
			(r.makesItsTarget() || r.target.status == "available" || r.verb == verbDelete && isError(r.target.status))
		if !r.sent {
			s.note("  %s: left out", r)
		}
	}
	s.requests = filter(s.requests, func(r *request) bool { return r.sent })
}

// send gives each request a client of its own.
func (s *seedRun) send(spread time.Duration, answered func()) {
	var clients sync.WaitGroup
	for _, r := range s.requests {
		clients.Go(func() {
			time.Sleep(time.Duration(r.at * float64(spread)))
			r.err = s.ask(r)
			answered()
		})
	}
	clients.Wait()
}

// ask repeats a connection that fails, but no request.
func (s *seedRun) ask(r *request) error {
	ctx, cancel := context.WithTimeout(s.t.Context(), timeout)
	defer cancel()
	method, path, body := r.call()
	for {
		_, err := s.api.Request(ctx, method, s.api.ServiceURL(path), &gophercloud.RequestOpts{ //nolint:bodyclose // Request closes it
			JSONBody: body, OkCodes: []int{http.StatusAccepted}, MoreHeaders: map[string]string{"OpenStack-API-Version": "volume 3.47"},
		})
		if failed, ok := errors.AsType[*net.OpError](err); !ok || failed.Op != "dial" || ctx.Err() != nil {
			return err
		}
	}
}

// unrest returns everything in the rows that must end by itself.
func (s *seedRun) unrest() (all []string) {
	for _, r := range s.rows {
		index := slices.IndexFunc(s.items, r.is)
		switch {
		case r.isQuota():
			// The audit skips such a quota.
			if !s.uncorrected {
				all = append(all, "the quota "+r.Name+" has a reservation")
			}
		case s.uncorrected:
			// An object that an earlier round has left stuck must not delay this one.
			if r.isPassing() && index >= 0 && s.items[index].status != r.Status {
				all = append(all, r.ID+" is "+r.Status)
			}
		case index < 0 || r.Temporary != 0:
			all = append(all, fmt.Sprintf("%s (%s) is left in %s", r.Name, r.ID, r.Collection))
		case r.isPassing():
			all = append(all, fmt.Sprintf("%s (%s) is %s", r.Name, r.ID, r.Status))
		}
	}
	return all
}

// judge ends a round. With mayFail, a request can end in an error, but all other rules hold.
func (s *seedRun) judge(mayFail bool) {
	for _, r := range s.requests {
		s.note("  %s: %v", r, cmp.Or(r.err, errors.New("accepted")))
	}
	if unrest := strings.Join(s.unrest(), "\n"); unrest != "" && !s.uncorrected {
		s.suspects = uuidPattern.FindAllString(unrest, -1)
		s.t.Fatalf("%s: %s after the repair:\n%s", s.title, timeout, unrest)
	}
	s.takeStatuses()
	var sources []*item
	for _, r := range s.requests {
		s.judgeRequest(r, mayFail)
		// A snapshot on NFS is a part of the files of its volume.
		for _, i := range []*item{r.source, r.target.volume} {
			if i != nil {
				i = cmp.Or(i.volume, i)
			}
			if i != nil && !slices.Contains(sources, i) {
				sources = append(sources, i)
			}
		}
	}
	s.readAll(sources)
}

// takeStatuses also finds the objects whose requests got no answer.
func (s *seedRun) takeStatuses() {
	for _, i := range s.items {
		before, found := i.status, filter(s.rows, func(r row) bool { return r.is(i) })
		i.status = gone
		if len(found) > 0 {
			i.id, i.status = found[0].ID, found[0].Status
		}
		if i.status != before {
			s.note("  %s (%s) is %s", i.name, i.id, i.status)
		}
		switch {
		case s.uncorrected:
		case len(found) > 1:
			s.fail(i, "it exists %d times", len(found))
		case i.status != before && !slices.ContainsFunc(s.requests, func(r *request) bool { return r.target == i }):
			s.fail(i, "it was %s and is %s, although no request changes it", before, i.status)
		}
	}
}

func (s *seedRun) judgeRequest(r *request, mayFail bool) {
	target, wantStatus, want := r.target, "available", disk{}.resized(1)
	if r.verb == verbDelete {
		wantStatus, want = gone, target.content
	} else if r.source != nil {
		want = r.source.content
	}
	right := true
	if target.status == "available" && target.isVolume() {
		allowed := []disk{want}
		// Without an answer, nobody knows whether a restore has begun.
		if r.err != nil && r.verb == verbRestore {
			allowed = append(allowed, target.content)
		} else if r.err != nil && r.verb == verbRestoreNew {
			allowed = append(allowed, disk{}.resized(1))
		}
		right = s.read(target, allowed)
		if r.source != nil && r.err == nil && right {
			r.source.proven = true
		}
	} else if target.status == "available" {
		target.content = want
	}

	var outcome string
	answer, answered := errors.AsType[gophercloud.ErrUnexpectedResponseCode](r.err)
	switch {
	case answered && answer.Actual == http.StatusBadRequest && refusedBusy.Match(answer.Body) && s.races(r):
		return
	case answered && answer.Actual < http.StatusInternalServerError && !s.uncorrected && !strings.Contains(string(answer.Body), failedNewVolume):
		s.fail(target, "%s: this refusal is not listed: %v", r, r.err)
	case r.err != nil:
		outcome = r.err.Error()
	case target.status == gone && wantStatus != gone && !s.uncorrected:
		s.fail(target, "%s was accepted, but the object does not exist", r)
	case target.status != wantStatus:
		outcome = fmt.Sprintf("%s is %s", target.id, target.status)
	case !right:
		outcome = "wrong bytes"
	}
	s.outcomes[fmt.Sprint(s.title, ": ", r)] = outcome
	if outcome != "" && !mayFail && !s.uncorrected {
		s.fail(target, "%s has failed: %s", r, outcome)
	}
}

func (s *seedRun) races(r *request) bool {
	return slices.ContainsFunc(s.requests, func(other *request) bool {
		return other != r && other.source == r.source && other.occupiesItsSource()
	})
}

func (s *seedRun) readAll(items []*item) {
	for _, v := range items {
		if v.isVolume() && v.status == "available" && !s.uncorrected {
			s.read(v, []disk{v.content})
		}
	}
}

// read reports whether a volume has one of the contents. It makes the edits first.
func (s *seedRun) read(v *item, allowed []disk, edits ...edit) bool {
	var got disk
	try := func(ctx context.Context) (err error) {
		got, err = s.tryDisk(ctx, s.t, volume{v.resource, v.backend}, edits...)
		return err
	}
	if s.uncorrected {
		v.content = allowed[0]
		return try(s.t.Context()) == nil && slices.ContainsFunc(allowed, got.equal)
	}
	s.suspects = []string{v.id}
	// The first call after a fault can meet a connection that the fault has closed.
	harness.Eventually(s.t, 2*time.Minute, s.title+": attach "+v.name, harness.Seldom(try))
	if s.suspects = nil; !slices.ContainsFunc(allowed, got.equal) {
		s.fail(v, "it is available on %s with\n%v, want one of\n%v", v.backend, got, allowed)
	}
	v.content = got
	return true
}
