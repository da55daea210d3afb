// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"encoding/json"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/test/testutil/leaks"
)

// The attacker can read workloads but no Secrets, and tries passwords from a list.
func TestPasswords_CannotBeGuessedFromWorkloads(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	f.secret("db", map[string]string{"username": "cinder", "password": "sunshine"})
	f.secret("bus", map[string]string{"transport_url": "rabbit://cinder:football@rabbit.openstack.svc:5671/" + f.ns})
	f.secret("user", map[string]string{"pw": "princess"})
	f.cinder(withKeystone)
	f.keySecret("ceph")
	f.rbdBackend("rbd-a", "cinder", "ceph")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()

	words := map[string]string{}
	for _, word := range []string{"letmein", "sunshine", "football", "princess", cephKey("ceph")} {
		words[word] = word
	}
	guesses := leaks.New(words)
	for word := range words {
		guesses.Derive(word,
			"mysql+pymysql://cinder:"+word+"@db."+f.ns+".svc:3306/cinder?charset=utf8mb4",
			"rabbit://cinder:"+word+"@rabbit.openstack.svc:5671/"+f.ns)
	}
	// An attacker knows the files of a backend except for the key. So the name of their Secret must
	// not confirm a guessed key.
	secrets := &corev1.SecretList{}
	if err := f.children.List(t.Context(), secrets, client.InNamespace(f.ns)); err != nil {
		t.Fatal(err)
	}
	if err := guesses.DeriveSecrets(secrets.Items); err != nil {
		t.Fatal(err)
	}

	for _, list := range []client.ObjectList{&appsv1.DeploymentList{}, &batchv1.JobList{}, &batchv1.CronJobList{}} {
		if err := f.children.List(t.Context(), list, client.InNamespace(f.ns)); err != nil {
			t.Fatal(err)
		}
		text, err := json.Marshal(list)
		if err != nil {
			t.Fatal(err)
		}
		for _, guessed := range guesses.Find(string(text)) {
			t.Errorf("%T reveals %s", list, guessed)
		}
	}
}
