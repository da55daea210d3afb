// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package configuration

import (
	"fmt"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/advice"
	"c5c3.io/cinder-operator/internal/render/conf"
)

// reportExtraConfig sets the condition about spec.extraConfig. It names options that the release
// does not have, which Cinder ignores silently, options that the pods cannot use, and options of the
// operator that the user overrides. The event about the latter is recorded when their list changes.
func (s *Steps) reportExtraConfig(p *pass.Pass, extra conf.Extra) {
	field := "spec.extraConfig"
	if len(p.Cinder.Spec.SecretConfig) > 0 {
		field += " or spec.secretConfig"
	}
	overrides := field + " overrides options that the operator sets:"
	typ := v1alpha1.ConditionExtraConfigHealthy
	overridden := overrides + " " + strings.Join(extra.Overridden, ", ")
	unknown := fmt.Sprintf("%s sets options that are not in the cinder %s option catalog: %s; correct or remove them",
		field, p.Cinder.Spec.OpenStackRelease, strings.Join(extra.Unknown, ", "))
	unusable := strings.Join(advice.ExtraConfig(p.Specs()), "; ")
	switch {
	case len(extra.Unknown) > 0 && len(extra.Overridden) > 0:
		p.SetFalse(typ, v1alpha1.ReasonUnknownOptions, "%s; %s", unknown, pass.WithNote(overridden, unusable))
	case len(extra.Unknown) > 0:
		p.SetFalse(typ, v1alpha1.ReasonUnknownOptions, "%s", pass.WithNote(unknown, unusable))
	case len(extra.Overridden) > 0:
		p.SetFalse(typ, v1alpha1.ReasonOwnedKeysOverridden, "%s", pass.WithNote(overridden, unusable))
	case unusable != "":
		p.SetFalse(typ, v1alpha1.ReasonUnusableOptions, "%s", unusable)
	default:
		p.SetTrue(typ, v1alpha1.ReasonNoOwnedKeysOverridden, "spec.extraConfig overrides no option that the operator sets")
	}
	exposed := pass.Warning{Reason: v1alpha1.EventCredentialInExtraConfig}
	if len(extra.Credentials) > 0 {
		exposed.Note = "spec.extraConfig contains credentials, which everybody who may read the Cinder can read; move them to spec.secretConfig: " + strings.Join(extra.Credentials, ", ")
		s.Credentials.Note(exposed.Note)
	}
	p.Warn(exposed)
	override := pass.Warning{Reason: v1alpha1.EventExtraConfigOwnedKeyOverride, Identity: overridden}
	if len(extra.Overridden) > 0 {
		override.Note = pass.ListNote(overrides, extra.Overridden)
	}
	p.Warn(override)
}
