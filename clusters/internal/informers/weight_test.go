// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package informers

import (
	"fmt"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"unsafe"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"c5c3.io/cinder-operator/clusters/target"
	"c5c3.io/cinder-operator/test/testutil/servertest"
)

// recordingConnection counts the calls of an informer.
type recordingConnection struct {
	Connection
	events, failures int
}

func (r *recordingConnection) Emit(target.Event) { r.events++ }
func (r *recordingConnection) Fail(error)        { r.failures++ }

func TestWeight_FollowsTheStoredObjects(t *testing.T) {
	conn := &recordingConnection{}
	c := &Cache{opts: Options{Connection: conn, MaxObjects: 12}, all: sets.New[*informer]()}
	i := c.newInformer(gvkConfigMap, &corev1.ConfigMap{}, "", roleChild)
	sized := func(namespace string, weight int) *corev1.ConfigMap {
		return &corev1.ConfigMap{Namespace: namespace, Name: "x", ResourceVersion: strconv.Itoa(weight), Data: map[string]string{"x": strings.Repeat("x", (weight-1)*weightUnit)}}
	}
	for n, step := range []struct {
		obj                    any
		deleted                bool
		total, inOne, failures int
	}{
		{sized("one", 1), false, 1, 1, 0},
		{sized("one", 9), false, 9, 9, 0},
		{sized("two", 3), false, 12, 9, 0},
		{sized("two", 4), false, 13, 9, 1},
		{sized("one", 8), false, 12, 8, 1},
		// A script counts once for the cluster, and once for each namespace, until its last copy is gone.
		{sized("two", 8), false, 9, 8, 1},
		{sized("two", 4), false, 12, 8, 1},
		// A deletion frees what was stored, whatever the event contains.
		{sized("one", 100), true, 4, 0, 1},
		{sized("two", 1), true, 0, 0, 1},
	} {
		change := i.Update
		if step.deleted {
			change = i.Delete
		}
		if err := change(step.obj); err != nil {
			t.Fatal(err)
		}
		if total, inOne := c.count("one"); total != step.total || inOne != step.inOne || conn.failures != step.failures || conn.events != n+1 {
			t.Errorf("step %d: the weight is %d, and %d in one namespace; %d failures, %d events", n, total, inOne, conn.failures, conn.events)
		}
	}
	if i.stored.objects+len(i.stored.copies)+len(i.storedIn) != 0 {
		t.Errorf("all objects are gone, but %v and %v remain", i.stored, i.storedIn)
	}
}

func TestStore_SharesTheFilesOfConfigMaps(t *testing.T) {
	copies := sets.New[*byte]()
	var clusters []*informer
	for range 3 {
		c := &Cache{opts: Options{Connection: &recordingConnection{}}, all: sets.New[*informer]()}
		i := c.newInformer(gvkConfigMap, &corev1.ConfigMap{}, "", roleChild)
		if err := i.Add(&corev1.ConfigMap{Data: map[string]string{"script": strings.Repeat("x", weightUnit)}}); err != nil {
			t.Fatal(err)
		}
		clusters = append(clusters, i)
		runtime.GC()
	}
	for _, i := range clusters {
		copies.Insert(unsafe.StringData(i.objects.List()[0].(*cached).Object.(*corev1.ConfigMap).Data["script"]))
	}
	if copies.Len() != 1 {
		t.Errorf("the script is in memory %d times", copies.Len())
	}
}

func TestCompactPage_DropsTheFreeCapacityOfSlices(t *testing.T) {
	page := &corev1.ConfigMapList{Items: make([]corev1.ConfigMap, 1)}
	page.Items[0].Finalizers = make([]string, 1, weightUnit)
	items, err := (&informer{}).compactPage(page)
	if err != nil {
		t.Fatal(err)
	}
	if items[0].weight != 1 || weight(page) != 1 {
		t.Errorf("the object weighs %d and its page %d, want 1", items[0].weight, weight(page))
	}
}

func TestUsage_CountsAndFreesItsOwnMemory(t *testing.T) {
	const files = 100_000
	data := map[string]string{}
	for n := range files {
		data[strconv.Itoa(n)] = fmt.Sprintf("%0*d", sharingCost, n)
	}
	obj := newCached(&corev1.ConfigMap{Data: data})
	before := servertest.HeapInUse()
	used := &usage{}
	used.add(obj)
	took := servertest.HeapInUse() - before
	counted := int64(used.weight()-weight(obj.Object)) * weightUnit
	if counted < took {
		t.Errorf("sharing takes %d bytes, and counts as %d", took, counted)
	}
	used.remove(obj)
	if kept := servertest.HeapInUse() - before; kept > 1<<20 {
		t.Errorf("%d bytes remain", kept)
	}
	runtime.KeepAlive(used)
	runtime.KeepAlive(obj)
}

func TestStore_ReportsWhatANewListChanges(t *testing.T) {
	conn := &recordingConnection{}
	c := &Cache{opts: Options{Connection: conn}, all: sets.New[*informer]()}
	i := c.newInformer(gvkConfigMap, &corev1.ConfigMap{}, "", roleChild)
	object := func(name, version string) any {
		return &corev1.ConfigMap{Name: name, ResourceVersion: version}
	}
	for _, list := range [][]any{
		{object("same", "1"), object("changed", "1"), object("deleted", "1")},
		{object("same", "1"), object("changed", "2"), object("new", "2")},
	} {
		conn.events = 0
		if err := i.Replace(list, ""); err != nil || conn.events != 3 || i.stored.objects != 3 {
			t.Errorf("%d events and %d objects, want 3 of each: %v", conn.events, i.stored.objects, err)
		}
	}
}

// The weight does not count the free capacity of slices and maps, so it may be too low by half.
func TestWeight_IsCloseToTheMemoryOfHostileObjects(t *testing.T) {
	for name, content := range servertest.HostileJSON(5_000) {
		servertest.CheckDecodedSize(t, name, content, func(decoded any, took int64) bool {
			counted := int64(weight(decoded)) * weightUnit
			return 2*counted >= took && counted <= 2*took+64<<10
		})
	}
}
