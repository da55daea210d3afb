// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package bench

import (
	"errors"
	"fmt"
	"os"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// cindersPerServer is the number of Cinders whose pods fit on the fake nodes of one cluster.
const cindersPerServer = 600

// size is the size of a fleet.
type size struct{ targets, cinders int }

func (s size) String() string { return fmt.Sprintf("%d:%d", s.targets, s.cinders) }

// fleet is a lab whose targets share a few API servers. Each target has one namespace of its own name.
type fleet struct {
	servers []*harness.Cluster
	targets int
	cinders []*v1alpha1.Cinder
}

func newFleet(b *testing.B, largest size) *fleet {
	b.Helper()
	servers := max(2, (largest.cinders+cindersPerServer-1)/cindersPerServer)
	lab = harness.Start(b, harness.Options{Targets: servers})
	f := &fleet{}
	for i := range servers {
		f.servers = append(f.servers, lab.Targets[fmt.Sprint("edge-", i+1)])
	}
	lab.Hub.Create(b, &v1alpha1.CinderRollout{
		Name: "fleet", Namespace: harness.ClustersNamespace,
		Spec: v1alpha1.CinderRolloutSpec{Namespaces: []string{"*"}},
	})
	return f
}

func (f *fleet) target(number int) (string, *harness.Cluster) {
	return fmt.Sprintf("site-%04d", number), f.servers[number%len(f.servers)]
}

// grow adds targets and Cinders, and waits until they are Ready. It returns the passes for each new
// Cinder by controller.
func (f *fleet) grow(b *testing.B, op *harness.Operator, to size) map[string]float64 {
	b.Helper()
	for ; f.targets < to.targets; f.targets++ {
		name, server := f.target(f.targets)
		kubeconfig, err := os.ReadFile(server.AccountKubeconfig())
		if err != nil {
			b.Fatal(err)
		}
		lab.Namespace(b, name, server)
		lab.Hub.Create(b, &corev1.Secret{
			Name: name, Namespace: harness.ClustersNamespace, Labels: map[string]string{v1alpha1.LabelKubeconfig: "true"},
			Data: map[string][]byte{
				v1alpha1.RegistrationKeyKubeconfig: kubeconfig, v1alpha1.RegistrationKeyNamespaces: []byte(name), v1alpha1.RegistrationKeyAllowedNamespaces: []byte(v1alpha1.AdmitsAll),
			},
		})
	}
	for i := range f.targets {
		name, _ := f.target(i)
		lab.WaitReady(b, fleetTimeout, &v1alpha1.TargetCluster{Name: name, Namespace: harness.ClustersNamespace})
	}
	before, first := reconciles(b, op), len(f.cinders)
	for i := first; i < to.cinders; i++ {
		name, server := f.target(i % f.targets)
		f.cinders = append(f.cinders, newCinderOn(b, server, name, name, i))
		deploy(b, f.cinders[i])
	}
	added := f.cinders[first:]
	waitAllReady(b, added)
	ran := reconciles(b, op)
	for controller := range ran {
		ran[controller] = (ran[controller] - before[controller]) / float64(max(1, len(added)))
	}
	for _, c := range added {
		lab.WaitReported(b, c)
	}
	f.waitNoWrites(b)
	return ran
}

// marks is a position in the audit logs of all clusters.
type marks []harness.Mark

func (f *fleet) mark(b *testing.B) marks {
	b.Helper()
	all := marks{lab.Hub.Mark(b)}
	for _, server := range f.servers {
		all = append(all, server.Mark(b))
	}
	return all
}

func (m marks) writes(b *testing.B) (all []harness.Request) {
	b.Helper()
	for _, mark := range m {
		all = append(all, mark.Writes(b)...)
	}
	return all
}

// requests counts the requests of the operator and of the provider.
func (m marks) requests(b *testing.B) (operator, provider float64) {
	b.Helper()
	for _, mark := range m {
		for _, r := range mark.Requests(b) {
			switch {
			case r.Verb == "watch" && r.Stage != "ResponseStarted": // a watch has two events
			case r.UserAgent == "kubeconfig-provider":
				provider++
			default:
				operator++
			}
		}
	}
	return operator, provider
}

// waitNoWrites waits for a few seconds in which the operator writes nothing.
func (f *fleet) waitNoWrites(b *testing.B) {
	b.Helper()
	for end := time.Now().Add(fleetTimeout); time.Now().Before(end); {
		since := f.mark(b)
		if <-time.After(5 * time.Second); len(since.writes(b)) == 0 {
			return
		}
	}
	b.Fatalf("the operator still writes after %s", fleetTimeout)
}

// conditions returns the conditions of all custom resources, with their messages and times.
func (f *fleet) conditions(b *testing.B) map[string]metav1.Condition {
	b.Helper()
	all := map[string]metav1.Condition{}
	for _, list := range []client.ObjectList{&v1alpha1.CinderList{}, &v1alpha1.CinderBackendList{}, &v1alpha1.TargetClusterList{}} {
		err := errors.Join(lab.Hub.Client.List(b.Context(), list), meta.EachListItem(list, func(item runtime.Object) error {
			obj := item.(client.Object)
			for _, c := range harness.Conditions(obj) {
				all[string(obj.GetUID())+c.Type] = c
			}
			return nil
		}))
		if err != nil {
			b.Fatal(err)
		}
	}
	return all
}
