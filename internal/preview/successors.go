// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/crdschema"
)

// successorOf returns the Cinder that takes over from c after the commit. It returns nil if this hub has none that can.
func (f *fleet) successorOf(c *v1alpha1.Cinder) *v1alpha1.Cinder {
	hub, namespace, named := address.Successor(c, "")
	if !named || hub != "" || f.namespaces[namespace] == nil {
		return nil
	}
	next := f.namespaces[namespace].stored.cinder(c.Name)
	if next == nil || next.TargetNamespace() != c.TargetNamespace() {
		return nil
	}
	if _, _, movesOn := address.Successor(next, ""); movesOn {
		return nil
	}
	return next
}

// place is where the services of a Cinder run.
type place struct{ cluster, namespace, name string }

func placeOf(c *v1alpha1.Cinder) place {
	return place{c.TargetClusterName(), c.TargetNamespace(), c.Name}
}

func (f *fleet) findMoves(all []*namespace) {
	f.predecessors, f.arrivals = map[*v1alpha1.Cinder]*v1alpha1.Cinder{}, map[place]string{}
	for _, n := range all {
		for k := range n.families {
			switch old, c := n.before.cinder(k.name), n.lastCinder(k.name); {
			case k.kind != v1alpha1.KindCinder, c == nil:
			case old == nil:
				f.arrivals[placeOf(c)] = n.name
			case f.successorOf(c) != nil:
				f.predecessors[f.successorOf(c)] = old
			}
		}
	}
}

// movedTo returns the namespace of a new Cinder that would run in the same place as c. It is empty if there is none.
func (f *fleet) movedTo(c *v1alpha1.Cinder) string { return f.arrivals[placeOf(c)] }

// describeCreation describes a Cinder that the commit creates.
func (f *fleet) describeCreation(e *Entry, c *v1alpha1.Cinder) {
	if old := f.predecessors[c]; old != nil {
		e.step(Create, "", "the Cinder takes over the services of %s/%s", old.Namespace, old.Name)
	} else {
		e.step(Create, "", "the Cinder is new, and gets release %s without a wave or a window", c.Spec.OpenStackRelease)
	}
}

// describeSuccessor compares the objects of a successor with those of its predecessor. It returns these as if they were
// its own old versions.
func (n *namespace) describeSuccessor(ctx context.Context, e *Entry, f *fleet, old *v1alpha1.Cinder) (admission.Specs, error) {
	from, owner, inherited := f.namespaces[old.Namespace], key{v1alpha1.KindCinder, e.Name}, objects{}
	f.describeMove(e, old, n.stored.cinder(e.Name))
	for _, k := range from.families[owner] {
		if obj := from.before[k]; obj != nil && obj.GetDeletionTimestamp() == nil {
			inherited[k] = obj
		}
	}
	for _, k := range sortedKeys(inherited) {
		is, u := n.stored[k], inherited[k].DeepCopy()
		u.SetNamespace(n.name)
		if k == owner {
			copyFields(u, is.Unstructured, "targetNamespace", "successor", "deletionProtection")
		}
		was, err := newObject(u)
		if inherited[k] = was; err != nil {
			return admission.Specs{}, err
		}
		if is == nil {
			if from.stored[k] != nil { // otherwise the entry of the predecessor has the loss
				e.lose(SuccessorMissing, k.object(), "the successor lacks this object of its predecessor; create it in the namespace %s", n.name)
			}
			continue
		}
		values := valuesBetween(was.typed, is.typed)
		if e.addValues(k, values); len(values) > 0 {
			if err := n.describeFixedFields(ctx, e, k, was.DeepCopy()); err != nil {
				return admission.Specs{}, err
			}
		}
	}
	if len(e.Values) > 0 {
		e.warn(SuccessorDiffers, "", "the successor has other values than the old Cinder; edit them after the move. It cannot take over on another cluster")
	}
	return from.specs(inherited, e.Name), nil
}

func copyFields(to, from *unstructured.Unstructured, names ...string) {
	for _, name := range names {
		unstructured.RemoveNestedField(to.Object, "spec", name)
		if value, ok, _ := unstructured.NestedFieldNoCopy(from.Object, "spec", name); ok {
			_ = unstructured.SetNestedField(to.Object, value, "spec", name) // the schema refuses a spec that is no object
		}
	}
}

// describeFixedFields sends the object of a successor as an update. The hub takes it for a new one, so it refuses no change.
func (n *namespace) describeFixedFields(ctx context.Context, e *Entry, k key, old *unstructured.Unstructured) error {
	s, err := crdschema.Of(k.kind)
	if err != nil {
		return err
	}
	u := n.stored[k].DeepCopy()
	keepStoredFields(u, old)
	copyFields(old, u, "targetClusterRef") // one cluster can have two registrations
	for _, broken := range s.Validate(ctx, u, old) {
		e.lose(FixedFieldChanged, k.object(), "%s: the hub would refuse this value of the successor as an edit: %s", broken.Field, broken.Detail)
	}
	return nil
}

// lastCinder returns a Cinder as the commit leaves it. If the commit deletes it, that is its old version.
func (n *namespace) lastCinder(name string) *v1alpha1.Cinder {
	if c := n.stored.cinder(name); c != nil {
		return c
	}
	return n.before.cinder(name)
}

// describeHandover adds the deletion of an object whose services stay for a successor. It returns false for any other deletion.
func (n *namespace) describeHandover(e *Entry, k key, f *fleet) bool {
	c := n.lastCinder(e.Name)
	if c == nil || c.Spec.Successor == nil {
		return false
	}
	// Argo CD prunes before it applies.
	if old := n.before.cinder(e.Name); old == nil || old.Spec.Successor == nil {
		return false
	}
	// A deleted Cinder leaves its children also if it names itself.
	if _, _, named := address.Successor(c, ""); !named && n.stored.cinder(e.Name) != nil {
		return false
	}
	switch next := f.successorOf(c); {
	case next == nil:
		e.lose(SuccessorMissing, k.object(), "the object is deleted, and the plan finds no successor on this hub with the same name and target namespace; "+
			"the services get no repairs until one takes over")
	case f.namespaces[next.Namespace].stored[k] == nil:
		e.lose(SuccessorMissing, k.object(), "the object is deleted, and the successor lacks it; create it in the namespace %s", next.Namespace)
	default:
		e.step(Delete, k.object(), "the object is deleted, and the successor takes over its services")
		if k.kind == v1alpha1.KindCinder && n.in.Hub == nil {
			e.warn(SuccessorUnconfirmed, "", "merge this only when the Cinder on the hub has spec.successor, or its pods are deleted; Flux and Argo CD apply only the newest commit")
		}
	}
	return true
}
