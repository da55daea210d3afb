// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// Selection holds the flags of a command that takes the name of a Cinder, or a selector.
type Selection struct {
	// AllowAll lets the command take all Cinders. A command that writes must not: an unset variable in a script would select the fleet.
	AllowAll bool

	selector      string
	allNamespaces bool
}

// AddFlags adds --selector and --all-namespaces.
func (s *Selection) AddFlags(flags *pflag.FlagSet) {
	usage := "With --selector, select Cinders in all namespaces"
	if s.AllowAll {
		usage = "Select Cinders in all namespaces"
	}
	flags.StringVarP(&s.selector, "selector", "l", "", "Select the Cinders with these labels, such as region=west")
	flags.BoolVarP(&s.allNamespaces, "all-namespaces", "A", false, usage)
}

// Find returns the Cinder that args names, or those that the selector matches. There is at least one.
func (s *Selection) Find(ctx context.Context, env *Env, hub *Cluster, args []string) ([]*v1alpha1.Cinder, error) {
	selector, err := labels.Parse(s.selector)
	selectsMany := s.selector != "" || s.allNamespaces
	switch named := len(args) > 0; {
	case err != nil:
		return nil, fmt.Errorf("--selector is invalid: %w", err)
	case named && selectsMany:
		return nil, errors.New("--selector and --all-namespaces cannot be used with the name of a Cinder")
	case !named && selector.Empty() && !s.AllowAll:
		return nil, errors.New("give the name of a Cinder, or select Cinders with --selector")
	}
	namespace, err := env.Namespace()
	if err != nil {
		return nil, err
	}
	if len(args) > 0 {
		key, cinder := client.ObjectKey{Namespace: namespace, Name: args[0]}, &v1alpha1.Cinder{}
		if err := hub.Get(ctx, key, cinder); err != nil {
			return nil, ReadError("get Cinder "+key.String(), err)
		}
		return []*v1alpha1.Cinder{cinder}, nil
	}
	where := "in namespace " + namespace
	if s.allNamespaces {
		namespace, where = "", "on the hub"
	}
	list := &v1alpha1.CinderList{}
	switch err := hub.List(ctx, list, client.InNamespace(namespace), client.MatchingLabelsSelector{Selector: selector}); {
	case err != nil:
		return nil, ReadError("list the Cinders "+where, err)
	case len(list.Items) == 0 && selector.Empty():
		return nil, fmt.Errorf("there is no Cinder %s", where)
	case len(list.Items) == 0:
		return nil, fmt.Errorf("no Cinder %s matches the selector %s", where, selector)
	}
	cinders := make([]*v1alpha1.Cinder, len(list.Items))
	for i := range list.Items {
		cinders[i] = &list.Items[i]
	}
	return cinders, nil
}

// ReadError describes a failed read of Cinders. If the cluster is not a hub, it says how to choose the hub.
func ReadError(what string, err error) error {
	if meta.IsNoMatchError(err) {
		return errors.New("this cluster is not a hub: it does not serve the kind Cinder. Choose the context of the hub with --context, or install the operator there")
	}
	return fmt.Errorf("%s: %w", what, err)
}
