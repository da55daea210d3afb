// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package registration

import (
	"fmt"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestParseLists_ReadsListsAsPeopleTypeThem(t *testing.T) {
	kubeconfig := document(t, nil, nil)
	for _, form := range []string{"%s,%s", "%s,%s,", ",%s,, %s", "%s\n%s\n", "%s,\r\n\r\n\t%s \r\n", "%s\r%s", "\ufeff%s,\u00a0%s"} {
		names, networks := fmt.Sprintf(form, "b", "a"), fmt.Sprintf(form, "192.0.2.0/24", "2001:db8::/32")
		reg, refusal := parseKubeconfig(rawRegistration{Kubeconfig: kubeconfig, Namespaces: &names, AllowedNamespaces: &names, APIServerCIDRs: &networks}, ParseOptions{})
		if refusal != nil {
			t.Errorf("%q: %s", form, refusal)
		} else if got := fmt.Sprint(reg.Namespaces, reg.AllowedNamespaces, reg.APIServerCIDRs); got != "[a b] [a b] [192.0.2.0/24 2001:db8::/32]" {
			t.Errorf("%q: %s", form, got)
		}
	}
}

func TestParseLists_RefusesAListWithoutAnEntry(t *testing.T) {
	k := document(t, nil, nil)
	for _, list := range []string{"", " ", ",", "\n", " ,\r\n,", "\ufeff"} {
		checkRefused(t, rawRegistration{Kubeconfig: k, Namespaces: &list}, ParseOptions{}, v1alpha1.ReasonNamespacesInvalid, "namespaces")
		checkRefused(t, rawRegistration{Kubeconfig: k, AllowedNamespaces: &list}, ParseOptions{}, v1alpha1.ReasonNamespacesInvalid, "allowedNamespaces")
		checkRefused(t, rawRegistration{Kubeconfig: k, APIServerCIDRs: &list}, ParseOptions{}, v1alpha1.ReasonKubeconfigInvalid, "apiServerCIDRs")
	}
}

func TestParseLists_SaysWhatToWrite(t *testing.T) {
	for _, list := range []string{"a,* except b", "a\n- b", `a,"b"`, "a,b;c", "a,B"} {
		_, refusal := parseKubeconfig(rawRegistration{Kubeconfig: document(t, nil, nil), AllowedNamespaces: &list, ListsInAnnotations: true}, ParseOptions{})
		if want := v1alpha1.AnnotationAllowedNamespaces + " has an invalid name in entry 2; write names"; refusal == nil || !strings.HasPrefix(refusal.Detail(), want) {
			t.Errorf("%q: %v", list, refusal)
		}
	}
}

func TestParseLists_GivesHostAccessOnlyByName(t *testing.T) {
	k := document(t, nil, nil)
	for list, want := range map[string]string{"": "[]", " ,\n": "[]", "b,\na": "[a b]"} {
		if reg, refusal := parseKubeconfig(rawRegistration{Kubeconfig: k, HostAccess: list}, ParseOptions{}); refusal != nil || fmt.Sprint(reg.HostAccessNamespaces) != want {
			t.Errorf("%q gives %+v and %v, want %s", list, reg, refusal, want)
		}
	}
	checkRefused(t, rawRegistration{Kubeconfig: k, HostAccess: "*"}, ParseOptions{}, v1alpha1.ReasonNamespacesInvalid, "hostAccessNamespaces")
}
