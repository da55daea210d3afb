// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

// startUnlessStale starts an upgrade, unless the condition Upgradeable of the last pass holds it.
func startUnlessStale(p *pass.Pass) ctrl.Result {
	cr := p.Cinder
	reason, message := upgradeable(cr)
	hold := func(why string) ctrl.Result {
		return holdUpgrade(p, upgradeDecision{actionHold, v1alpha1.ReasonStaleServices, fmt.Sprintf(
			"the upgrade to %s waits, because %s; to upgrade all the same, set the annotation %s=true",
			cr.Spec.OpenStackRelease, why, v1alpha1.AnnotationIgnoreStaleServices)})
	}
	switch {
	case reason == v1alpha1.ReasonNoStaleServices || cr.Annotations[v1alpha1.AnnotationIgnoreStaleServices] == "true":
		return startUpgrade(p)
	case !cr.Spec.ReporterEnabled():
		message = "spec.reporter.enabled is false"
	case reason == v1alpha1.ReasonStaleServices:
		return hold(message)
	case reason != v1alpha1.ReasonReportUnavailable:
		// The first fetch of a report ends within seconds.
		return upgradeWait(p)
	case p.HadReason(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonStaleServices):
		// A failure of the reporter must not start an upgrade that waits.
		return hold("no report shows that the stale services are gone")
	}
	p.QueueEvent(corev1.EventTypeWarning, v1alpha1.EventStaleServicesUnknown, fmt.Sprintf(
		`the upgrade begins without a check for stale services (%s); look for services that are down with "openstack volume service list"`, message))
	return startUpgrade(p)
}

func upgradeable(cr *v1alpha1.Cinder) (reason, message string) {
	if c := meta.FindStatusCondition(cr.Status.Conditions, v1alpha1.ConditionUpgradeable); c != nil {
		return c.Reason, c.Message
	}
	return "", ""
}

// UpgradeProgress returns a text that changes when the status lets an upgrade take its next step.
func UpgradeProgress(cr *v1alpha1.Cinder) string {
	if cr.Status.UpgradePhase != "" || cr.Status.InstalledRelease == cr.Spec.OpenStackRelease {
		return string(cr.Status.UpgradePhase)
	}
	reason, _ := upgradeable(cr)
	return reason
}
