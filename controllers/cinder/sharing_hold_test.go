// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func allowSharing(cr *v1alpha1.Cinder) {
	metav1.SetMetaDataAnnotation(&cr.ObjectMeta, v1alpha1.AnnotationAllowSharing, "true")
}

func TestSharing_HoldsAFirstStartOnTheDatabaseOfAnotherCinder(t *testing.T) {
	t.Parallel()
	first, second := onHub(t), onHub(t)
	first.install()
	second.secrets()
	second.cinder(func(cr *v1alpha1.Cinder) { cr.Spec.Database.Host = "db." + first.ns })
	second.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDatabaseInUse, "1 Cinder of another namespace", v1alpha1.AnnotationAllowSharing)
	second.absent(&batchv1.Job{}, syncJob)
	if status := first.get().Status; status.HasWarning(v1alpha1.EventSharedDatabase) {
		t.Error("the running Cinder is warned of one that has not started")
	}
	second.update(allowSharing)
	second.awaitChild(&batchv1.Job{}, syncJob)
}

func TestSharing_HoldsAnEditOntoAnotherVirtualHostButNoCinderThatHasRunWithIt(t *testing.T) {
	t.Parallel()
	const typ, secret = v1alpha1.ConditionSecretsReady, "cinder-transport-url"
	first, second := onHub(t), onHub(t)
	first.install()
	second.install()
	own, taken := second.secretValue(secret, "transport_url"), first.secretValue(secret, "transport_url")
	second.setSecret("bus", "transport_url", taken)
	second.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonWaitingForMessagingCredentials, "its own virtual host")
	if got := second.secretValue(secret, "transport_url"); got != own {
		t.Errorf("the services have got the URL %s", got)
	}

	second.update(allowSharing)
	second.awaitSays(typ, metav1.ConditionTrue, v1alpha1.ReasonSecretsAvailable, "is shared")
	second.update(func(cr *v1alpha1.Cinder) { delete(cr.Annotations, v1alpha1.AnnotationAllowSharing) })
	second.passes()
	second.awaitSays(typ, metav1.ConditionTrue, v1alpha1.ReasonSecretsAvailable, "is shared")
}

func TestSharing_StartsOneOfTwoNewCindersThatHaveBothClaimedAVirtualHost(t *testing.T) {
	t.Parallel()
	both := []*fixture{onHub(t), onHub(t)}
	for _, f := range both {
		f.secrets()
		f.setSecret("bus", "transport_url", "rabbit://u:secret@rabbit.openstack.svc/"+both[0].ns)
		f.cinder(allowSharing)
	}
	for _, f := range both {
		f.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionTrue, v1alpha1.ReasonSecretsAvailable, "is shared")
	}
	for _, f := range both {
		f.update(func(cr *v1alpha1.Cinder) { delete(cr.Annotations, v1alpha1.AnnotationAllowSharing) })
	}
	testenv.Eventually(both[0], "exactly one Cinder to go on", func(context.Context) error {
		goesOn := func(f *fixture) bool {
			return meta.IsStatusConditionTrue(f.get().Status.Conditions, v1alpha1.ConditionSecretsReady)
		}
		if goesOn(both[0]) == goesOn(both[1]) {
			return errors.New("both go on, or both wait")
		}
		return nil
	})
}
