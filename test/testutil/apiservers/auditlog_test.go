// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiservers

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestReadAuditLog(t *testing.T) {
	const first, second = `{"n":1}` + "\n", `{"n":2}` + "\n"
	for name, tc := range map[string]struct {
		log     string
		want    []int
		wantErr string
		wantEnd int
	}{
		"a log without events":                                {},
		"whole events":                                        {log: first + second, want: []int{1, 2}, wantEnd: 16},
		"the last event is cut":                               {log: first + second + `{"n":`, want: []int{1, 2}, wantEnd: 16},
		"the last event lacks only its end of line":           {log: first + `{"n":2}`, want: []int{1}, wantEnd: 8},
		"the only event is cut":                               {log: `{"n":`},
		"an event is cut where another server went on":        {log: first + `{"n":` + second, want: []int{1}, wantErr: "the event at offset 8", wantEnd: 21},
		"an event is cut, and its line ends":                  {log: first + `{"n":` + "\n" + second, want: []int{1}, wantErr: "the event at offset 8", wantEnd: 22},
		"the last line ends, and does not parse all the same": {log: first + "nonsense\n", want: []int{1}, wantErr: "the event at offset 8", wantEnd: 17},
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "audit.log")
			if err := os.WriteFile(path, []byte(tc.log), 0o600); err != nil {
				t.Fatal(err)
			}
			var got []int
			err := ReadAuditLog(path, 0, func(event []byte) error {
				var e struct{ N int }
				if err := json.Unmarshal(event, &e); err != nil {
					return err
				}
				got = append(got, e.N)
				return nil
			})
			if tc.wantErr == "" && err != nil || tc.wantErr != "" && (err == nil || !strings.Contains(err.Error(), tc.wantErr)) {
				t.Errorf("the error is %v, want %q", err, tc.wantErr)
			}
			if !slices.Equal(got, tc.want) {
				t.Errorf("read %v, want %v", got, tc.want)
			}
			if end, err := EndOfAuditLog(path); err != nil || end != int64(tc.wantEnd) {
				t.Errorf("the end is %d %v, want %d", end, err, tc.wantEnd)
			}
		})
	}
}
