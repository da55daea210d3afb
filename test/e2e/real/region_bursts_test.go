// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/attachments"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/backups"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/snapshots"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	"github.com/gophercloud/gophercloud/v2/openstack/image/v2/imagedata"
	"github.com/gophercloud/gophercloud/v2/openstack/image/v2/images"
	corev1 "k8s.io/api/core/v1"
	quantity "k8s.io/apimachinery/pkg/api/resource"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// attachAndDetach does what Nova does for a server, up to the answer of the backend.
func (r *region) attachAndDetach(ctx context.Context, id string) error {
	api := r.apiVersion("3.54")
	var answer struct{ Attachment state }
	request := map[string]any{"attachment": map[string]any{"volume_uuid": id, "connector": map[string]any{"host": "server"}}}
	opts := &gophercloud.RequestOpts{OkCodes: []int{http.StatusOK}}
	if _, err := api.Post(ctx, api.ServiceURL("attachments"), request, &answer, opts); err != nil { //nolint:bodyclose // Post closes it
		return err
	}
	return attachments.Delete(ctx, api, answer.Attachment.ID).Err
}

// postAtOnce sends requests for new resources, and does not wait for them.
func postAtOnce(t *testing.T, collection string, count int, request func(i int) gophercloud.Result) []resource {
	t.Helper()
	made := make([]resource, count)
	atOnce(t, count, func(i int) error {
		var answer state
		err := request(i).ExtractIntoStructPtr(&answer, strings.TrimSuffix(collection, "s"))
		made[i] = resource{collection, answer.ID}
		return err
	})
	return made
}

func (r *region) requestAtOnce(t *testing.T, count int, options func(i int) volumes.CreateOpts) []resource {
	t.Helper()
	return postAtOnce(t, "volumes", count, func(i int) gophercloud.Result {
		opts := options(i)
		opts.Size = 1
		return volumes.Create(t.Context(), r.apiVersion("3.47"), opts, nil).Result
	})
}

func (r *region) createAtOnce(t *testing.T, count int, options func(i int) volumes.CreateOpts) []resource {
	t.Helper()
	made := r.requestAtOnce(t, count, options)
	r.waitQueue(t, made)
	return made
}

// waitQueue waits until resources are available that a service works on one after the other, in any order.
func (r *region) waitQueue(t *testing.T, all []resource) {
	t.Helper()
	for _, one := range all {
		harness.Eventually(t, 4*timeout, fmt.Sprint(one, " gets its turn"), harness.Seldom(func(context.Context) error {
			if status := r.get(t, one).Status; status != "available" && !isError(status) {
				return fmt.Errorf("its status is %s", status)
			}
			return nil
		}))
		r.waitStatus(t, "available", one)
	}
}

func (r *region) deleteAtOnce(t *testing.T, all []resource) {
	t.Helper()
	atOnce(t, len(all), func(i int) error {
		_, err := r.api.Delete(t.Context(), r.api.ServiceURL(all[i].collection, all[i].id), nil) //nolint:bodyclose // Delete closes it
		return err
	})
	r.waitStatus(t, gone, all...)
}

// qcow2Image returns the ID of a new image with that many MiB of random data.
func (r *region) qcow2Image(t *testing.T, mebibytes int) string {
	t.Helper()
	opts := images.CreateOpts{Name: "linux", Visibility: new(images.ImageVisibilityPublic), DiskFormat: "qcow2", ContainerFormat: "bare"}
	image, err := images.Create(t.Context(), r.images, opts).Extract()
	must(t, err)
	script := fmt.Sprintf("cd /tmp; head -c %dM /dev/urandom >raw; qemu-img convert -O qcow2 raw image; cat image; rm raw image", mebibytes)
	data, err := r.slowKubectl(t, "exec", "--quiet", "glance", "--", "sh", "-ec", script).Output()
	must(t, err)
	must(t, imagedata.Upload(t.Context(), r.images, image.ID, strings.NewReader(string(data))).Err)
	return image.ID
}

func (r *region) createsFromAnImage(t *testing.T, backend string, count int) {
	image := r.qcow2Image(t, 100)
	began := time.Now()
	made := r.requestAtOnce(t, count, func(int) volumes.CreateOpts { return volumes.CreateOpts{VolumeType: backend, ImageID: image} })
	empty := r.createVolume(t, backend)
	must(t, r.attachAndDetach(t.Context(), empty.id))
	t.Logf("an empty volume is created and attached after %s", time.Since(began).Round(time.Second))
	if len(filter(made, func(v resource) bool { return r.get(t, v).Status != "available" })) == 0 {
		t.Error("the light requests have waited for all images")
	}
	r.waitQueue(t, made)
	t.Logf("%d volumes are available after %s", count, time.Since(began).Round(time.Second))
	r.deleteAtOnce(t, append(made, empty.resource))
}

// The image is larger than the memory of the service, and there are more volumes than may download it at once.
func (r *region) createsFromALargeImage(t *testing.T) {
	image := r.qcow2Image(t, 800)
	r.deleteAtOnce(t, r.createAtOnce(t, 3, func(int) volumes.CreateOpts { return volumes.CreateOpts{VolumeType: modelCeph, ImageID: image} }))
}

func (r *region) reimagesOnlyWithoutSnapshots(t *testing.T) {
	v, opts := r.createVolume(t, modelCeph), volumes.ReImageOpts{ImageID: r.qcow2Image(t, 4)}
	snapshot := r.createSnapshot(t, v)
	if err := volumes.ReImage(t.Context(), r.apiVersion("3.68"), v.id, opts).Err; !gophercloud.ResponseCodeIs(err, http.StatusBadRequest) {
		t.Fatalf("the reimage of a volume with a snapshot has the result %v", err)
	}
	r.delete(t, snapshot)
	must(t, volumes.ReImage(t.Context(), r.apiVersion("3.68"), v.id, opts).Err)
	r.waitStatus(t, "available", v.resource)
}

func (r *region) servesEachKindAtOnce(t *testing.T, backend string, count int) {
	sources := r.createAtOnce(t, count, func(int) volumes.CreateOpts { return volumes.CreateOpts{VolumeType: backend} })
	atOnce(t, count, func(i int) error { return r.attachAndDetach(t.Context(), sources[i].id) })
	saved := postAtOnce(t, "snapshots", count, func(i int) gophercloud.Result {
		return snapshots.Create(t.Context(), r.api, snapshots.CreateOpts{VolumeID: sources[i].id}).Result
	})
	r.waitQueue(t, saved)
	r.deleteAtOnce(t, r.createAtOnce(t, count, func(i int) volumes.CreateOpts { return volumes.CreateOpts{SnapshotID: saved[i].id} }))
	r.deleteAtOnce(t, saved)
	r.deleteAtOnce(t, sources)
}

// backsUpAtOnce copies from NFS to Ceph and back, which has the largest chunks.
func (r *region) backsUpAtOnce(t *testing.T, count int) {
	sources := r.createAtOnce(t, count, func(int) volumes.CreateOpts { return volumes.CreateOpts{VolumeType: modelNFS} })
	saved := postAtOnce(t, "backups", count, func(i int) gophercloud.Result {
		return backups.Create(t.Context(), r.api, backups.CreateOpts{VolumeID: sources[i].id}).Result
	})
	r.waitQueue(t, saved)
	restored := r.createAtOnce(t, count, func(i int) volumes.CreateOpts {
		return volumes.CreateOpts{VolumeType: modelCeph, BackupID: saved[i].id}
	})
	r.waitQueue(t, saved)
	r.deleteAtOnce(t, saved)
	r.deleteAtOnce(t, append(sources, restored...))
}

func (r *region) uploadsAtOnce(t *testing.T, count int) {
	sources := r.createAtOnce(t, count, func(int) volumes.CreateOpts { return volumes.CreateOpts{VolumeType: modelCeph} })
	ids := make([]string, count)
	atOnce(t, count, func(i int) error {
		opts := volumes.UploadImageOpts{ImageName: "upload", DiskFormat: "qcow2", ContainerFormat: "bare"}
		image, err := volumes.UploadImage(t.Context(), r.api, sources[i].id, opts).Extract()
		ids[i] = image.ImageID
		return err
	})
	r.waitQueue(t, sources)
	for _, id := range ids {
		if image, err := images.Get(t.Context(), r.images, id).Extract(); err != nil || image.Status != images.ImageStatusActive {
			t.Fatalf("the image is %+v, and the error %v", image, err)
		}
	}
	r.deleteAtOnce(t, sources)
}

// The first image is larger than the limit, and the second one only with its raw data.
func (r *region) refusesALargeImage(t *testing.T) {
	old := r.cephPod(t).Name
	harness.Change(t, r.lab.Hub, &v1alpha1.CinderBackend{ObjectMeta: named(modelCeph)}, func(b *v1alpha1.CinderBackend) {
		limits := corev1.ResourceList{corev1.ResourceEphemeralStorage: quantity.MustParse("200Mi")}
		b.Spec.Deployment = &v1alpha1.BackendDeploymentSpec{Resources: &corev1.ResourceRequirements{Limits: limits}}
	})
	ids := []string{r.qcow2Image(t, 210), r.qcow2Image(t, 90), r.qcow2Image(t, 60)}
	r.kubectl(t, "wait", "--for=delete", "--timeout=100s", "pod/"+old)
	r.waitReady(t)
	before := r.pods(t)
	made := r.requestAtOnce(t, 6, func(i int) volumes.CreateOpts {
		return volumes.CreateOpts{VolumeType: modelCeph, ImageID: ids[min(i, 2)]}
	})
	r.waitQueue(t, made[2:])
	for _, v := range made[:2] {
		harness.Eventually(t, timeout, fmt.Sprint(v, " fails with its reason"), harness.Seldom(func(context.Context) error {
			messages := r.userMessages(t, v)
			if status := r.get(t, v).Status; status != "error" || !strings.Contains(messages, "exceeds available space") {
				return fmt.Errorf("it is %s: %s", status, messages)
			}
			return nil
		}))
	}
	r.expectSameProcesses(t, before)
}
