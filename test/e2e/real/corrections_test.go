// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The Python tests of the corrections and of the setup Jobs run in each image of Cinder that the tier has.
func TestCorrections(t *testing.T) {
	scripts, err := filepath.Abs("../../../internal/render/scripts")
	if err != nil {
		t.Fatal(err)
	}
	images := strings.Fields(os.Getenv("CINDER_E2E_IMAGES"))
	images = slices.DeleteFunc(images, func(folder string) bool { return !strings.HasPrefix(filepath.Base(folder), "cinder-") })
	if len(images) == 0 {
		t.Skip("this test needs root on Debian; `make test-real` and `make e2e-real` run it")
	}
	for _, image := range images {
		t.Run(strings.Split(filepath.Base(image), "-")[1], func(t *testing.T) {
			// Each package changes the configuration of its process.
			for _, pkg := range []string{"corrections", "cinder_setup"} {
				// The tests share the image, so it is mounted read-only. The process has only a loopback interface.
				command(t, "unshare", "--mount", "--net", "sh", "-ec", `
				mount --bind -o ro "$1" "$1"; mount --bind "$2" "$1/mnt"; mount --bind "$3" "$1/tmp"
				mount --bind /dev "$1/dev"; mount -t proc proc "$1/proc"; ip link set lo up
				exec chroot "$1" env -i PATH=/mnt:/usr/sbin:/usr/bin PYTHONPATH=/mnt python3 -B -W ignore -m unittest discover -t /mnt -s "/mnt/$4/tests"`,
					"sh", filepath.Join(image, "root"), scripts, t.TempDir(), pkg)
			}
		})
	}
}

// expectCorrections waits until the status has the corrections of the services, and all are active.
func (f *fixture) expectCorrections(t *testing.T) {
	t.Helper()
	want := map[string]string{
		"api": "early-refusals", "scheduler": "backup-zones", "backup": "restore",
		"volume-" + modelNFS: "nfs-format", "volume-" + modelCeph: "failed-backups",
	}
	harness.Eventually(t, timeout, "the status names the corrections", harness.Seldom(func(context.Context) error {
		all := f.status(t).Corrections
		if slices.ContainsFunc(all, func(c v1alpha1.CorrectionsStatus) bool { return len(c.Missing) > 0 }) {
			t.Fatalf("a correction is missing: %+v", all)
		}
		for service, name := range want {
			if !slices.ContainsFunc(all, func(c v1alpha1.CorrectionsStatus) bool {
				return slices.Contains(c.Services, service) && slices.Contains(c.Active, name)
			}) {
				return fmt.Errorf("%s lacks %s: %+v", service, name, all)
			}
		}
		return nil
	}))
}
