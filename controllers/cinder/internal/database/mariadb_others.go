// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"cmp"
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/upgrade"
	"c5c3.io/cinder-operator/projection"
)

// otherObjectFor returns the name of a Database or User of somebody else that describes this database or account of the
// managed MariaDB; empty if there is none.
func otherObjectFor(ctx context.Context, p *pass.Pass, gvk schema.GroupVersionKind, sqlName string) (string, error) {
	var list unstructured.UnstructuredList
	list.SetGroupVersionKind(gvk)
	if err := p.Target.APIReader().List(ctx, &list, client.InNamespace(p.Cinder.TargetNamespace())); err != nil {
		return "", fmt.Errorf("list the %ss of %s on %s: %w", gvk.Kind, p.Cinder.TargetNamespace(), p.Target, err)
	}
	for _, o := range list.Items {
		// By default, a database or an account has the name of its object.
		name, _, _ := unstructured.NestedString(o.Object, "spec", "name")
		server, _, _ := unstructured.NestedString(o.Object, "spec", "mariaDbRef", "name")
		if o.GetName() != p.Cinder.Name && server == p.Cinder.Spec.Database.ClusterRef.Name && cmp.Or(name, o.GetName()) == sqlName {
			return o.GetName(), nil
		}
	}
	return "", nil
}

// awaitOwnAccount holds the first creation of the User while somebody else describes its account. mariadb-operator would change
// the password of that account, and drop it with the Cinder.
func awaitOwnAccount(ctx context.Context, p *pass.Pass, server *unstructured.Unstructured) (waiting []string, _ error) {
	if !upgrade.UsesNewDatabase(p.Cinder) {
		return nil, nil
	}
	if err := p.Scope.Get(ctx, p.Cinder.Name, mariaDBObject(p.Cinder, projection.MariaDBUser)); !apierrors.IsNotFound(err) {
		return nil, err
	}
	kind, other := server.GetKind(), server.GetName()
	if initial, _, _ := unstructured.NestedString(server.Object, "spec", "username"); initial != p.Cinder.Name {
		name, err := otherObjectFor(ctx, p, projection.MariaDBUser, p.Cinder.Name)
		if name == "" {
			return nil, err
		}
		kind, other = projection.MariaDBUser.Kind, name
	}
	return []string{fmt.Sprintf("the database user has the name of the Cinder, and %s %s/%s on %s already describes it; "+
		"create this Cinder under another name, or set spec.database.credentialsMode to Dynamic to use that user as it is",
		kind, p.Cinder.TargetNamespace(), other, p.Target)}, nil
}
