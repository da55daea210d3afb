// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiservers

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
)

// longestEvent bounds what is read of an audit log at once.
const longestEvent = 1 << 20

// ReadAuditLog calls each with every event of an audit log from the offset on. An event
// is valid only during the call.
//
// A server that was killed may leave the beginning of an event at the end of its log,
// and a server that runs may be writing one. Neither is an event yet: the client had no
// answer to that request. Every line before it must be an event; each returns an error
// for one that does not parse.
func ReadAuditLog(path string, offset int64, each func(event []byte) error) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	if _, err := f.Seek(offset, io.SeekStart); err != nil {
		return fmt.Errorf("find offset %d of %s: %w", offset, path, err)
	}
	for r := bufio.NewReaderSize(f, longestEvent); ; {
		event, err := r.ReadSlice('\n')
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return fmt.Errorf("read %s at offset %d: %w", path, offset, err)
		}
		if err := each(event); err != nil {
			return fmt.Errorf("read the event at offset %d of %s: %w", offset, path, err)
		}
		offset += int64(len(event))
	}
}

// EndOfAuditLog is the offset behind the last whole event of an audit log.
func EndOfAuditLog(path string) (int64, error) {
	f, err := os.Open(path)
	if err != nil {
		return 0, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return 0, err
	}
	tail := make([]byte, min(info.Size(), longestEvent))
	begin := info.Size() - int64(len(tail))
	if _, err := f.ReadAt(tail, begin); err != nil {
		return 0, fmt.Errorf("read the end of %s: %w", path, err)
	}
	end := bytes.LastIndexByte(tail, '\n') + 1
	if end == 0 && begin > 0 {
		return 0, fmt.Errorf("read the end of %s: no event ends within its last %d bytes", path, len(tail))
	}
	return begin + int64(end), nil
}
