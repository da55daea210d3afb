// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhooks

import (
	"strings"
	"testing"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestAdvice_WarnsAndAccepts(t *testing.T) {
	config, heard := rest.CopyConfig(hub), &warnings{}
	config.WarningHandler = heard
	user, err := client.New(config, client.Options{Scheme: admin.Scheme()})
	if err != nil {
		t.Fatal(err)
	}
	cinder := newCinder(newNamespace(t))
	cinder.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"log_dir": "/var/log/cinder"}}
	if err := user.Create(t.Context(), cinder); err != nil {
		t.Fatal(err)
	}
	if got := strings.Join(heard.text, "\n"); !strings.Contains(got, "[log_dir]: the pods cannot write") {
		t.Errorf("the warnings are %q", got)
	}
}
