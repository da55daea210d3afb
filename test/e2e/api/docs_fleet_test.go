// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const setUpPage = "docs/install/set-up-a-fleet.md"

// The targets are Clusters of Cluster API. testdata/flux.sh stands for Flux, and the test creates the Secrets in
// place of External Secrets.
func TestTheCommandsSetUpAFleet(t *testing.T) {
	l, dir := harness.Start(t, harness.Options{Targets: 3}), clone(t)
	kubectl := func(cluster, args string) string {
		return l.Run(t, append([]string{"kubectl", cluster, "--"}, strings.Fields(args)...)...)
	}
	l.Run(t, "crds", harness.HubName, "cluster-api", "flux")
	l.Namespace(t, "flux-system")
	for name, target := range l.Targets {
		l.Run(t, "crds", name, "external-secrets")
		target.Apply(t, "test", "e2e", "api", "testdata", "rook.yaml")
		kubectl(name, "create namespace "+namespace)
		target.ProductionSecrets(t, namespace)
		l.CreateCluster(t, harness.ClustersNamespace, target)
	}
	// The sites of the sample are registered. The page registers the third.
	kubectl(harness.HubName, "annotate cluster edge-2 -n c5c3-clusters "+v1alpha1.AnnotationAllowedTargetNamespaces+"=edge-2=openstack")
	kubectl(harness.HubName, "label cluster edge-3 -n c5c3-clusters "+v1alpha1.LabelTarget+"-")
	l.StartOperator(t, "--probe-timeout=30s")

	runPageOn(t, l, dir, pageCommands(t, l.Root(), setUpPage))
	if t.Failed() {
		return
	}
	site := func(namespace string) *v1alpha1.Cinder {
		return &v1alpha1.Cinder{Namespace: namespace, Name: "cinder"}
	}
	canary, added := site(namespace), site("edge-3")

	t.Run("the new target has all that its Cinder names", func(t *testing.T) {
		l.WaitFor(t, harness.ReadyTimeout, added, harness.Want{Type: v1alpha1.ConditionDBBackupReady, Message: "has made no backup yet"})
		names := func(args string) []string {
			return slices.Sorted(strings.FieldsSeq(kubectl("edge-3", "get -n openstack -o jsonpath={.items[*].metadata.name} "+args)))
		}
		if got, want := names("externalsecrets"), names("secrets -l !openstack.c5c3.io/owner-kind"); len(got) == 0 || !slices.Equal(got, want) {
			t.Errorf("the ExternalSecrets are %v, but the Cinder has become ready with the Secrets %v", got, want)
		}
		user := kubectl(harness.HubName, "get cinderbackend rbd-a -n edge-3 -o jsonpath={.spec.rbd.user}")
		if kubectl("edge-3", "get cephclient "+user+" -n rook-ceph -o jsonpath={.spec.security.cephx.keyType}") == "" {
			t.Errorf("the CephClient %s leaves the type of its key to Rook", user)
		}
		key := kubectl("edge-3", "get externalsecret ceph-client-"+user+" -n openstack -o jsonpath={.spec.data[0].remoteRef.key}")
		reader := kubectl("edge-3", "get secretstore rook -n openstack -o jsonpath={.spec.provider.kubernetes.auth.serviceAccount.name}")
		if key != "rook-ceph-client-"+user {
			t.Errorf("External Secrets copies %s, which is not the key of the CephClient %s", key, user)
		}
		kubectl("edge-3", "auth can-i get secret/"+key+" -n rook-ceph --as system:serviceaccount:openstack:"+reader)
	})

	t.Run("a commit reaches only the canary", func(t *testing.T) {
		for _, c := range []*v1alpha1.Cinder{canary, site("edge-2"), added} {
			l.WaitReady(t, harness.ReadyTimeout, c)
			l.WaitReported(t, c)
		}
		runPageOn(t, l, dir, []command{{at: "a commit", text: `(set -e; cd cinder-fleet
			sed -i 's/settleTime: 5m/settleTime: 3s/; s/soak: 1h/soak: 1s/' rollout/rollout.yaml
			sed -i 's/^  cache:/  podAnnotations: {change: first}\n&/' base/cinder.yaml
			../test/e2e/api/testdata/flux.sh .)`}})
		rollout := &v1alpha1.CinderRollout{Namespace: harness.ClustersNamespace, Name: "production"}
		l.WaitRollout(t, rollout, "holds two regions after the canary", func(s *v1alpha1.CinderRolloutStatus) bool {
			return s.Phase == v1alpha1.RolloutWaitingForApproval && s.Updated == 1 && s.Waiting == 2
		})
		l.WaitFor(t, harness.ReadyTimeout, canary, harness.UpToDate(v1alpha1.ReasonUpToDate))
		l.WaitFor(t, harness.ReadyTimeout, added, harness.UpToDate(v1alpha1.ReasonWaitingForWave))
	})
}

// A user who follows one manifest after another must not meet an immutable field, or get a second Cinder on edge-1.
func TestDocs_EachManifestUpdatesTheCinderOfTheQuickStart(t *testing.T) {
	lab.StartOperator(t, harness.QuickProbes()...)
	resetClusters(t)
	cinder := &v1alpha1.Cinder{}
	lab.Hub.Get(t, client.ObjectKey{Namespace: namespace, Name: "cinder"}, cinder)
	var commands []command
	for _, manifests := range []string{
		"sed -n '/^apiVersion:/,/^```/{/^```/!p}' README.md",
		"cat config/samples/cinder-with-keystone.yaml",
		"cat config/samples/fleet/cinder.yaml",
		"cat config/samples/production.yaml",
		"cp -r config/samples/gitops copy && sed -i /target.yaml/d copy/template/kustomization.yaml && kubectl kustomize copy/sites/edge-1",
	} {
		commands = append(commands, command{
			at:     manifests,
			text:   manifests + " | kubectl apply --server-side --force-conflicts --dry-run=server -f - -o yaml | grep 'uid:'",
			prints: []string{"uid: " + string(cinder.UID)},
		})
	}
	runPage(t, clone(t), commands)
}
