// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package applied

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/projection"
)

// keep implements Pass.Keep.
func (r *Run) keep(ctx context.Context, intent *appsv1.Deployment) (*appsv1.Deployment, error) {
	t, live := r.templates[intent.Name], &appsv1.Deployment{}
	if err := r.p.Scope.GetShared(ctx, intent.Name, live); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	// Without the former specs, the intent has the rest of a change that waits for its migration.
	lacksFormer := r.p.Next != nil && r.plan.Record.Former == nil
	var keep bool
	var err error
	switch {
	case live.Name == "", !live.DeletionTimestamp.IsZero():
	case r.p.Facts.Waits, lacksFormer:
		if t.Waiting = cmp.Or(t.Waiting, digestOf(live)); t.Waiting == digestOf(live) {
			if live = live.DeepCopy(); deployments.TakeLogins(r.p, &live.Spec.Template, intent.Spec.Template) {
				t.Waiting = ""
			}
			keep, err = stillWorks(ctx, r.p, live.Spec.Template, intent.Spec.Template)
		}
	case t.Operator != r.Version, t.Kept != "":
		t.Waiting = ""
		keep, err = r.awaitsUpdate(ctx, &t, intent, live)
	}
	if err != nil {
		return nil, err
	}
	if !keep {
		r.templates[intent.Name] = change.Template{Operator: r.Version}
		return nil, nil
	}
	r.templates[intent.Name] = t
	return live.DeepCopy(), nil
}

// awaitsUpdate reports whether the update of the operator is the only reason to restart the pods, and has no go-ahead.
// It updates t.
func (r *Run) awaitsUpdate(ctx context.Context, t *change.Template, intent, live *appsv1.Deployment) (bool, error) {
	p, record := r.p, &r.plan.Record
	goAhead := record.Update.InProgress() && record.Update.Revision == r.Version
	restarts := r.unwritten && slices.Contains(record.Running().Restarts, intent.Labels[render.LabelComponent])
	if r.Version == "" || goAhead || restarts || record.Installing {
		return false, nil
	}
	if t.Operator != r.Version {
		switch preview, err := projection.Preview(ctx, p.Scope, intent, live); {
		case apierrors.IsInvalid(err):
			// The API server has accepted the live template, so this one differs. The first Cinder that gets it shows the error.
		case err != nil, equality.Semantic.DeepEqual(preview.Spec.Template, live.Spec.Template):
			return false, err
		}
		*t = change.Template{Operator: r.Version, Kept: digestOf(live)}
	}
	// While a step keeps an earlier configuration, the intent differs although no input has changed. The edit that closes
	// the API changes the intent too, and belongs to the update.
	awaitsEdit := r.in.UpdateHold != "" && intent.Name == p.Cinder.Name
	if !awaitsEdit && !p.Facts.KeepsOldConfig && !p.Facts.AnyStorage(pass.KeepConfig, pass.Freeze) {
		if t.Intent != "" && t.Intent != digestOf(intent) {
			return false, nil
		}
		t.Intent = digestOf(intent)
	}
	if t.Kept != digestOf(live) {
		return false, nil // somebody else has changed it
	}
	return stillWorks(ctx, p, live.Spec.Template, intent.Spec.Template)
}

// digestOf ignores a restart by the plugin. As drift, it would restart the pods again with the update that waits.
func digestOf(d *appsv1.Deployment) string {
	template := d.Spec.Template.DeepCopy()
	delete(template.Annotations, render.AnnotationRestartedAt)
	text, _ := json.Marshal(template) //nolint:errchkjson // a pod template can always be encoded
	return render.Digest(string(text))[:16]
}

// stillWorks reports whether a pod of the old template can start, and has the credentials of the new one. They may
// have been rotated before this operator first saw the Cinder.
func stillWorks(ctx context.Context, p *pass.Pass, old, intent corev1.PodTemplateSpec) (bool, error) {
	if deployments.TakeLogins(p, old.DeepCopy(), intent) {
		return false, nil
	}
	for _, was := range old.Spec.Volumes {
		i := slices.IndexFunc(intent.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == was.Name })
		if i < 0 {
			continue
		}
		olds, news := sourcesOf(was), sourcesOf(intent.Spec.Volumes[i])
		for j := range min(len(olds), len(news)) {
			if same, err := sameCredentials(ctx, p, olds[j], news[j]); err != nil || !same {
				return false, err
			}
		}
	}
	return hasScripts(ctx, p, old, intent)
}

// hasScripts reports whether the ConfigMap with the scripts has all keys that the old template names. They are lost
// if somebody has deleted it. This pass has applied the keys of the new template.
func hasScripts(ctx context.Context, p *pass.Pass, old, intent corev1.PodTemplateSpec) (bool, error) {
	name := render.ScriptFilesName(p.Cinder.Name)
	applied := workload.MountedKeys(intent, name)
	keys := slices.DeleteFunc(workload.MountedKeys(old, name), func(key string) bool { return slices.Contains(applied, key) })
	if len(keys) == 0 {
		return true, nil
	}
	hasAll := func(configMap *corev1.ConfigMap) bool {
		return !slices.ContainsFunc(keys, func(key string) bool { _, ok := configMap.Data[key]; return !ok })
	}
	switch cached, err := p.Scope.Keys(ctx, name); {
	case client.IgnoreNotFound(err) != nil:
		return false, err
	case err == nil && hasAll(cached):
		return true, nil
	}
	// A stale cache, or a key that somebody else has written, must not restart a service.
	live := &corev1.ConfigMap{}
	_, err := p.GetLive(ctx, name, live)
	return hasAll(live), err
}

// sameCredentials reports whether the old Secret or ConfigMap exists, and has the keys, passwords and certificate
// authorities of the new one.
func sameCredentials(ctx context.Context, p *pass.Pass, old, next client.Object) (bool, error) {
	if old.GetName() == next.GetName() {
		return true, nil
	}
	if err := p.Scope.Get(ctx, old.GetName(), old); err != nil {
		return false, client.IgnoreNotFound(err)
	}
	err := p.Scope.Get(ctx, next.GetName(), next)
	if apierrors.IsNotFound(err) {
		_, err = p.GetLive(ctx, next.GetName(), next) // this pass has created it
	}
	is := credentialsOf(p, next)
	for key, was := range credentialsOf(p, old) {
		if value, ok := is[key]; ok && value != was {
			return false, err
		}
	}
	return true, err
}

func credentialsOf(p *pass.Pass, obj client.Object) map[string]string {
	files := map[string]string{}
	switch obj := obj.(type) {
	case *corev1.ConfigMap:
		files[render.KeyCABundle] = obj.Data[render.KeyCABundle]
	case *corev1.Secret:
		files[render.KeySecretConf] = string(obj.Data[render.KeySecretConf])
		files[corev1.TLSCertKey] = string(obj.Data[corev1.TLSCertKey])
		for _, b := range p.Facts.AllStorage() {
			for _, f := range b.Pod.Files {
				if value, ok := obj.Data[f.Key]; ok && f.Secret {
					files[f.Key] = string(value)
				}
			}
		}
	}
	return files
}

// sourcesOf returns the Secrets and ConfigMaps of a volume, as objects that have only a name.
func sourcesOf(v corev1.Volume) (sources []client.Object) {
	add := func(obj client.Object, name string) {
		obj.SetName(name)
		sources = append(sources, obj)
	}
	switch {
	case v.ConfigMap != nil:
		add(&corev1.ConfigMap{}, v.ConfigMap.Name)
	case v.Secret != nil:
		add(&corev1.Secret{}, v.Secret.SecretName)
	case v.Projected != nil:
		for _, source := range v.Projected.Sources {
			if source.Secret != nil {
				add(&corev1.Secret{}, source.Secret.Name)
			}
		}
	}
	return sources
}
