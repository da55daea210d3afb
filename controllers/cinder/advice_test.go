// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestAdvice_IsInTheStatusWhileTheOldCinderRuns(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secret("db", map[string]string{"username": "\uFEFFcinder", "password": "hunter1 "})
	f.secret("bus", map[string]string{"transport_url": "rabbit://cinder:%20hunter2@rabbit/" + f.ns})
	f.secret("keys", map[string]string{"fixed_key": "hunter3 "})
	f.cinder(func(cr *v1alpha1.Cinder) {
		cr.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"log_dir": "/var/log/cinder"}}
		cr.Spec.SecretConfig = map[string]v1alpha1.SecretOptions{"key_manager": {"fixed_key": {Name: "keys"}}}
	})
	f.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionTrue, v1alpha1.ReasonSecretsAvailable,
		"byte order mark", `"username"`, `"password"`, `"transport_url"`, `"fixed_key"`)
	f.awaitSays(v1alpha1.ConditionExtraConfigHealthy, metav1.ConditionFalse, v1alpha1.ReasonUnusableOptions, "log_dir")
	f.awaitConfig("cinder.conf", "log_dir = /var/log/cinder\n")
	f.failJob("cinder-db-sync", batchv1.JobReasonPodFailurePolicy, "", time.Now())
	f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDatabaseInUse, "Before you stop them", "log_dir", "old backups")
}
