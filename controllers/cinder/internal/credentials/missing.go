// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render/references"
)

// secretReasons are the reasons of SecretsReady that a missing Secret can cause.
var secretReasons = []string{
	v1alpha1.ReasonWaitingForDBCredentials, v1alpha1.ReasonWaitingForServiceUserCredentials, v1alpha1.ReasonWaitingForMessagingCredentials,
	v1alpha1.ReasonWaitingForCertificate, v1alpha1.ReasonConfigError,
}

// ListMissing adds all missing Secrets to the message of SecretsReady, if there are several. The steps name
// the first one. It runs once, after them.
func ListMissing(ctx context.Context, p *pass.Pass) {
	const typ = v1alpha1.ConditionSecretsReady
	c := meta.FindStatusCondition(*p.Conditions(), typ)
	if !p.Reported(typ) || !slices.Contains(secretReasons, c.Reason) {
		return
	}
	var missing []string
	needed := neededKeys(p)
	for _, name := range slices.Sorted(maps.Keys(needed)) {
		secret, err := p.Target.Inputs().Secret(ctx, client.ObjectKey{Namespace: p.Cinder.TargetNamespace(), Name: name})
		if client.IgnoreNotFound(err) != nil {
			pass.LogUnread(ctx, err)
			return
		}
		keys := sets.List(needed[name])
		if err == nil {
			keys = slices.DeleteFunc(keys, func(key string) bool { return len(secret.Data[key]) > 0 })
		}
		if len(keys) > 0 {
			missing = append(missing, fmt.Sprintf("%s (%s)", name, strings.Join(keys, ", ")))
		}
	}
	if len(missing) > 1 {
		p.SetFalse(typ, c.Reason, "%s; in all, %d %s", c.Message, len(missing), pass.ListNote("Secrets are missing or lack keys:", missing))
	}
}

// neededKeys returns the keys that the operator reads for a Cinder and its backends, by the name of their Secret.
func neededKeys(p *pass.Pass) map[string]sets.Set[string] {
	refs := references.OfCinder(&p.Cinder.Spec)
	for i := range p.Backends {
		refs = append(refs, references.OfBackend(&p.Backends[i].Spec)...)
	}
	for i := range p.BackupBackends {
		refs = append(refs, references.OfBackupBackend(&p.BackupBackends[i].Spec)...)
	}
	needed := map[string]sets.Set[string]{}
	for _, ref := range references.Read(refs) {
		if ref.Kind != references.Secret || ref.Name == "" {
			continue
		}
		needed[ref.Name] = needed[ref.Name].Union(sets.New(ref.Key))
		if ref.Use == references.APICertificate {
			needed[ref.Name].Insert(corev1.TLSPrivateKeyKey)
		}
	}
	return needed
}
