// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

const lostHubPage = "docs/recover/rebuild-a-lost-hub.md"

// The hub loses all its objects. After the commands of the page, the operator manages the Cinder
// again, and each child on the target is the same object as before. Only Jobs may be new: the
// operator repeats db_sync if its Job is gone, which changes nothing.
func TestTheCommandsRebuildALostHub(t *testing.T) {
	target, identity := lab.Targets[edge], string(lab.Hub.UID(t))
	operator := lab.StartOperator(t, harness.QuickProbes()...)
	resetClusters(t)
	children := func() map[string]types.UID {
		t.Helper()
		uids, err := target.ChildUIDs(t.Context(), client.ObjectKey{Namespace: namespace, Name: "cinder"})
		if err != nil {
			t.Fatal(err)
		}
		maps.DeleteFunc(uids, func(child string, _ types.UID) bool { return strings.HasPrefix(child, "Job/") })
		return uids
	}
	before := children()
	operator.Stop(t)

	lab.Run(t, "wipe", harness.HubName)
	rebuilt := lab.AsHub(t, lab.Hub)
	rebuilt.StartOperator(t, append(harness.QuickProbes(), "--hub-id="+identity)...)
	commands := pageCommands(t, lab.Root(), lostHubPage)
	commands = append(commands, command{at: lostHubPage + ", the identity of the hub", text: fmt.Sprintf("test \"$HUB\" = %s", identity)})
	// Other tests use NFS in other namespaces.
	t.Cleanup(func() {
		lab.Run(t, "kubectl", edge, "--", "delete", "--ignore-not-found", "-f", "config/target-access/40-inline-nfs-policy.yaml")
	})
	runPage(t, clone(t), commands)

	if after := children(); !maps.Equal(after, before) {
		t.Errorf("the children were %v, now they are %v", before, after)
	}
}
