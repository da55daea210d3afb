// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/spf13/pflag"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// Unconfirmed ends the message of a command whose annotation the operator has not confirmed.
const Unconfirmed = ". Check that it runs: kubectl cinder health. The annotation is changed, and takes effect as soon as the operator reads it"

// Waiting holds the flags that say how long a command waits for the operator.
type Waiting struct {
	Wait    bool
	Timeout time.Duration
}

// AddFlags adds --wait and --timeout. until completes the sentence "Wait until the operator". The timeout
// defaults to the value of the field, or else to one minute.
func (w *Waiting) AddFlags(flags *pflag.FlagSet, until string) {
	flags.BoolVar(&w.Wait, "wait", true, "Wait until the operator "+until)
	flags.DurationVar(&w.Timeout, "timeout", cmp.Or(w.Timeout, time.Minute), "How long to wait")
}

// Annotate sets annotations of an object, and removes those whose value is empty. It changes nothing else,
// and fails if another object has taken the name.
func (c *Cluster) Annotate(ctx context.Context, obj client.Object, annotations map[string]string) error {
	gvk, err := apiutil.GVKForObject(obj, Scheme)
	if err != nil {
		return err
	}
	values := map[string]any{}
	for key, value := range annotations {
		values[key] = value
		if value == "" {
			values[key] = nil
		}
	}
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"uid": obj.GetUID(), "annotations": values}})
	if err != nil {
		return err
	}
	switch err := c.Patch(ctx, obj, client.RawPatch(types.MergePatchType, patch), FieldOwner); {
	case apierrors.IsForbidden(err):
		return fmt.Errorf("annotate %s %s: %w. Ask an administrator of the hub", gvk.Kind, client.ObjectKeyFromObject(obj), err)
	case err != nil:
		return fmt.Errorf("annotate %s %s: %w", gvk.Kind, client.ObjectKeyFromObject(obj), err)
	}
	return nil
}
