// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
)

// logFields say what a line of the operator's log is about. pipeline.Logger and the registry of clusters write them.
type logFields struct {
	Logger    string `json:"logger"`
	Cluster   string `json:"cluster"`
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
}

// linesAbout returns the lines of the operator's log that are about a Cinder, its backends or its cluster. All teams share
// that log, and any other line may name their objects.
func linesAbout(s *inspect.Subject, log string) string {
	var kept strings.Builder
	for line := range strings.Lines(log) {
		if fieldsOf(line).concern(s) {
			kept.WriteString(line)
		}
	}
	return kept.String()
}

// fieldsOf returns no fields for a line that it cannot read.
func fieldsOf(line string) (f logFields) {
	// The kubelet puts the time before each line. The encoder "console" writes the fields after the last tab.
	_, text, _ := strings.Cut(line, " ")
	if json.Unmarshal([]byte(text[strings.LastIndexByte(text, '\t')+1:]), &f) != nil {
		return logFields{}
	}
	return f
}

func (f logFields) concern(s *inspect.Subject) bool {
	if f.Logger == "clusters" || f.Kind == v1alpha1.KindTargetCluster {
		return f.Cluster == cmp.Or(s.ClusterName(), "the hub")
	}
	if f.Namespace != s.Cinder.Namespace {
		return false
	}
	switch f.Kind {
	case v1alpha1.KindCinder:
		return f.Name == s.Cinder.Name
	case v1alpha1.KindCinderBackend:
		return slices.ContainsFunc(s.Backends, func(b v1alpha1.CinderBackend) bool { return b.Name == f.Name })
	case v1alpha1.KindCinderBackupBackend:
		return slices.ContainsFunc(s.BackupBackends, func(b v1alpha1.CinderBackupBackend) bool { return b.Name == f.Name })
	}
	return false
}
