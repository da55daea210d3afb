// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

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
	// GoBack installs the earlier release of the spec, for which the user has restored and accepted the database.
	GoBack Action = "go back"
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
	changesRelease := installed != "" && installed != wanted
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
	case !running && !changesRelease:
		return Verdict{Action: Sync}
	case !running && wanted < installed && c.Status.Stop != nil:
		return goBack(c, backends)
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
	if next, ok := v1alpha1.NextRelease(installed); ok && wanted > next && refusesSkips(c) {
		return hold(v1alpha1.ReasonUpgradePathInvalid,
			"release %s is installed and %s skips a release, which spec.maintenance.sequentialUpgrades forbids: upgrade to %s first", installed, wanted, next)
	}
	if reason, message := v1alpha1.CheckUpgradePath(installed, wanted); reason != "" {
		return hold(reason, "%s", message)
	}
	if from, to := DatabaseChange(c); from != to {
		return hold(v1alpha1.ReasonUpgradePathInvalid,
			"spec.database (now %s) and the release were changed together; change one at a time: set spec.openStackRelease and spec.image back to %s and move the database first, or set spec.database back to %s and upgrade to %s first",
			to, installed, from, wanted)
	}
	if keepsDigest(c) {
		return hold(v1alpha1.ReasonImageReleaseMismatch,
			"spec.image.digest is still that of release %s, and a digest takes precedence over the tag; set the digest of the image of %s", installed, wanted)
	}
	if mismatch := imageMismatches(backends, wanted); mismatch != "" {
		return hold(v1alpha1.ReasonImageReleaseMismatch, "the upgrade to %s waits, because %s; set the image of the new release there", wanted, mismatch)
	}
	if c.Status.Stop != nil {
		return hold(v1alpha1.ReasonPending, "the upgrade waits until the services have started again")
	}
	return checkStaleServices(c)
}

// keepsDigest reports whether the spec pins the installed image. The image check would find that too, but this needs no cluster.
func keepsDigest(c *v1alpha1.Cinder) bool {
	if c.Status.Schema == nil || c.Annotations[v1alpha1.AnnotationSkipImageCheck] == "true" {
		return false
	}
	return c.Spec.Image.Digest != "" && strings.HasSuffix(c.Status.Schema.Image, "@"+c.Spec.Image.Digest)
}

func refusesSkips(c *v1alpha1.Cinder) bool {
	return c.Spec.Maintenance != nil && ptr.Deref(c.Spec.Maintenance.SequentialUpgrades, false)
}

// goBack says whether a stopped Cinder may start with an earlier release.
func goBack(c *v1alpha1.Cinder, backends []v1alpha1.CinderBackend) Verdict {
	installed, wanted := c.Status.InstalledRelease, c.Spec.OpenStackRelease
	if mismatch := imageMismatches(backends, wanted); mismatch != "" {
		return hold(v1alpha1.ReasonImageReleaseMismatch, "the return to %s waits, because %s; set the image of that release there", wanted, mismatch)
	}
	if c.AcceptedSchema() == "" {
		return hold(v1alpha1.ReasonDowngradeNotSupported,
			"release %[1]s is installed, so %[2]s needs a database from before the upgrade; restore one and run: %[3]s. Or set spec.openStackRelease back to %[1]s",
			installed, wanted, AcceptCommand(c, v1alpha1.SchemaCurrent))
	}
	return Verdict{Action: GoBack}
}

// AcceptCommand returns the command that starts a stopped Cinder, and accepts its database in a state.
func AcceptCommand(c *v1alpha1.Cinder, state v1alpha1.SchemaState) string {
	command := fmt.Sprintf("kubectl cinder start %s -n %s --accept-database", c.Name, c.Namespace)
	if state != v1alpha1.SchemaCurrent {
		command += "=" + string(state)
	}
	return command
}

func imageMismatches(backends []v1alpha1.CinderBackend, release string) string {
	var images []string
	for i := range backends {
		if mismatch := backends[i].ImageMismatch(release); mismatch != "" {
			images = append(images, mismatch)
		}
	}
	return strings.Join(images, ", and ")
}

// DatabaseChange returns the database that was migrated last, and the one of the spec. Before the first migration they are equal.
func DatabaseChange(c *v1alpha1.Cinder) (from, to string) {
	if c.Status.Schema == nil || c.Status.Schema.Database == "" {
		return "", ""
	}
	to, _ = address.DatabaseID(c)
	return c.Status.Schema.Database, to
}

// UsesNewDatabase reports whether the services have not run on the database of the spec yet. It may
// then belong to another Cinder. A rebuilt hub learns the installed release from the children.
func UsesNewDatabase(c *v1alpha1.Cinder) bool {
	from, to := DatabaseChange(c)
	return c.Status.InstalledRelease == "" || from != to
}

// DropsDatabase reports whether the database of the spec is deleted with the children of the Cinder.
func DropsDatabase(c *v1alpha1.Cinder) bool {
	return !c.Spec.Database.Retained() && !UsesNewDatabase(c) && !c.Status.HasWarning(v1alpha1.EventSharedDatabase)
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

// NeedsSync reports whether the db-sync Job must run for the image and the database of the spec. It reads the status and
// not the Job, because users may delete the Job.
func NeedsSync(c *v1alpha1.Cinder) bool {
	schema, image := c.Status.Schema, c.Spec.Image.Reference()
	switch from, to := DatabaseChange(c); {
	case schema == nil, from != to:
		return true
	case SchemaIsNewer(c):
		return false // an older image does not know the revisions of that schema, so its migration would fail
	case schema.Image == "", schema.MigratingImage != "":
		return true
	}
	return schema.Image != image && !slices.Contains(strings.Fields(schema.EarlierImages), image)
}

// SchemaIsNewer reports whether a later release than that of the spec has changed the schema, as in an aborted upgrade.
func SchemaIsNewer(c *v1alpha1.Cinder) bool {
	if c.Status.Schema == nil {
		return false
	}
	_, valid := v1alpha1.NextRelease(c.Status.Schema.Release)
	return valid && c.Status.Schema.Release > c.Spec.OpenStackRelease
}

// MigratesFirst reports whether the installed services must wait for a migration before they get the spec.
func MigratesFirst(c *v1alpha1.Cinder) bool {
	switch phase := c.Status.UpgradePhase; {
	case c.Status.InstalledRelease == "":
		return false
	case phase != "":
		return phase == v1alpha1.UpgradePhaseExpanding || phase == v1alpha1.UpgradePhaseMigrating
	}
	return c.Spec.OpenStackRelease != c.Status.InstalledRelease || NeedsSync(c)
}
