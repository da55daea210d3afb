// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
)

// Hold says why the release or the image of the spec must not be installed. The zero value is no hold. A
// hold can last for days, so the steps run with the specs that were applied last.
type Hold struct {
	reason string
	// Message says what the user has to do.
	Message string
}

// Pending reports whether the hold only waits for the first report, which takes seconds.
func (h Hold) Pending() bool { return h.reason == v1alpha1.ReasonPending }

// HoldOf returns the hold of the current spec. It does not cover the first installation and a running
// upgrade: Migrate holds those.
func HoldOf(p *pass.Pass) Hold {
	cr := p.Cinder
	warning := pass.Warning{Reason: v1alpha1.EventStaleServices, Identity: "held"}
	why, pending := whyHeld(cr)
	if why != "" {
		warning.Note = fmt.Sprintf("the upgrade to %s waits, because %s; to upgrade all the same, set the annotation %s=true",
			cr.Spec.OpenStackRelease, why, v1alpha1.AnnotationIgnoreStaleServices)
	}
	p.Warn(warning)
	var images []string
	for i := range p.Backends {
		if mismatch := p.Backends[i].ImageMismatch(cr.Spec.OpenStackRelease); mismatch != "" {
			images = append(images, mismatch)
		}
	}
	switch d := decideUpgrade(upgradeStateOf(cr)); {
	case d.action == actionStart && len(images) > 0:
		return Hold{v1alpha1.ReasonImageReleaseMismatch, fmt.Sprintf("the upgrade to %s waits, because %s; set the image of the new release there",
			cr.Spec.OpenStackRelease, strings.Join(images, ", and "))}
	case why != "":
		return Hold{v1alpha1.ReasonStaleServices, warning.Note}
	case pending:
		return Hold{v1alpha1.ReasonPending, "the upgrade waits until the first report shows whether there are stale services"}
	case d.action == actionHold && cr.Status.InstalledRelease != "" && cr.Status.UpgradePhase == "":
		return Hold{d.reason, d.message}
	}
	return Hold{}
}

// Report shows the hold in DatabaseReady after the steps, unless they have found another problem.
func (h Hold) Report(p *pass.Pass) {
	const typ = v1alpha1.ConditionDatabaseReady
	switch c := meta.FindStatusCondition(*p.Conditions(), typ); {
	case h.reason == "", !p.Reported(typ), c.Reason != v1alpha1.ReasonDatabaseSynced && c.Reason != v1alpha1.ReasonDBSyncInProgress:
	case h.Pending():
		p.SetUnknown(typ, h.reason, h.Message)
	case h.reason == v1alpha1.ReasonStaleServices:
		p.SetFalse(typ, h.reason, "%s", h.Message)
	default:
		holdUpgrade(p, upgradeDecision{reason: h.reason, message: h.Message})
	}
}

// whyHeld says why an upgrade that could start must wait, by the status of the last pass. pending says
// that the first fetch of a report has not ended, which takes seconds.
func whyHeld(cr *v1alpha1.Cinder) (why string, pending bool) {
	reason, message := upgradeable(cr)
	waits := slices.ContainsFunc(cr.Status.Warnings, func(w v1alpha1.WarningStatus) bool { return w.Reason == v1alpha1.EventStaleServices })
	switch {
	case decideUpgrade(upgradeStateOf(cr)).action != actionStart,
		reason == v1alpha1.ReasonNoStaleServices, cr.Annotations[v1alpha1.AnnotationIgnoreStaleServices] == "true":
		return "", false
	case reason == v1alpha1.ReasonStaleServices:
		return message, false
	case waits:
		// No failure of the reporter may start an upgrade that waits.
		return "no report shows that the stale services are gone", false
	}
	return "", cr.Spec.ReporterEnabled() && reason != v1alpha1.ReasonReportUnavailable
}

// InstalledImage returns the image that has migrated the schema, unless the services run another one.
func InstalledImage(ctx context.Context, p *pass.Pass) (v1alpha1.ImageSpec, bool) {
	image, known := render.InstalledImage(p.Cinder)
	scheduler := &appsv1.Deployment{}
	if err := p.Scope.Get(ctx, render.SchedulerName(p.Cinder.Name), scheduler); err != nil || !known {
		return image, known && apierrors.IsNotFound(err)
	}
	runs, err := p.HasImage(ctx, scheduler, image.Reference())
	pass.LogUnread(ctx, err)
	return image, runs
}

// startUnlessHeld starts an upgrade. A held one gets here only if the installed image is unknown.
func startUnlessHeld(p *pass.Pass) ctrl.Result {
	cr := p.Cinder
	if p.Facts.UpgradeHeld {
		// Hold.Report replaces this.
		p.SetTrue(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDatabaseSynced, schemaReleaseMessage(cr.Status.InstalledRelease))
		return upgradeWait(p)
	}
	if reason, message := upgradeable(cr); reason != v1alpha1.ReasonNoStaleServices && cr.Annotations[v1alpha1.AnnotationIgnoreStaleServices] != "true" {
		if !cr.Spec.ReporterEnabled() {
			message = "spec.reporter.enabled is false"
		}
		p.QueueEvent(corev1.EventTypeWarning, v1alpha1.EventStaleServicesUnknown, fmt.Sprintf(
			`the upgrade begins without a check for stale services (%s); look for services that are down with "openstack volume service list"`, message))
	}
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
