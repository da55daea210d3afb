// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"cmp"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/exposure"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

// Steps are the steps of this package, for one pass.
type Steps struct {
	// Namespace is the only namespace that the operator serves; empty for all.
	Namespace string
	// BrokerSecrets outlives the pass.
	BrokerSecrets *BrokerSecrets
	// Exposure has the certificate of the API.
	Exposure *exposure.Steps

	// notes are warnings about the Secrets of the user.
	notes []string
	// sharedVhost names the other Cinders that use the same virtual host.
	sharedVhost string
	// brokerPortProblem says why the services keep their last port of the broker.
	brokerPortProblem string
}

// Note adds a warning to the message of SecretsReady.
func (s *Steps) Note(note string) { s.notes = append(s.notes, note) }

// Report sets SecretsReady when no credential is missing.
func (s *Steps) Report(p *pass.Pass, message string) {
	const typ = v1alpha1.ConditionSecretsReady
	message = cmp.Or(s.brokerPortProblem, message)
	message = pass.WithNote(message, strings.Join(s.notes, "; "))
	message = pass.WithNote(message, s.sharedVhost)
	switch {
	case p.Facts.LacksCredentials:
	case s.brokerPortProblem != "":
		p.SetFalse(typ, v1alpha1.ReasonWaitingForMessagingCredentials, "%s", message)
	case s.Exposure.CertificateProblem() != "":
		p.SetFalse(typ, v1alpha1.ReasonWaitingForCertificate, "%s", s.Exposure.CertificateProblem())
	default:
		p.SetTrue(typ, v1alpha1.ReasonSecretsAvailable, message)
	}
}

// ReportPaused is Report for a paused Cinder. It keeps a good message, which has the notes of the configuration too.
func (s *Steps) ReportPaused(p *pass.Pass) {
	if s.brokerPortProblem != "" || !p.HadReason(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonSecretsAvailable) {
		s.Report(p, "the credentials are in place")
	}
}

// ReportInvalidConfig sets SecretsReady when the configuration cannot be rendered.
func (s *Steps) ReportInvalidConfig(p *pass.Pass, why error) {
	if p.Facts.LacksCredentials {
		return
	}
	p.SetFalse(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonConfigError, "%s", pass.WithNote("the configuration is invalid: "+why.Error(), s.sharedVhost))
}
