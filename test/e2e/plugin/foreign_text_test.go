// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// marked is a foreign text. A command may print only its first word unchanged.
const marked = "MARKED \x1b[2J\a\r\u009b\u202e password=made-up-1 rabbit://u:made-up-2@bus {\\\"token\\\": \\\"made-up-3\\\"}"

// commandLines has the arguments with which each command gets the marked text. FILE, MANIFEST and TARGET stand for paths.
var commandLines = map[string][]string{
	"apply-now":         {"cinder --dry-run"},
	"audit":             {"cinder", "cinder -o json"},
	"backups":           {"", "-o json", "-o yaml"},
	"clusters check":    {"marked"},
	"clusters list":     {"", "-o wide", "-o json", "-o yaml"},
	"clusters register": {"marked --target-kubeconfig TARGET --allow-local-targets --dry-run"},
	"clusters remove":   {"absent"},
	"health":            {"", "-o json", "-o yaml"},
	"import":            nil, // it reads no cluster
	"logs":              {"cinder api"},
	"orphans delete":    {"marked"},
	"orphans list":      {""},
	"pause":             {"cinder --timeout 1s"},
	"plan":              {"-f MANIFEST", "-f MANIFEST -o json", "-f MANIFEST -o markdown"},
	"report":            {"cinder --file FILE"},
	"restart":           {"cinder api"},
	"resume":            {"cinder --timeout 1s"},
	"rollout approve":   {"production --dry-run"},
	"rollout forget":    {"gone --dry-run"},
	"rollout resume":    {"production --timeout 1s"},
	"rollout status":    {"", "production", "production -o json", "production --wait --timeout 1s"},
	"rollout suspend":   {"production --timeout 1s"},
	"start":             {"cinder --timeout 1s"},
	"status":            {"", "-o yaml", "cinder", "cinder -o json", "cinder --wait --timeout 1s"},
	"stop":              {"cinder --timeout 1s"},
	"test":              {"cinder"},
	"trace":             {"cinder 3bbbfa4a-29c7-4d7e-985c-7e950712c2eb"},
	"version":           nil, // it reads nothing
}

func commandsBelow(parent *cobra.Command, path string) (paths []string) {
	for _, cmd := range parent.Commands() {
		if cmd.HasSubCommands() {
			paths = append(paths, commandsBelow(cmd, path+cmd.Name()+" ")...)
		} else {
			paths = append(paths, path+cmd.Name())
		}
	}
	return paths
}

func TestEveryCommand_FiltersForeignText(t *testing.T) {
	for _, command := range commandsBelow(plugin.NewCommand(cli.New(genericiooptions.NewTestIOStreamsDiscard())), "") {
		if _, ok := commandLines[command]; !ok {
			t.Errorf("add the command %q to commandLines", command)
		}
	}
	ns, proxy := lab.Namespace(t, "foreign-text"), lab.Hub.Proxy(t)
	kubeconfig := adminThrough(t, lab.Hub, proxy, ns)
	markStatuses(t, ns)
	changed := harness.Cinder(ns, "cinder", "")
	withoutCredentials, _, _ := strings.Cut(marked, " password=") // a plan hides all of a value that has one
	changed.Spec.PodAnnotations = map[string]string{"note": marked, "other": withoutCredentials}
	changed.Spec.ExtraConfig = map[string]map[string]string{"database": {"slave_connection": "mysql://u:made-up-5@db/cinder"}}
	manifest := manifestOf(t, changed)

	// runAll returns the commands that have printed the marked text with all their arguments.
	runAll := func(t *testing.T) (quoting []string) {
		for _, command := range slices.Sorted(maps.Keys(commandLines)) {
			quotes := true
			for _, args := range commandLines[command] {
				file := filepath.Join(t.TempDir(), "bundle.tar.gz")
				line := strings.NewReplacer("FILE", file, "MANIFEST", manifest, "TARGET", kubeconfig).Replace(command + " " + args)
				got := runAs(t, kubeconfig, append(strings.Fields(line), "-n", ns, "--clusters-namespace", ns)...)
				text := got.both()
				if command == "report" && got.Code == cli.ExitOK {
					text += fmt.Sprint(unpack(t, file))
				}
				expectFiltered(t, line, text)
				expectValid(t, line, got.Out)
				quotes = quotes && strings.Contains(text, "MARKED")
			}
			if quotes {
				quoting = append(quoting, command)
			}
		}
		return quoting
	}
	expectQuoting := func(t *testing.T, got, want []string) {
		t.Helper()
		for _, command := range want {
			if !slices.Contains(got, command) {
				t.Errorf("%s does not print the text, so the test proves nothing", command)
			}
		}
	}

	t.Run("in the status", func(t *testing.T) {
		expectQuoting(t, runAll(t), []string{"apply-now", "clusters check", "clusters list", "health", "plan", "report", "rollout status", "status"})
	})
	t.Run("in the warnings and errors of the API server", func(t *testing.T) {
		proxy.Override(func(w http.ResponseWriter, r *http.Request) bool {
			if isDiscovery := strings.Count(r.URL.Path, "/") < 3; isDiscovery {
				return false
			}
			status := apierrors.NewBadRequest(marked).Status()
			status.APIVersion, status.Kind = "v1", "Status"
			// A client drops a warning that has a control character.
			w.Header().Set("Warning", "299 - \"\u202e password=made-up-4\"")
			w.Header().Set("Content-Type", "application/json")
			w.WriteHeader(http.StatusBadRequest)
			if err := json.NewEncoder(w).Encode(status); err != nil {
				t.Error(err)
			}
			return true
		})
		expectQuoting(t, runAll(t), slices.Collect(maps.Keys(commandLines)))
	})
}

// markStatuses creates a Cinder, a CinderRollout and a TargetCluster whose messages are marked.
func markStatuses(t *testing.T, ns string) {
	t.Helper()
	failed := func(types ...string) (conditions []metav1.Condition) {
		for _, typ := range types {
			conditions = append(conditions, metav1.Condition{
				Type: typ, Status: metav1.ConditionFalse, Reason: "Failed", Message: marked, ObservedGeneration: 1, LastTransitionTime: metav1.Unix(1, 0),
			})
		}
		return conditions
	}
	change := waiting("change-1", v1alpha1.ChangeWaitingForWindow)
	change.WaitsFor = []v1alpha1.ChangeWait{{Reason: string(v1alpha1.ChangeWaitingForWindow), Message: marked}}
	setStatus(t, withChanges(t, ns, "cinder", change, nil), func(s *v1alpha1.CinderStatus) {
		s.Conditions = failed(v1alpha1.ConditionReady, v1alpha1.ConditionDatabaseReady)
	})
	rollout := stoppedIn(ns)
	rollout.Conditions, rollout.Cinders[4].Reason = failed(v1alpha1.ConditionReady), marked
	newRollout(t, ns, rollout)

	tc := &v1alpha1.TargetCluster{Namespace: ns, Name: "marked"}
	lab.Hub.Create(t, tc)
	t.Cleanup(func() { lab.Remove(t, tc) })
	tc.Status.KubernetesVersion, tc.Status.Conditions = marked, failed(v1alpha1.ConditionReady, v1alpha1.ConditionConnected)
	if err := lab.Hub.Client.Status().Update(t.Context(), tc); err != nil {
		t.Fatal(err)
	}
}

func expectFiltered(t *testing.T, line, text string) {
	t.Helper()
	// JSON and YAML would escape the control characters, and "jq -r" would print them.
	for _, bad := range []string{"\x1b", "\a", "\r", "\u009b", "\u202e", `\u001b`, `\e[`, "made-up"} {
		if strings.Contains(text, bad) {
			t.Errorf("%s prints %q: %q", line, bad, text)
			return
		}
	}
}

func expectValid(t *testing.T, line, out string) {
	t.Helper()
	var document map[string]any
	if strings.HasSuffix(line, "-o json") && out != "" && !json.Valid([]byte(out)) {
		t.Errorf("%s prints invalid JSON:\n%s", line, out)
	}
	if strings.HasSuffix(line, "-o yaml") && yaml.Unmarshal([]byte(out), &document) != nil {
		t.Errorf("%s prints invalid YAML:\n%s", line, out)
	}
}
