// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package configuration

import (
	"context"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/projection"
)

// DeleteOldConfigMaps deletes the ConfigMaps of earlier operators as soon as no pod can need them.
func DeleteOldConfigMaps(ctx context.Context, p *pass.Pass) error {
	var list corev1.ConfigMapList
	if err := p.Scope.ListShared(ctx, &list, nil); err != nil {
		return err
	}
	old := slices.DeleteFunc(list.Items, func(m corev1.ConfigMap) bool { return !m.DeletionTimestamp.IsZero() || !isOld(p, m) })
	if len(old) == 0 {
		return nil
	}
	use, err := readUse(ctx, p, func(use podUse) bool { return slices.ContainsFunc(old, use.canDelete) })
	if err != nil {
		return err
	}
	var errs []error
	for _, m := range old {
		switch {
		case use.canDelete(m):
			errs = append(errs, p.DeleteChild(ctx, &corev1.ConfigMap{Name: m.Name}))
		case hasOldScripts(p, m) && use.configMaps.Has(m.Name):
			// Its pods must learn which backends are being detached. Without the label, 0.5.0 discards the record after a rollback.
			next := scripts.Revision(p.Cinder, m.Name, m.Data, detachingHosts(p)...)
			next.Labels[projection.LabelRevisionBase] = render.OldScriptsName(p.Cinder.Name)
			_, err := pass.Apply(ctx, p, next)
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

// isOld reports whether a ConfigMap has all scripts or the reporter of an earlier operator, or a cinder.conf with
// credentials of spec.extraConfig. As history, that revision would stay for three more changes of the configuration.
func isOld(p *pass.Pass, m corev1.ConfigMap) bool {
	if hasOldScripts(p, m) || m.Name == render.ReporterName(p.Cinder.Name) {
		return true
	}
	return p.Facts.SecretConf != "" && conf.HasCredential(m.Data[render.KeyCinderConf], p.Facts.Config[render.KeyCinderConf])
}

func hasOldScripts(p *pass.Pass, m corev1.ConfigMap) bool {
	base := render.OldScriptsName(p.Cinder.Name)
	return m.Name == base || render.IsRevision(m.Name, base)
}
