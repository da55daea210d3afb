// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"bufio"
	"bytes"
	"context"
	_ "embed"
	"errors"
	"strconv"
	"sync"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	mebibyte = 1 << 20
	// A file of the guest fills four objects of Ceph. So its discard leaves no trace, and its copy has a middle.
	objectSize, fileSize = 4 * mebibyte, 16 * mebibyte
	// The bytes in a second for a backup that reads only the changes, and for one that reads the whole volume.
	diffRate, wholeRate = 4 * mebibyte, 32 * mebibyte
)

var (
	//go:embed testdata/readers.py
	readersScript string
	//go:embed testdata/hold.py
	holdScript string
)

// copiesDiff reports whether the programs rbd export-diff and import-diff make the backup.
func (m *model) copiesDiff(r backupRequest) bool {
	return m.target == toCeph && r.volume.onCeph() && r.snapshot == nil
}

// onReaders runs testdata/readers.py. A backup of a volume on NFS gets no limit: it reads at least 1 GiB, which is slow too.
func (m *model) onReaders(v *modelVolume, verb string, arguments ...string) string {
	m.t.Helper()
	if !v.onCeph() {
		return ""
	}
	return m.exec(m.t, "ceph-0", append([]string{"python3", "-c", readersScript, verb, m.storageName(v.volume)}, arguments...)...)
}

// holdDiff starts testdata/hold.py. held is closed when the next backup of the volume has stopped in its middle.
func (m *model) holdDiff(v *modelVolume) (held <-chan struct{}, release func()) {
	m.t.Helper()
	cmd := m.slowKubectl(m.t, "exec", "--quiet", "--stdin", "deployment/cinder-backup", "--",
		"python3", "-c", holdScript, m.storageName(v.volume), strconv.Itoa(objectSize))
	var problems bytes.Buffer
	cmd.Stderr = &problems
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	must(m.t, errors.Join(inErr, outErr, cmd.Start()))
	lines, stopped := bufio.NewScanner(out), make(chan struct{})
	lines.Scan() // the script watches from now on
	var reader sync.WaitGroup
	reader.Go(func() {
		if lines.Scan() {
			close(stopped)
		}
	})
	return stopped, func() {
		in.Close()
		reader.Wait()
		if err := cmd.Wait(); err != nil {
			m.t.Errorf("hold the backup of %s: %v\n%s", v.name, err, &problems)
		}
	}
}

// backUpSlowly calls meanwhile when the backup has begun to copy. The backup must have the bytes from before that, or fail.
func (m *model) backUpSlowly(r backupRequest, meanwhile func()) stored {
	m.t.Helper()
	v, rate := r.volume, wholeRate
	var held <-chan struct{}
	release := func() {}
	if m.copiesDiff(r) {
		rate = diffRate
		held, release = m.holdDiff(v)
	}
	release = sync.OnceFunc(release)
	defer release()
	m.onReaders(v, "limit", strconv.Itoa(rate))
	b, _ := m.beginBackup(r)
	// Each driver names the container after Cinder has made the clone that it reads.
	now := m.await(b.resource, func(now state) bool { return now.Container != "" || now.Status != "creating" })
	if held != nil {
		now = m.awaitHold(b, held)
	}
	if now.Status == "creating" {
		m.overlapping = true
		meanwhile()
	}
	release()
	m.onReaders(v, "release")
	b = m.endBackup(b)
	if m.overlapping = false; m.exists(v) {
		m.checkSource(v)
	}
	return b
}

func (m *model) awaitHold(b stored, held <-chan struct{}) (now state) {
	m.t.Helper()
	harness.Eventually(m.t, timeout, b.name+" is held or has ended", harness.Seldom(func(context.Context) error {
		select {
		case <-held:
			now.Status = "creating"
			return nil
		default:
		}
		if now = m.get(m.t, b.resource); now.Status != "creating" {
			return nil
		}
		return errors.New("it runs")
	}))
	return now
}

// overlap takes steps while a backup runs.
func (m *model) overlap(r backupRequest, steps func()) stored {
	m.t.Helper()
	// Nothing holds the backup of a volume on NFS.
	if r.volume.onCeph() {
		m.slowBackups <- struct{}{}
		defer func() { <-m.slowBackups }()
	}
	return m.backUpSlowly(r, func() {
		m.counts["overlapped backups"]++
		m.onReaders(r.volume, "spare-others")
		steps()
	})
}

// cutOff makes Ceph drop a client of a running backup, as after a loss of the network. That is the writer
// of a diff, or else the reader of the volume. The volume must be on Ceph.
func (m *model) cutOff(r backupRequest) stored {
	m.t.Helper()
	return m.backUpSlowly(r, func() {
		verb := "drop-reader"
		if m.copiesDiff(r) {
			verb = "drop-writer"
		}
		if dropped := m.onReaders(r.volume, verb); dropped != "" {
			m.logf("cut off %s", dropped)
			m.counts["cut transfers"]++
		}
	})
}
