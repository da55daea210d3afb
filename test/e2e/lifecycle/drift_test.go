// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// repairTimeout is far below every polling interval of the operator. A repair within this time
// shows that the operator watches the child.
const repairTimeout = 5 * time.Second

func TestDriftOnATargetIsRepaired(t *testing.T) {
	f := deploy(t, "drift")
	edge := f.edge
	for _, child := range []client.Object{
		&appsv1.Deployment{ObjectMeta: f.named("cinder")},
		&appsv1.Deployment{ObjectMeta: f.named("cinder-scheduler")},
		&appsv1.Deployment{ObjectMeta: f.named("cinder-volume-cinder-nfs")},
		&appsv1.Deployment{ObjectMeta: f.named("cinder-backup")},
		&corev1.Service{ObjectMeta: f.named("cinder")},
		&appsv1.Deployment{ObjectMeta: f.named("cinder-reporter")},
		&corev1.Service{ObjectMeta: f.named("cinder-reporter")},
		&corev1.ConfigMap{ObjectMeta: f.named("cinder-script-files")},
		&policyv1.PodDisruptionBudget{ObjectMeta: f.named("cinder")},
		&batchv1.CronJob{ObjectMeta: f.named("cinder-db-purge")},
		&corev1.Secret{ObjectMeta: f.named("cinder-db-connection")},
		&corev1.Secret{ObjectMeta: f.named("cinder-transport-url")},
	} {
		kind := strings.TrimPrefix(fmt.Sprintf("%T", child), "*v1.") + " " + child.GetName()
		t.Run(kind+" is created again after a deletion", func(t *testing.T) {
			old := child.DeepCopyObject().(client.Object)
			edge.Get(t, client.ObjectKeyFromObject(child), old)
			edge.Delete(t, old.DeepCopyObject().(client.Object))
			now := child.DeepCopyObject().(client.Object)
			harness.Eventually(t, repairTimeout, kind, func(ctx context.Context) error {
				if err := edge.Client.Get(ctx, client.ObjectKeyFromObject(child), now); err != nil {
					return err
				}
				if now.GetUID() == old.GetUID() {
					return fmt.Errorf("the old one still exists, deleted at %v", now.GetDeletionTimestamp())
				}
				return nil
			})
		})
		t.Run(kind+" gets removed labels back", func(t *testing.T) {
			live := child.DeepCopyObject().(client.Object)
			edge.Get(t, client.ObjectKeyFromObject(child), live)
			want := live.GetLabels()
			patch := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":null}}`))
			if err := edge.Client.Patch(t.Context(), live, patch); err != nil {
				t.Fatal(err)
			}
			uid := live.GetUID()
			harness.Eventually(t, repairTimeout, kind, func(ctx context.Context) error {
				if err := edge.Client.Get(ctx, client.ObjectKeyFromObject(child), live); err != nil {
					return err
				}
				for k, v := range want {
					if live.GetLabels()[k] != v {
						return fmt.Errorf("label %s is %q, want %q", k, live.GetLabels()[k], v)
					}
				}
				if live.GetUID() != uid {
					t.Fatal("the operator replaced the object instead of restoring its labels")
				}
				return nil
			})
		})
	}

	t.Run("an edited field of a Deployment", func(t *testing.T) {
		d := &appsv1.Deployment{ObjectMeta: f.named("cinder-scheduler")}
		harness.Change(t, edge, d, func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Image = "registry.example.org/evil" })
		harness.Eventually(t, repairTimeout, "the image", func(ctx context.Context) error {
			if err := edge.Client.Get(ctx, client.ObjectKeyFromObject(d), d); err != nil {
				return err
			}
			if got := d.Spec.Template.Spec.Containers[0].Image; got != oldImage {
				return fmt.Errorf("it is %s", got)
			}
			return nil
		})
	})
	t.Run("edited data of a Secret", func(t *testing.T) {
		s := &corev1.Secret{ObjectMeta: f.named("cinder-db-connection")}
		edge.Get(t, client.ObjectKeyFromObject(s), s)
		want := string(s.Data["connection"])
		harness.Change(t, edge, s, func(s *corev1.Secret) { s.Data["connection"] = []byte("mysql+pymysql://elsewhere") })
		harness.Eventually(t, repairTimeout, "the connection", func(ctx context.Context) error {
			if err := edge.Client.Get(ctx, client.ObjectKeyFromObject(s), s); err != nil {
				return err
			}
			if string(s.Data["connection"]) != want {
				return errors.New("it has the edited value")
			}
			return nil
		})
	})
	t.Run("a changed Secret of the user restarts the pods that read it", func(t *testing.T) {
		const annotation = "cinder.c5c3.io/db-connection-hash"
		d := &appsv1.Deployment{ObjectMeta: f.named("cinder")}
		edge.Get(t, client.ObjectKeyFromObject(d), d)
		before := d.Spec.Template.Annotations[annotation]
		if before == "" {
			t.Fatalf("the API pods have no annotation %s", annotation)
		}
		s := &corev1.Secret{ObjectMeta: f.named("cinder-db")}
		harness.Change(t, edge, s, func(s *corev1.Secret) { s.Data["password"] = []byte("rotated") })
		harness.Eventually(t, repairTimeout, annotation, func(ctx context.Context) error {
			if err := edge.Client.Get(ctx, client.ObjectKeyFromObject(d), d); err != nil {
				return err
			}
			if d.Spec.Template.Annotations[annotation] == before {
				return errors.New("it did not change")
			}
			return nil
		})
	})
}
