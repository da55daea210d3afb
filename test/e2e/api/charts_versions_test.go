// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"os/exec"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// Vendors add a suffix to the version of Kubernetes. Helm reads some of these as pre-releases.
func (l chartLab) testKubernetesVersions(t *testing.T) {
	helm := harness.Tool(t, "helm")
	for _, tt := range []struct {
		chart, version string
		accepted       bool
	}{
		{"target-cluster-access", "v1.29.15", false},
		{"target-cluster-access", "v1.30.0", true},
		{"target-cluster-access", "v1.30.0-gke.1", true},
		{"target-cluster-access", "v1.30.3-eks-1", true},
		{"target-cluster-access", "v1.30.3+k3s1", true},
		{"cinder-operator", "v1.30.3-eks-1", false},
		{"cinder-operator", "v1.31.0-eks-1", true},
	} {
		out, err := exec.CommandContext(t.Context(), helm, "template", l.Chart(tt.chart), "--kube-version", tt.version).CombinedOutput()
		switch {
		case tt.accepted && err != nil:
			t.Errorf("%s refuses %s: %v\n%s", tt.chart, tt.version, err, out)
		case !tt.accepted && !strings.Contains(string(out), "requires kubeVersion"):
			t.Errorf("%s does not refuse %s: %v", tt.chart, tt.version, err)
		}
	}
}
