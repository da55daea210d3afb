// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhooks

import (
	"context"
	"encoding/json"

	admissionv1 "k8s.io/api/admission/v1"
	crwebhook "sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// An administrator must be able to suspend a rollout while the operator is down. So the API server asks only
// about a new spec, and goes on without an answer.
//
// +kubebuilder:webhook:path=/validate-cinder-openstack-c5c3-io-v1alpha1-cinderrollout,mutating=false,name=validate-cinderrollout.cinder.openstack.c5c3.io,resources=cinderrollouts,matchPolicy=Equivalent,sideEffects=None,failurePolicy=ignore,timeoutSeconds=3,admissionReviewVersions=v1,serviceName=cinder-operator-webhook,serviceNamespace=c5c3-system,groups=cinder.openstack.c5c3.io,versions=v1alpha1,verbs=create;update,patch=`{"matchConditions":[{"name":"not-the-operator","expression":"request.userInfo.username != 'system:serviceaccount:c5c3-system:cinder-operator'"},{"name":"new-spec","expression":"oldObject == null || object.spec != oldObject.spec"}]}`

const rolloutPath = "/validate-cinder-openstack-c5c3-io-v1alpha1-cinderrollout"

// validateRollout refuses a new CinderRollout that the operator would ignore. It allows all others, with their warnings.
func (o Options) validateRollout(_ context.Context, req crwebhook.Request) crwebhook.Response {
	misplaced := o.RolloutNamespace != "" && req.Namespace != o.RolloutNamespace
	if misplaced && req.Operation == admissionv1.Create {
		return crwebhook.Denied("metadata.namespace: the operator would ignore this rollout, so no change would wait for it; create it in namespace " + o.RolloutNamespace)
	}
	r := &v1alpha1.CinderRollout{}
	var warnings []string
	if err := json.Unmarshal(req.Object.Raw, r); err != nil {
		warnings = []string{"cannot check this rollout: " + err.Error()}
	} else {
		warnings = admission.RolloutWarnings(r, admission.CinderRolloutFacts{Namespace: o.RolloutNamespace})
	}
	return crwebhook.Allowed("").WithWarnings(named(req.Kind.Kind, r, warnings)...)
}
