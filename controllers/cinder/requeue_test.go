// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"net/http"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// apart has a different interval for each wait, so that the interval identifies the wait.
var apart = cinder.Intervals{
	NextPass: 1 * time.Hour, DeploymentPolling: 2 * time.Hour, SecretPolling: 3 * time.Hour,
	DatabaseWait: 4 * time.Hour, UpgradeWait: 5 * time.Hour, Resync: 6 * time.Hour,
}

// comesBack checks the requeue interval of a pass over the Cinder, which is waiting for what. The
// suite's operator has already brought the Cinder to this state, so the pass writes nothing. change
// modifies the copy in memory.
func (f *fixture) comesBack(what string, want time.Duration, change ...func(*v1alpha1.Cinder)) {
	f.Helper()
	deps := suite.deps
	deps.Intervals = apart
	testenv.Eventually(f, fmt.Sprintf("a pass that comes back after %s for %s", want, what), func(ctx context.Context) error {
		cr := f.get()
		for _, c := range change {
			c(cr)
		}
		got, err := cinder.RunPass(ctx, suite.manager, deps, cr)
		if err == nil && got != want {
			err = fmt.Errorf("it comes back after %s: %s", got, conditionsText(cr.Status.Conditions))
		}
		return err
	})
}

func TestRequeue_EachWaitHasItsInterval(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.cinder()
	f.comesBack("a target cluster", apart.SecretPolling, func(cr *v1alpha1.Cinder) {
		cr.Spec.TargetClusterRef = &v1alpha1.TargetClusterRefSpec{Name: "nobody"}
	})
	f.comesBack("the database's credentials", apart.SecretPolling)
	f.secret("db", map[string]string{"username": "cinder", "password": "secret"})
	f.comesBack("the bus' credentials", apart.SecretPolling)
	f.secret("bus", map[string]string{"transport_url": "rabbit://cinder:secret@rabbit.openstack.svc:5671/" + f.ns})
	f.comesBack("the schema migration", apart.DatabaseWait)
	f.comesBack("a MariaDB", apart.DatabaseWait, func(cr *v1alpha1.Cinder) {
		cr.Spec.Database.Host, cr.Spec.Database.ClusterRef = "", &v1alpha1.ClusterRefSpec{Name: "mariadb"}
	})
	f.comesBack("a configuration", apart.DatabaseWait, func(cr *v1alpha1.Cinder) {
		cr.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"my_ip": "a\nb"}}
	})
	f.endJob("cinder-db-sync", true)

	for _, name := range []string{"cinder-scheduler", cinderName} {
		f.awaitChild(&appsv1.Deployment{}, name)
	}
	f.comesBack("the API and the scheduler", apart.DeploymentPolling)
	f.setRollout(cinderName, 0)
	f.comesBack("the scheduler", apart.DeploymentPolling)
	f.setRollout("cinder-scheduler", 0)
	f.awaitCondition(v1alpha1.ConditionDeploymentReady, metav1.ConditionTrue, v1alpha1.ReasonDeploymentReady)
	f.comesBack("nothing", apart.Resync)
	suite.health.set(f.ns, clusters.ServiceResponse{StatusCode: http.StatusInternalServerError})
	f.awaitCondition(v1alpha1.ConditionCinderAPIReady, metav1.ConditionFalse, v1alpha1.ReasonAPIUnhealthy)
	f.comesBack("a healthy API, which ends the wait by itself", apart.Resync)
	suite.health.set(f.ns, clusters.ServiceResponse{StatusCode: http.StatusOK})

	b := f.heldBackend("nfs-a")
	f.awaitChild(&appsv1.Deployment{}, "cinder-volume-nfs-a")
	f.comesBack("a volume service", apart.DeploymentPolling)
	f.setRollout("cinder-volume-nfs-a", 0)
	f.backupBackend("nfs-b")
	f.awaitChild(&appsv1.Deployment{}, "cinder-backup")
	f.comesBack("the backup service", apart.DeploymentPolling)
	f.awaitReady()
	f.comesBack("nothing", apart.Resync)
	f.deleteBackend(b)
	f.awaitForeground("cinder-volume-nfs-a")
	f.setRollout("cinder-backup", 0)
	f.comesBack("a volume service to end", apart.DeploymentPolling)
	f.collect("cinder-volume-nfs-a")
	f.endJob(serviceRemoveJob, true)
	f.awaitReleased(b)
}

func TestRequeue_EachUpgradePhaseHasItsInterval(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	f.bump()
	f.toPhase(v1alpha1.UpgradePhaseExpanding)
	f.comesBack("the expand Job", apart.UpgradeWait)
	f.endJob("cinder-db-expand", true)
	f.awaitPhase(v1alpha1.UpgradePhaseMigrating)
	f.comesBack("the migrate Job", apart.UpgradeWait)
	f.endJob("cinder-db-migrate", true)
	for _, w := range rollOrder {
		f.awaitImage(w.name, newImage)
		f.comesBack("the roll of "+w.name, apart.DeploymentPolling)
		if w.name == cinderName {
			// The suite's operator must not end the phase before the pass of this test.
			f.pause()
		}
		f.setRollout(w.name, 0)
	}
	f.comesBack("the phase that follows the roll", apart.NextPass)
	f.resume()
	f.awaitPhase(v1alpha1.UpgradePhaseContracting)
	f.comesBack("the contract Job", apart.UpgradeWait)
}
