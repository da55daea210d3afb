// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const stopTheCinder, connectTheCluster, restoreAndStart = "1. Stop the Cinder", "2. Connect the new cluster", "3. Restore and start"

// This is the case of `make e2e-lost-cluster`. The storage of the lab runs on the target, so the cluster itself must stay.
func TestLostCluster(t *testing.T) {
	w := &wayBack{fixture: newFleet(t), page: "restore-the-database.md", kept: map[volume]string{}}
	w.deploy(t)
	w.api.HTTPClient = redialing()
	w.prepareSample(t, "{name: DB_USER, valueFrom: {secretKeyRef: {name: cinder-database, key: username}}}", "{name: DB_USER, value: cinder}")
	w.follow(t, "Back up")
	for _, backend := range []string{"nfs-a", "rbd-a"} {
		v := w.createVolume(t, backend)
		w.fill(t, v)
		w.kept[v] = w.checksum(t, v)
	}
	w.shell.run(t, pageCommand{text: `kubectl --context edge-1 -n openstack create job dump --from=cronjob/cinder-db-backup
		kubectl --context edge-1 -n openstack wait job/dump --for=condition=Complete --timeout=5m`})
	w.page = "rebuild-a-lost-cluster.md"

	w.run(t, "the Cinder is created again", func(t *testing.T) {
		w.lab.Hub.Delete(t, w.cinder.DeepCopy())
		w.lab.Hub.WaitGone(t, timeout, w.cinder)
		w.sql(t, "DROP DATABASE cinder")
		w.applyChanged(t, "  region: RegionOne", "  region: RegionOne\n  stopped: true")
		w.restoresItsVolumes(t)
	})
	w.run(t, "the hub has kept the Cinder", func(t *testing.T) {
		w.follow(t, stopTheCinder)
		w.lab.WaitFor(t, timeout, w.cinder, harness.Want{Type: v1alpha1.ConditionSecretsReady, Reason: v1alpha1.ReasonStopped})
		w.shell.run(t, pageCommand{text: `kubectl cinder pause cinder -n openstack
			kubectl --context edge-1 -n openstack delete job restore-latest
			for kind in grants.k8s.mariadb.com users.k8s.mariadb.com databases.k8s.mariadb.com deployments cronjobs jobs services configmaps secrets; do
			  kubectl --context edge-1 -n openstack delete $kind -l openstack.c5c3.io/owner-name=cinder
			done`})
		w.sql(t, "DROP DATABASE cinder")
		w.shell.run(t, pageCommand{text: "kubectl cinder resume cinder -n openstack --wait=false"})
		w.restoresItsVolumes(t)
	})
	t.Run("a move to another namespace", w.movesWithoutARestart)
}

// applyChanged applies testdata/cinder.yaml with some text replaced.
func (w *wayBack) applyChanged(t *testing.T, replacements ...string) {
	t.Helper()
	text, err := os.ReadFile("testdata/cinder.yaml")
	must(t, err)
	w.shell.run(t, pageCommand{text: "kubectl apply -f - <<'END'\n" + strings.NewReplacer(replacements...).Replace(string(text)) + "END"})
}

func (w *wayBack) restoresItsVolumes(t *testing.T) {
	w.follow(t, connectTheCluster)
	if tables := w.sql(t, "SHOW TABLES FROM cinder"); tables != "" {
		t.Fatalf("the new database has tables: %s", tables)
	}
	w.follow(t, restoreAndStart)
	w.api.Endpoint = w.serviceURL(t, "cinder") + "/v3/"
	w.expectCleanAudit(t)
	for old, want := range w.kept {
		// Cinder itself reads the old volume for its clone.
		clone := w.requestVolume(t, old.backend, volumes.CreateOpts{SourceVolID: old.id})
		w.waitStatus(t, "available", clone.resource, old.resource)
		w.expectChecksum(t, old, want)
		w.expectChecksum(t, clone, want)
		w.delete(t, clone.resource)
	}
}

func (w *wayBack) movesWithoutARestart(t *testing.T) {
	before := slices.Sorted(maps.Keys(w.pods(t)))
	harness.Change(t, w.lab.Hub, w.cinder, func(c *v1alpha1.Cinder) { c.Spec.Successor = &v1alpha1.SuccessorSpec{Namespace: "region-1"} })
	w.waitReady(t)
	w.shell.run(t, pageCommand{text: `kubectl create namespace region-1
		kubectl patch secret edge-1 -n c5c3-clusters -p '{"stringData":{"allowedNamespaces":"region-1","allowedTargetNamespaces":"openstack"}}'
		kubectl delete cinderbackends,cinderbackupbackends,cinders -n openstack --all --timeout=2m`})
	w.applyChanged(t, "namespace: openstack", "namespace: region-1", "  region: RegionOne", "  region: RegionOne\n  targetNamespace: openstack")
	w.cinder = &v1alpha1.Cinder{ObjectMeta: named("cinder")}
	w.cinder.Namespace = "region-1"
	w.waitReady(t)
	w.expectNewVolumes(t)
	// The operator changes only endpoints that it knows as its own.
	harness.Change(t, w.lab.Hub, w.cinder, func(c *v1alpha1.Cinder) { c.Spec.Registration.PublicURL = "https://cinder.example.org/v3" })
	w.lab.WaitFor(t, timeout, w.cinder, harness.Want{Type: v1alpha1.ConditionRegistered, Status: "True", Message: "https://cinder.example.org/v3"})
	if now := slices.Sorted(maps.Keys(w.pods(t))); !slices.Equal(now, before) {
		t.Errorf("the pods were %v, are %v", before, now)
	}
}
