# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""nfs-format: the database tells the format, and each link belongs to its volume."""

import os
from unittest import mock

from cinder import exception
from cinder.image import image_utils

from tests.faults import shows_fault
from tests.real_cinder import (
    CONTEXT,
    GIB,
    MIB,
    DriverCase,
    change,
    fresh,
    new_driver,
    read,
    run,
)


class ImageAsData(DriverCase):
    def test_every_operation_keeps_the_data(self):
        for options in (), ("-u", "-F", "raw", "-b", "another-file"):
            with self.subTest(options):
                volume = self.volume()
                self.write(volume, 1)
                self.store_image(volume, *options)
                start = read(self.driver.local_path(volume), 0, MIB)
                snapshot = self.snapshot(volume)
                self.expect(volume, 1)
                self.assertEqual(read(self.backup_source(volume), 512 * MIB), b"\1" * 4)
                self.expect(self.from_snapshot(snapshot), 1)
                self.driver.delete_snapshot(fresh(snapshot))
                volume = self.extend(volume, 2)
                self.expect(volume, 1)
                self.assertEqual(read(self.driver.local_path(volume), 0, MIB), start)

    @shows_fault("nfs-format", "read -P 1")
    def test_a_snapshot_keeps_the_data(self):
        volume = self.volume()
        self.write(volume, 1)
        self.store_image(volume)
        self.snapshot(volume)
        self.expect(volume, 1)

    def test_an_upload_in_another_format_has_the_data(self):
        volume = self.volume()
        self.write(volume, 1)
        self.store_image(volume)
        self.snapshot(volume)

        def check(_context, _id, _fields, image, **_):
            run("qemu-io", "-r", "-f", "qcow2", "-c", "read -P 1 512M 64k", image.name)

        glance = mock.Mock(**{"update.side_effect": check})
        image = {"id": "image", "disk_format": "qcow2"}
        self.driver.copy_volume_to_image(CONTEXT, fresh(volume), glance, image)
        glance.update.assert_called_once()

    def test_a_snapshot_that_misreads_its_base_is_only_attached(self):
        volume = self.volume()
        self.write(volume, 1)
        self.store_image(volume)
        self.snapshot(volume)
        _, overlay = self.attach(volume)
        run("qemu-img", "rebase", "-u", "-F", "qcow2", "-b", volume.name, overlay)
        self.expect(volume, 0)
        with self.refused("reads its raw file as an image"):
            self.clone(volume)
        run("qemu-img", "rebase", "-u", "-F", "raw", "-b", volume.name, overlay)
        self.expect(self.clone(volume), 1)


class Chain(DriverCase):
    def test_a_lower_link_must_belong_to_the_volume(self):
        volume, other = self.volume(), self.volume()
        self.snapshot(volume)
        _, lower = self.attach(volume)
        self.snapshot(volume)
        newest = self.snapshot(volume)
        run("qemu-img", "rebase", "-u", "-F", "raw", "-b", other.name, lower)
        for operation in (
            lambda: self.attach(volume),
            lambda: self.clone(volume),
            lambda: self.from_snapshot(newest),
            lambda: self.extend(volume, 2),
            lambda: self.driver.delete_snapshot(fresh(newest)),
            lambda: self.driver.revert_to_snapshot(CONTEXT, fresh(volume), newest),
        ):
            self.assertRaises(exception.RemoteFSInvalidBackingFile, operation)

    def test_the_check_for_images_still_refuses_an_overlay(self):
        volume = self.volume()
        self.snapshot(volume)
        with self.assertRaises(exception.Invalid):
            image_utils.qemu_img_info(self.attach(volume)[1])

    def test_an_overlay_is_extended_and_uploaded(self):
        volume = self.volume()
        self.write(volume, 1)
        self.snapshot(volume)
        volume = self.extend(volume, 2)
        uploaded = []

        def upload(_context, _service, _image, path, *_, **__):
            uploaded.append((os.path.getsize(path), read(path, 512 * MIB)))

        # No Glance runs here.
        with mock.patch("cinder.volume.volume_utils.upload_volume", upload):
            self.driver.copy_volume_to_image(CONTEXT, volume, None, {"id": "image"})
        self.assertEqual(uploaded, [(2 * GIB, b"\1" * 4)])


class Records(DriverCase):
    def test_a_raw_file_gets_its_record_whatever_it_contains(self):
        for records in {}, {"format": "qcow2"}:
            with self.subTest(records):
                volume = self.volume()
                self.write(volume, 1)
                self.store_image(volume)
                self.set_records(volume, **records)
                self.expect(volume, 1)
                self.assertEqual(fresh(volume).admin_metadata["format"], "raw")

    def test_an_overlay_gets_its_record(self):
        for records in {}, {"format": "raw"}, {"format": "qcow2"}:
            with self.subTest(records):
                volume = self.volume()
                self.write(volume, 1)
                snapshot = self.snapshot(volume)
                self.set_records(volume, **records)
                self.expect(volume, 1)
                want = {"format": "qcow2", "base_format": "raw"}
                self.assertEqual(fresh(volume).admin_metadata, want)
                self.driver.delete_snapshot(fresh(snapshot))
                self.assertEqual(self.attach(volume)[0], "raw")

    def qcow2_volume(self, **records):
        self.driver = new_driver(backend="qcow2")
        volume = self.volume()
        self.write(volume, 1)
        self.set_records(volume, **records)
        return volume

    def test_a_qcow2_file_gets_its_record_from_the_settings(self):
        for records in {}, {"format": "raw"}:
            with self.subTest(records):
                volume = self.qcow2_volume(**records)
                self.expect(volume, 1)
                self.assertEqual(fresh(volume).admin_metadata["format"], "qcow2")

    def test_a_recorded_qcow2_file_works_on_a_raw_backend(self):
        volume = self.qcow2_volume(format="qcow2")
        self.driver = new_driver()
        self.snapshot(volume)
        self.expect(volume, 1)

    def test_an_unknown_format_is_not_guessed(self):
        volume = self.qcow2_volume()
        self.driver = new_driver()
        self.expect(volume, 1)
        with self.refused("raw or qcow2"):
            self.snapshot(volume)
        self.assertEqual(fresh(volume).admin_metadata, {})
        self.assertEqual(self.files(volume), [volume.name])
        self.expect(self.clone(volume), 1)
        self.assertEqual(fresh(volume).admin_metadata, {})
        self.expect(volume, 1)
        change(volume, attach_status="attached")
        with self.refused("raw or qcow2"):
            self.backup_source(volume, was="in-use")

    def test_a_short_file_gets_the_size_of_its_volume(self):
        volume = self.volume()
        self.write(volume, 1, offset=0)
        os.truncate(self.driver.local_path(volume), MIB)
        self.expect(volume, 1, offset=0)
