// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/address"
)

// Action is what the operator does with the release of a spec.
type Action string

// The actions.
const (
	// Sync migrates the schema of the installed release if necessary.
	Sync Action = "sync"
	// Start starts an upgrade to the release of the spec.
	Start Action = "start"
	// Continue continues the phase in the status.
	Continue Action = "continue"
	// Abort aborts the running upgrade.
	Abort Action = "abort"
	// Hold installs nothing until the cause is gone.
	Hold Action = "hold"
)

// Verdict is an action. A hold has the reason of its condition, and a message that says what the user has to do.
type Verdict struct {
	Action          Action
	Reason, Message string
}

// Pending reports whether the hold only waits for the first report, which takes seconds.
func (v Verdict) Pending() bool { return v.Reason == v1alpha1.ReasonPending }

func hold(reason, format string, args ...any) Verdict {
	return Verdict{Action: Hold, Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// Of returns the verdict from the spec, the annotations and the status alone. So a restarted operator continues where
// the status says.
func Of(c *v1alpha1.Cinder, backends []v1alpha1.CinderBackend) Verdict {
	installed, target, wanted := c.Status.InstalledRelease, c.Status.TargetRelease, c.Spec.OpenStackRelease
	running := c.Status.UpgradePhase != "" && installed != ""
	mismatch := c.Spec.Image.ReleaseMismatch(wanted)
	switch {
	case running && wanted == installed:
		// Check this before the image: the user may revert the two fields in any order.
		return Verdict{Action: Abort}
	case running && wanted != target:
		return hold(v1alpha1.ReasonUpgradeTargetChanged,
			"an upgrade from %[1]s to %[2]s runs and spec.openStackRelease says %[3]s: set it to %[2]s to continue, or to %[1]s to abort", installed, target, wanted)
	case mismatch != "":
		return hold(v1alpha1.ReasonImageReleaseMismatch, "%s", mismatch)
	case !running && (installed == "" || installed == wanted):
		return Verdict{Action: Sync}
	case !running:
		return start(c, backends)
	}
	if from, to := DatabaseChange(c); from != to {
		return hold(v1alpha1.ReasonUpgradeTargetChanged,
			"an upgrade from %[1]s to %[2]s runs on the database %[3]s and spec.database names %[4]s: revert it to continue, or spec.openStackRelease to %[1]s to abort",
			installed, target, from, to)
	}
	return Verdict{Action: Continue}
}

// start says whether an upgrade may start.
func start(c *v1alpha1.Cinder, backends []v1alpha1.CinderBackend) Verdict {
	installed, wanted := c.Status.InstalledRelease, c.Spec.OpenStackRelease
	if reason, message := v1alpha1.CheckUpgradePath(installed, wanted); reason != "" {
		return hold(reason, "%s", message)
	}
	if from, to := DatabaseChange(c); from != to {
		return hold(v1alpha1.ReasonUpgradePathInvalid,
			"spec.database (now %s) and the release were changed together; change one at a time: set spec.openStackRelease and spec.image back to %s and move the database first, or set spec.database back to %s and upgrade to %s first",
			to, installed, from, wanted)
	}
	var images []string
	for i := range backends {
		if mismatch := backends[i].ImageMismatch(wanted); mismatch != "" {
			images = append(images, mismatch)
		}
	}
	if len(images) > 0 {
		return hold(v1alpha1.ReasonImageReleaseMismatch, "the upgrade to %s waits, because %s; set the image of the new release there", wanted, strings.Join(images, ", and "))
	}
	return checkStaleServices(c)
}

// DatabaseChange returns the database that was migrated last, and the one of the spec. Before the first migration they are equal.
func DatabaseChange(c *v1alpha1.Cinder) (from, to string) {
	if c.Status.Schema == nil || c.Status.Schema.Database == "" {
		return "", ""
	}
	to, _ = address.DatabaseID(c)
	return c.Status.Schema.Database, to
}

func checkStaleServices(c *v1alpha1.Cinder) Verdict {
	const text = "the upgrade to %s waits, because %s; to upgrade all the same, set the annotation " + v1alpha1.AnnotationIgnoreStaleServices + "=true"
	reason, message := Upgradeable(c)
	switch {
	case StaleServicesChecked(c):
	case meta.IsStatusConditionFalse(c.Status.Conditions, v1alpha1.ConditionUpgradeable):
		return hold(v1alpha1.ReasonStaleServices, text, c.Spec.OpenStackRelease, message)
	case c.Status.HasWarning(v1alpha1.EventStaleServices):
		// No failure of the reporter may start an upgrade that waits.
		return hold(v1alpha1.ReasonStaleServices, text, c.Spec.OpenStackRelease, "no report shows that the stale services are gone")
	case c.Spec.ReporterEnabled() && reason != v1alpha1.ReasonReportUnavailable:
		return hold(v1alpha1.ReasonPending, "the upgrade waits until the first report shows whether there are stale services")
	}
	return Verdict{Action: Start}
}

// StaleServicesChecked reports whether a report shows no stale service, or the user has said to ignore them.
func StaleServicesChecked(c *v1alpha1.Cinder) bool {
	reason, _ := Upgradeable(c)
	return reason == v1alpha1.ReasonNoStaleServices || c.Annotations[v1alpha1.AnnotationIgnoreStaleServices] == "true"
}

// Upgradeable returns the reason and the message of the condition Upgradeable. They are empty if it is missing.
func Upgradeable(c *v1alpha1.Cinder) (reason, message string) {
	if condition := meta.FindStatusCondition(c.Status.Conditions, v1alpha1.ConditionUpgradeable); condition != nil {
		return condition.Reason, condition.Message
	}
	return "", ""
}
