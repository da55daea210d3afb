// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// everything enables each part of the chart that is off by default.
var everything = []string{
	"--set", "webhooks.certManager=true,metrics.serviceMonitor.enabled=true,metrics.serviceMonitor.interval=30s",
	"--set", "metrics.prometheusRule.enabled=true,clusters.requireAllowedNamespaces=false,hubID=hub-1,priorityClassName=high",
	"--set", "imagePullSecrets[0].name=pull,networkPolicy.metricsFrom[0].namespaceSelector.matchLabels.team=monitoring",
	"--set", "policies.enabled=true,policies.limits.images={registry.example.org/openstack}",
	"--set", "networkPolicy.egress[0].ports[0].port=6443,tolerations[0].operator=Exists,nodeSelector.disk=fast",
}

// The rendered manifests match the schemas that the hub's API server publishes.
func (l chartLab) testSchemas(t *testing.T) {
	l.Run(t, "crds", harness.HubName, "cert-manager", "prometheus-operator")
	schemas := t.TempDir()
	// The API server publishes the schema of a kind shortly after it starts to serve the kind.
	harness.Eventually(t, time.Minute, "the hub publishes the schemas of the CRDs", func(context.Context) error {
		if err := writeSchemas(l.Hub.Config, schemas); err != nil {
			return err
		}
		for _, kind := range []string{
			"cert-manager.io_v1_certificate", "cert-manager.io_v1_issuer",
			"monitoring.coreos.com_v1_prometheusrule", "monitoring.coreos.com_v1_servicemonitor",
		} {
			if _, err := os.Stat(filepath.Join(schemas, kind+".json")); err != nil {
				return err
			}
		}
		return nil
	})
	for _, tt := range []struct {
		name, chart string
		values      []string
	}{
		{"the operator with defaults", "cinder-operator", nil},
		{"the operator with everything", "cinder-operator", everything},
		{"the operator of one namespace", "cinder-operator", []string{"--set", "watchNamespace=openstack,hubID=hub-1"}},
		{"the operator without workloads on the hub", "cinder-operator", []string{"--set", "hubWorkloads=false"}},
		{"an account for one namespace", "target-cluster-access", nil},
		{"an account for the whole cluster", "target-cluster-access", []string{"--set", "namespaces={*}"}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			manifests := l.Hub.Helm(t, append([]string{"template", "x", l.Chart(tt.chart), "--include-crds"}, tt.values...)...)
			cmd := exec.CommandContext(t.Context(), harness.Tool(t, "kubeconform"), "-summary",
				"-schema-location", schemas+"/{{.Group}}_{{.ResourceAPIVersion}}_{{.ResourceKind}}.json")
			cmd.Stdin = strings.NewReader(manifests)
			out, err := cmd.CombinedOutput()
			if err != nil || !strings.Contains(string(out), "Skipped: 0") {
				t.Errorf("kubeconform: %v\n%s", err, out)
			}
		})
	}
}

// writeSchemas writes the schemas of an API server as JSON schemas for kubeconform. It writes one
// file for the OpenAPI document of each group, and one for each kind, which refers to that
// document.
func writeSchemas(server *rest.Config, dir string) error {
	client, err := discovery.NewDiscoveryClientForConfig(server)
	if err != nil {
		return err
	}
	paths, err := client.OpenAPIV3().Paths()
	if err != nil {
		return err
	}
	for path, group := range paths {
		if !strings.HasSuffix(path, "/v1") {
			continue // the charts contain only kinds of version v1
		}
		content, err := group.Schema("application/json")
		if err != nil {
			return err
		}
		var document struct {
			Components struct {
				Schemas map[string]map[string]any `json:"schemas"`
			} `json:"components"`
		}
		if err := json.Unmarshal(content, &document); err != nil {
			return fmt.Errorf("OpenAPI document %s: %w", path, err)
		}
		file := strings.ReplaceAll(path, "/", "-") + ".json"
		for name, schema := range document.Components.Schemas {
			rejectUnknownFields(schema)
			// Schemas that all groups share, such as DeleteOptions, have several kinds.
			if kinds, _ := schema["x-kubernetes-group-version-kind"].([]any); len(kinds) == 1 {
				kind, _ := kinds[0].(map[string]any)
				if err := write(dir, fileName(kind), map[string]any{"$ref": file + "#/components/schemas/" + name}); err != nil {
					return err
				}
			}
		}
		if err := write(dir, file, document); err != nil {
			return err
		}
	}
	return nil
}

func write(dir, name string, content any) error {
	text, err := json.Marshal(content)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, name), text, 0o600)
}

// fileName returns the name of the file in which kubeconform looks for a kind. For kinds of the
// core group, kubeconform uses the version instead of the group.
func fileName(kind map[string]any) string {
	group, _ := kind["group"].(string)
	version, _ := kind["version"].(string)
	name, _ := kind["kind"].(string)
	if group == "" {
		group = version
	}
	return group + "_" + version + "_" + strings.ToLower(name) + ".json"
}

// rejectUnknownFields makes the schema reject fields that it does not contain. The API server's
// strict validation does the same.
func rejectUnknownFields(schema any) {
	switch schema := schema.(type) {
	case []any:
		for _, item := range schema {
			rejectUnknownFields(item)
		}
	case map[string]any:
		for _, item := range schema {
			rejectUnknownFields(item)
		}
		_, known := schema["properties"].(map[string]any)
		_, more := schema["additionalProperties"]
		if known && !more && schema["x-kubernetes-preserve-unknown-fields"] != true {
			schema["additionalProperties"] = false
		}
	}
}
