// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/configuration"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const scriptFiles = "cinder-script-files"

// scriptsFixture is a Cinder whose children only the test applies, on the hub.
type scriptsFixture struct{ *detaching }

func newScriptsFixture(t *testing.T) scriptsFixture {
	t.Helper()
	t.Parallel()
	// The target is not registered, so the suite's operator does not handle this Cinder.
	f := onTarget(t)
	f.children = suite.hub
	f.cinder()
	return scriptsFixture{&detaching{fixture: f}}
}

func (f scriptsFixture) apply(obj client.Object) {
	f.Helper()
	if _, err := pass.Apply(f.Context(), f.onPass(), obj); err != nil {
		f.Fatal(err)
	}
}

// earlierFacts applies the ConfigMap as an operator would whose files differ in these paths.
func (f scriptsFixture) earlierFacts(files map[string]string) render.Facts {
	f.Helper()
	facts, configMap := rendertest.Facts(), scripts.ConfigMap(f.get())
	facts.ScriptKeys = maps.Clone(scripts.Keys())
	for path, content := range files {
		delete(configMap.Data, facts.ScriptKeys[path])
		facts.ScriptKeys[path] = scripts.Key(path, content)
		configMap.Data[facts.ScriptKeys[path]] = content
	}
	f.apply(configMap)
	return facts
}

func (f scriptsFixture) finishRollouts() {
	f.Helper()
	f.rollUntil(func(*v1alpha1.Cinder) error { return nil })
}

func (f scriptsFixture) updateScheduler() {
	f.Helper()
	facts := rendertest.Facts()
	facts.ScriptKeys = scripts.Keys()
	f.apply(workload.Scheduler(f.get(), facts))
}

// expectOld applies the scripts, and compares the paths of the old files that the ConfigMap then has.
func (f scriptsFixture) expectOld(when string, p *pass.Pass, want ...string) *corev1.ConfigMap {
	f.Helper()
	if err := errors.Join(configuration.ApplyScripts(f.Context(), p), configuration.DeleteOldConfigMaps(f.Context(), p)); err != nil {
		f.Fatalf("%s: %v", when, err)
	}
	live := &corev1.ConfigMap{}
	f.awaitChild(live, scriptFiles)
	var got []string
	for _, key := range scripts.OldKeys(live.Data) {
		got = append(got, key[:strings.LastIndex(key, ".")])
	}
	if !slices.Equal(got, want) || len(live.Data) != len(scripts.ConfigMap(f.get()).Data)+len(want) {
		f.Fatalf("%s: the keys are %v, want the current ones and old ones for %v", when, slices.Sorted(maps.Keys(live.Data)), want)
	}
	return live
}

// frozen is a cache that shows one kind as it was earlier.
type frozen struct {
	client.Client
	list client.ObjectList
}

func (f scriptsFixture) freeze(list client.ObjectList) frozen {
	f.Helper()
	if err := suite.hub.List(f.Context(), list, client.InNamespace(f.ns)); err != nil {
		f.Fatal(err)
	}
	return frozen{suite.hub, list}
}

func (c frozen) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	if reflect.TypeOf(list) != reflect.TypeOf(c.list) {
		return c.Client.List(ctx, list, opts...)
	}
	reflect.ValueOf(list).Elem().Set(reflect.ValueOf(c.list.DeepCopyObject()).Elem())
	return nil
}

func (c frozen) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	list, isFrozen := c.list.(*corev1.ConfigMapList)
	if into, ok := obj.(*corev1.ConfigMap); ok && isFrozen {
		list.Items[slices.IndexFunc(list.Items, func(m corev1.ConfigMap) bool { return m.Name == key.Name })].DeepCopyInto(into)
		return nil
	}
	return c.Client.Get(ctx, key, obj, opts...)
}

func TestScripts_OldKeysStayWhileAPodMayNeedThem(t *testing.T) {
	f := newScriptsFixture(t)
	earlier := f.earlierFacts(map[string]string{"health": "old", scripts.CheckHeartbeats: "old", "cinder_health/api.py": "old"})
	f.apply(workload.Scheduler(f.get(), earlier))
	f.apply(workload.FirstDBSync(f.get(), earlier, nil, ""))
	f.finishRollouts()
	first := f.expectOld("while the update waits", f.onPass(), "cinder_jobs.check_heartbeats.py", "health")
	if second := f.expectOld("in the next pass", f.onPass(), "cinder_jobs.check_heartbeats.py", "health"); second.ResourceVersion != first.ResourceVersion {
		t.Error("a pass without a change has written the ConfigMap")
	}

	f.updateScheduler()
	f.expectOld("during the rollout", f.onPass(), "cinder_jobs.check_heartbeats.py", "health")
	f.finishRollouts()
	f.expectOld("after the rollout", f.onPass(), "cinder_jobs.check_heartbeats.py")
	f.endJob("cinder-db-sync", true)
	f.expectOld("after the Job", f.onPass())
}

func TestScripts_AStaleCacheDropsNoKey(t *testing.T) {
	f := newScriptsFixture(t)
	f.earlierFacts(map[string]string{"cinder_health/api.py": "old"})
	configMaps, deployments, jobs := f.freeze(&corev1.ConfigMapList{}), f.freeze(&appsv1.DeploymentList{}), f.freeze(&batchv1.JobList{})
	earlier := f.earlierFacts(map[string]string{"health": "old", scripts.CheckHeartbeats: "old"})
	f.apply(workload.Scheduler(f.get(), earlier))
	f.apply(workload.FirstDBSync(f.get(), earlier, nil, ""))
	f.finishRollouts()
	for _, cache := range []frozen{configMaps, deployments, jobs} {
		f.expectOld("with a stale "+reflect.TypeOf(cache.list).String(), f.onPassWith(cache), "cinder_jobs.check_heartbeats.py", "health")
	}
}

func TestScripts_OldKeysThatNoTemplateNamesMakeRoom(t *testing.T) {
	f := newScriptsFixture(t)
	room := 1000 << 10
	for _, content := range scripts.ConfigMap(f.get()).Data {
		room -= len(content)
	}
	large := strings.Repeat("#", room/2)
	earlier := f.earlierFacts(map[string]string{scripts.BackendUsage: large, "health": large})
	// The rollout does not end, so both files may be in use.
	f.apply(workload.Scheduler(f.get(), earlier))
	f.expectOld("when the current files do not fit", f.onPass(), "health")
}

func TestScripts_ConfigMapsOfReleasedOperatorsStayWhileAPodMayNeedThem(t *testing.T) {
	for _, name := range []string{"cinder-scripts", "cinder-scripts-0123456789"} {
		t.Run(name, func(t *testing.T) {
			f := newScriptsFixture(t)
			f.apply(scripts.Revision(f.get(), name, map[string]string{"health": "old"}))
			scheduler, job := workload.Scheduler(f.get(), rendertest.Facts()), workload.FirstDBSync(f.get(), rendertest.Facts(), nil, "")
			scriptsOf(&scheduler.Spec.Template).Name, scriptsOf(&job.Spec.Template).Name = name, name
			f.apply(scheduler)
			f.apply(job)
			f.finishRollouts()

			p, deleted := f.onPass(), rendertest.NFSBackend("nfs-a")
			deleted.DeletionTimestamp = new(f.get().CreationTimestamp)
			p.Facts.VolumeBackends = []pass.Backend{{CinderBackend: deleted}}
			current, old := f.expectOld("during a detach", p), &corev1.ConfigMap{}
			f.awaitChild(old, name)
			want := map[string]string{"health": "old", "detaching": "cinder@nfs-a\n"}
			if !maps.Equal(old.Data, want) || current.Data["detaching"] != want["detaching"] || old.Labels[projection.LabelRevisionBase] == "" {
				t.Errorf("the old ConfigMap has %v and the labels %v, and the current one %q", old.Data, old.Labels, current.Data["detaching"])
			}

			for _, next := range []func(){f.updateScheduler, f.finishRollouts} {
				next()
				f.expectOld("while the Job runs", f.onPass())
				f.awaitChild(old, name)
			}
			f.endJob("cinder-db-sync", true)
			f.expectOld("after the Job", f.onPass())
			f.absent(old, name)
		})
	}
}

func TestOldConfigMaps_StayUntilTheirPodsAreReplaced(t *testing.T) {
	for name, data := range map[string]map[string]string{
		"cinder-reporter":          {"__main__.py": "old"},
		"cinder-config-9876543210": {render.KeyCinderConf: "[glance]\npassword = made-up\n"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newScriptsFixture(t)
			clean := func(p *pass.Pass) {
				p.Facts.SecretConf = "[glance]\npassword = made-up\n"
				f.expectOld("with an old ConfigMap", p)
			}
			f.apply(&corev1.ConfigMap{Name: name, Namespace: f.ns, Labels: render.CommonLabels(cinderName), Data: data})
			stale, scheduler := f.freeze(&appsv1.DeploymentList{}), workload.Scheduler(f.get(), rendertest.Facts())
			scriptsOf(&scheduler.Spec.Template).Name = name
			f.apply(scheduler)
			f.finishRollouts()
			clean(f.onPassWith(stale))
			f.updateScheduler()
			clean(f.onPass())
			f.awaitChild(&corev1.ConfigMap{}, name)

			// A credential goes with the old pods, also if no new one is available.
			if d := f.deployment(scheduler.Name); data[render.KeyCinderConf] != "" {
				d.Status = appsv1.DeploymentStatus{ObservedGeneration: d.Generation}
				if err := f.children.Status().Update(f.Context(), d); err != nil {
					t.Fatal(err)
				}
			}
			f.finishRollouts()
			clean(f.onPass())
			f.absent(&corev1.ConfigMap{}, name)
		})
	}
}

func scriptsOf(template *corev1.PodTemplateSpec) *corev1.ConfigMapVolumeSource {
	return template.Spec.Volumes[slices.IndexFunc(template.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == "scripts" })].ConfigMap
}

func TestOperatorUpdate_DoesNotWaitWithALostScript(t *testing.T) {
	f := withClosedWindow(t)
	f.pause()
	key, configMap, d := scripts.Key("health", "old"), &corev1.ConfigMap{}, f.deployment("cinder-backup")
	f.awaitChild(configMap, scriptFiles)
	configMap.Data[key] = "old"
	items := scriptsOf(&d.Spec.Template).Items
	items[slices.IndexFunc(items, func(item corev1.KeyToPath) bool { return item.Path == "health" })].Key = key
	f.updateAsAnEarlierOperator(d)
	f.updateAsAnEarlierOperator(configMap)
	f.recordedByAnEarlierOperator()
	before := f.generations()
	f.resume()
	f.awaitWaitingUpdate("backup")
	f.expectUntouched(before)

	f.deleteChild(&corev1.ConfigMap{}, scriptFiles)
	f.awaitUpToDate()
	if slices.Contains(workload.MountedKeys(f.deployment("cinder-backup").Spec.Template, scriptFiles), key) {
		t.Errorf("the backup service still mounts the lost key %s", key)
	}
}

// The hub reads only the metadata of the ConfigMap, and must still notice each change of its content.
func TestScripts_DriftIsRepaired(t *testing.T) {
	t.Parallel()
	everywhere(t, func(f *fixture) {
		f.secret("db", map[string]string{"username": "cinder", "password": "secret"})
		f.secret("bus", map[string]string{"transport_url": "rabbit://u:p@rabbit/" + f.ns})
		f.cinder()
		live, key := &corev1.ConfigMap{}, scripts.Keys()["start"]
		for name, drift := range map[string]func(){
			"an edited file":  func() { live.Data[key] = "exit 1" },
			"a removed file":  func() { delete(live.Data, key) },
			"an edited list":  func() { live.Data["detaching"] = "cinder@nfs-a" },
			"no field owners": func() { live.Data[key], live.ManagedFields = "exit 1", []metav1.ManagedFieldsEntry{{}} },
		} {
			*live = corev1.ConfigMap{}
			f.awaitChild(live, scriptFiles)
			drift()
			if err := f.children.Update(f.Context(), live); err != nil {
				f.Fatal(err)
			}
			testenv.Eventually(f, "the repair of "+name, func(ctx context.Context) error {
				now := &corev1.ConfigMap{}
				if err := f.children.Get(ctx, client.ObjectKeyFromObject(live), now); err != nil {
					return err
				}
				if !maps.Equal(now.Data, scripts.ConfigMap(f.get()).Data) {
					return errors.New("the content differs")
				}
				return nil
			})
		}
	})
}

// wholeConfigMaps counts the reads of a ConfigMap with its content.
type wholeConfigMaps struct {
	client.Client
	reads *int
}

func (c wholeConfigMaps) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	if _, whole := obj.(*corev1.ConfigMap); whole {
		*c.reads++
	}
	return c.Client.Get(ctx, key, obj, opts...)
}

func TestScripts_ARestartedOperatorNeedsOnlyTheMetadata(t *testing.T) {
	f := newScriptsFixture(t)
	live := f.expectOld("in the first pass", f.onPass())
	if projection.Selector("another-hub").Matches(labels.Set(live.Labels)) {
		t.Error("the cache of the children lists the scripts")
	}
	reads := 0
	// Each of these passes has a projector that remembers nothing. The stand-in for the watch reads once.
	if f.expectOld("after a restart", f.onPassWith(wholeConfigMaps{suite.hub, &reads})); reads != 1 {
		t.Errorf("the content was read %d times", reads-1)
	}
}
