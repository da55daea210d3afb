// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package exposure

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestHTTPRoute_OnlyStatusOfItsGatewayAndGenerationCounts(t *testing.T) {
	t.Parallel()
	parent := v1alpha1.GatewayParentRefSpec{Name: "gw", Namespace: "infra", SectionName: "https"}
	own := gatewayv1.ParentReference{Name: "gw", Namespace: new(gatewayv1.Namespace("infra")), SectionName: new(gatewayv1.SectionName("https"))}
	other := own
	other.Name = "other"
	section := own
	section.SectionName = nil
	says := func(ref gatewayv1.ParentReference, status metav1.ConditionStatus, generation int64) gatewayv1.RouteParentStatus {
		return gatewayv1.RouteParentStatus{ParentRef: ref, Conditions: []metav1.Condition{
			{Type: string(gatewayv1.RouteConditionAccepted), Status: status, ObservedGeneration: generation, Reason: "NoMatchingListenerHostname"},
		}}
	}
	acceptsAnd := func(typ gatewayv1.RouteConditionType, status metav1.ConditionStatus, generation int64) []gatewayv1.RouteParentStatus {
		s := says(own, metav1.ConditionTrue, 3)
		s.Conditions = append(s.Conditions, metav1.Condition{Type: string(typ), Status: status, ObservedGeneration: generation})
		return []gatewayv1.RouteParentStatus{s}
	}
	for name, c := range map[string]struct {
		parents []gatewayv1.RouteParentStatus
		want    bool
	}{
		"silence":                       {nil, false},
		"accepted":                      {[]gatewayv1.RouteParentStatus{says(own, metav1.ConditionTrue, 3)}, true},
		"refused":                       {[]gatewayv1.RouteParentStatus{says(own, metav1.ConditionFalse, 3)}, false},
		"resolved":                      {acceptsAnd(gatewayv1.RouteConditionResolvedRefs, metav1.ConditionTrue, 3), true},
		"unresolved":                    {acceptsAnd(gatewayv1.RouteConditionResolvedRefs, metav1.ConditionFalse, 3), false},
		"not resolved yet":              {acceptsAnd(gatewayv1.RouteConditionResolvedRefs, metav1.ConditionUnknown, 3), false},
		"still unresolved":              {acceptsAnd(gatewayv1.RouteConditionResolvedRefs, metav1.ConditionFalse, 2), false},
		"the rule is dropped":           {acceptsAnd(gatewayv1.RouteConditionPartiallyInvalid, metav1.ConditionTrue, 3), false},
		"a former rule was dropped":     {acceptsAnd(gatewayv1.RouteConditionPartiallyInvalid, metav1.ConditionTrue, 2), true},
		"accepted in a former version":  {[]gatewayv1.RouteParentStatus{says(own, metav1.ConditionTrue, 2)}, false},
		"accepted by another Gateway":   {[]gatewayv1.RouteParentStatus{says(other, metav1.ConditionTrue, 3)}, false},
		"accepted by another section":   {[]gatewayv1.RouteParentStatus{says(section, metav1.ConditionTrue, 3)}, false},
		"another refuses, ours accepts": {[]gatewayv1.RouteParentStatus{says(other, metav1.ConditionFalse, 3), says(own, metav1.ConditionTrue, 3)}, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			route := &gatewayv1.HTTPRoute{Namespace: "ns", Generation: 3}
			route.Status.Parents = c.parents
			ok, message := routeAccepted(route, parent)
			if ok != c.want || (message == "") != c.want {
				t.Errorf("accepted is %v (%s)", ok, message)
			}
		})
	}
}
