// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package inputs

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render/urls"
)

// The kinds of other operators that a Cinder can name.
var (
	MariaDBKind   = schema.GroupVersionKind{Group: "k8s.mariadb.com", Version: "v1alpha1", Kind: "MariaDB"}
	MemcachedKind = schema.GroupVersionKind{Group: "memcached.c5c3.io", Version: "v1beta1", Kind: "Memcached"}
	RabbitMQKind  = schema.GroupVersionKind{Group: "rabbitmq.com", Version: "v1beta1", Kind: "RabbitmqCluster"}

	// OldMemcachedKind is for clusters that do not serve MemcachedKind.
	OldMemcachedKind = MemcachedKind.GroupKind().WithVersion("v1alpha1")

	// ExternalSecrets is the API group of External Secrets.
	ExternalSecrets        = schema.GroupVersion{Group: "external-secrets.io", Version: "v1"}
	ExternalSecretKind     = ExternalSecrets.WithKind("ExternalSecret")
	SecretStoreKind        = ExternalSecrets.WithKind(string(v1alpha1.SecretStoreKindNamespaced))
	ClusterSecretStoreKind = ExternalSecrets.WithKind(string(v1alpha1.SecretStoreKindCluster))
)

// Reference reads an object that the Cinder names on the cluster of its children. If the object
// cannot be used, it returns nil and a message that says why.
func Reference(ctx context.Context, p *pass.Pass, gvk schema.GroupVersionKind, key types.NamespacedName) (obj *unstructured.Unstructured, message string, err error) {
	served, err := p.Target.Serves(gvk)
	if err != nil {
		return nil, "", fmt.Errorf("ask whether %s serves %s: %w", p.Target, gvk.Kind, err)
	}
	named := gvk.Kind + " " + strings.TrimPrefix(key.String(), "/")
	if !served {
		return nil, fmt.Sprintf("%s cannot be read: %s does not serve %s", named, p.Target, gvk.GroupVersion()), nil
	}
	obj, err = p.Target.Inputs().Reference(ctx, gvk, key)
	switch {
	case apierrors.IsNotFound(err):
		return nil, fmt.Sprintf("%s does not exist on %s", named, p.Target), nil
	case apierrors.IsForbidden(err):
		return nil, fmt.Sprintf("reading %s on %s is forbidden; grant the operator's service account this permission", named, p.Target), nil
	case err != nil:
		return nil, "", err
	}
	return obj, "", nil
}

// ReadyCondition reports whether the condition Ready of an object is True. If not, the text
// describes it.
func ReadyCondition(obj *unstructured.Unstructured) (ready bool, text string) {
	conditions, _, _ := unstructured.NestedSlice(obj.Object, "status", "conditions")
	for _, c := range conditions {
		condition, ok := c.(map[string]any)
		if !ok || condition["type"] != "Ready" {
			continue
		}
		if condition["status"] == "True" {
			return true, ""
		}
		text := fmt.Sprintf("its condition Ready is %v", condition["status"])
		quoted := []string{"reason", "message"}
		if obj.GetNamespace() == "" {
			// The message of a cluster-wide object may name servers of other users, and the users
			// of this Cinder may have no access to the object.
			quoted = quoted[:1]
		}
		for _, field := range quoted {
			if value, _ := condition[field].(string); value != "" {
				text += ": " + value
			}
		}
		return false, text
	}
	return false, "it reports no condition Ready yet"
}

// Wait sets SecretsReady to False and ends the pass, because all later steps need the
// credentials.
func Wait(p *pass.Pass, reason, message string) (ctrl.Result, error) {
	p.SetFalse(v1alpha1.ConditionSecretsReady, reason, "%s", message)
	return ctrl.Result{RequeueAfter: p.Intervals.SecretPolling}, nil
}

// UseCopy is Wait for a Cinder whose services have a copy of the credential. They keep it, and get all other credentials.
// A change that has begun waits meanwhile, if it may not fit the copy.
func UseCopy(p *pass.Pass, reason, message string) {
	if !p.Facts.LacksCredentials {
		p.SetFalse(v1alpha1.ConditionSecretsReady, reason, "%s; the services go on with the credentials that they have, and changes wait", message)
	}
	p.Facts.LacksCredentials, p.Facts.Waits = true, p.Facts.CopyMayNotFit
	p.PollAfter(p.Intervals.SecretPolling)
}

// WaitIfNew is for a problem that needs no copy. Only a Cinder that is not installed waits.
func WaitIfNew(p *pass.Pass, reason, message string) (ctrl.Result, error) {
	if p.Cinder.Status.InstalledRelease == "" {
		return Wait(p, reason, message)
	}
	UseCopy(p, reason, message)
	return ctrl.Result{}, nil
}

// Copy returns the value that the services of an installed Cinder have under a key of a derived Secret; empty if there is none.
func Copy(ctx context.Context, p *pass.Pass, name, key string) (string, error) {
	var live corev1.Secret
	if err := p.Scope.GetShared(ctx, name, &live); err != nil || p.Cinder.Status.InstalledRelease == "" {
		return "", client.IgnoreNotFound(err)
	}
	return urls.UnescapeEnv(string(live.Data[key])), nil
}

// Secret reads a user's Secret on the cluster of the children. The message says what is
// missing. It names keys and never quotes a value.
func Secret(ctx context.Context, p *pass.Pass, name string, keys ...string) (*corev1.Secret, string, error) {
	secret, err := p.Target.Inputs().Secret(ctx, types.NamespacedName{Namespace: p.Cinder.TargetNamespace(), Name: name})
	if apierrors.IsNotFound(err) {
		// The whole namespace may be missing.
		if err := p.Scope.CheckNamespace(ctx); err != nil {
			return nil, "", err
		}
		p.SetCause(v1alpha1.ConditionSecretsReady, v1alpha1.CauseSecretMissing)
		hint, err := externalSecretHint(ctx, p, name)
		if hint == "" {
			hint = fmt.Sprintf("; create it with a value under %s", quotedKeys(keys))
		}
		return nil, fmt.Sprintf("Secret %s/%s does not exist on %s%s", p.Cinder.TargetNamespace(), name, p.Target, hint), err
	}
	if err != nil {
		return nil, "", fmt.Errorf("get Secret %s/%s on %s: %w", p.Cinder.TargetNamespace(), name, p.Target, err)
	}
	missing := slices.DeleteFunc(slices.Clone(keys), func(key string) bool { return len(secret.Data[key]) > 0 })
	if len(missing) > 0 {
		return secret, fmt.Sprintf("Secret %s/%s on %s has no value under %s; add it", p.Cinder.TargetNamespace(), name, p.Target, quotedKeys(missing)), nil
	}
	return secret, "", nil
}

// quotedKeys joins keys for a message.
func quotedKeys(keys []string) string {
	out := make([]string, 0, len(keys))
	for _, key := range keys {
		out = append(out, strconv.Quote(key))
	}
	return strings.Join(out, " and ")
}

// externalSecretHint describes the ExternalSecret that should create a missing Secret; empty if
// there is none.
func externalSecretHint(ctx context.Context, p *pass.Pass, name string) (string, error) {
	external, message, err := Reference(ctx, p, ExternalSecretKind, types.NamespacedName{Namespace: p.Cinder.TargetNamespace(), Name: name})
	if err != nil || message != "" {
		return "", err
	}
	said := fmt.Sprintf("; ExternalSecret %s/%s has not created it", p.Cinder.TargetNamespace(), name)
	if ready, why := ReadyCondition(external); !ready {
		said += ": " + why
	}
	return said, nil
}

// ParsePort returns a TCP port, or 0 if the text is not one.
func ParsePort(text string) int32 {
	port, err := strconv.ParseUint(text, 10, 16)
	if err != nil {
		return 0
	}
	return int32(port)
}

// BackupCronJob reads the CronJob of spec.dbBackup, or says why this Cinder cannot use it. It is no child, so no cache has it.
func BackupCronJob(ctx context.Context, p *pass.Pass) (cron *batchv1.CronJob, problem string, _ error) {
	cr, cron := p.Cinder, &batchv1.CronJob{}
	name := cr.Spec.DBBackup.CronJobName
	switch found, err := p.GetLive(ctx, name, cron); {
	case err != nil:
		return nil, "", err
	case !found:
		return nil, fmt.Sprintf("CronJob %s/%s does not exist on %s; create it, or correct spec.dbBackup.cronJobName", cr.TargetNamespace(), name, p.Target), nil
	case cron.Labels[v1alpha1.LabelDBBackupFor] != cr.Name:
		return nil, fmt.Sprintf("CronJob %s/%s on %s lacks the label %s=%s; ask its owner to add it", cr.TargetNamespace(), name, p.Target, v1alpha1.LabelDBBackupFor, cr.Name), nil
	}
	return cron, "", nil
}
