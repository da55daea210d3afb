# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""What a server needs of its volumes. Nova, the key manager, Glance and Ceph's images are mocks."""

import os
import types
import unittest
from unittest import mock

from cinder import context, exception, objects
from cinder.backup.drivers import ceph
from cinder.image import image_utils
from cinder.volume import volume_utils
from cinder.volume.drivers import remotefs
from eventlet import tpool

from corrections import luks_length
from corrections._correction import BACKUP, VOLUME
from corrections._patch import Patch
from corrections._refusals import LUKS_MAGIC, Operation, Request, reason
from tests.faults import shows_fault
from tests.real_cinder import (
    CONTEXT,
    GIB,
    MIB,
    TOP,
    DriverCase,
    change,
    correct,
    fresh,
    read,
    row,
    run,
)


class Encryption(DriverCase):
    KEY = "--object=secret,id=key,data=ab"

    def setUp(self):
        super().setUp()
        # qemu-img would derive each key for seconds.
        convert = image_utils._get_qemu_convert_cmd
        image_utils._get_qemu_convert_cmd = lambda *args, **kwargs: [
            word + ",iter-time=1" if word.startswith("cipher-alg=") else word
            for word in convert(*args, **kwargs)
        ]
        keys = self.enterContext(mock.patch("castellan.key_manager.API"))
        keys().get().get_encoded.return_value = b"\xab"
        provider = self.enterContext(
            mock.patch.object(volume_utils, "check_encryption_provider")
        )
        provider.return_value = {
            "cipher": "aes-xts-plain64",
            "key_size": 256,
            "encryption_key_id": "key",
        }

    def test_a_volume_from_an_image_and_its_clone_are_luks_files(self):
        def fetch(context, service, image_id, path, *_, **__):
            with open(path, "wb") as file:
                file.write(b"\7" * MIB)
                file.truncate(GIB if image_id == "full" else MIB)

        volume = self.volume(encryption_key_id="key")
        with mock.patch.object(image_utils, "fetch_to_raw", fetch):
            self.driver.copy_image_to_encrypted_volume(CONTEXT, volume, None, "image")
            with self.refused("no room"):
                self.driver.copy_image_to_encrypted_volume(
                    CONTEXT, volume, None, "full"
                )
        with self.refused("has no snapshots"):
            self.snapshot(volume)

        clone = row(encryption_key_id="copy")
        clone = change(clone, **self.driver.create_cloned_volume(clone, fresh(volume)))
        # A migration for a user without the role admin leaves no record.
        self.set_records(clone)
        file_format, path = self.attach(self.extend(clone, 2))
        self.assertEqual((file_format, os.path.getsize(path)), ("raw", 2 * GIB))
        self.assertEqual(os.stat(path).st_mode & 0o777, 0o660)
        disk = f"driver=luks,key-secret=key,file.filename={path}"
        run("qemu-io", self.KEY, "--image-opts", "-c", "read -P 7 0 1M", disk)

    @shows_fault("nfs-encryption", "QFI.* != b'LUKS'")
    def test_a_new_volume_is_a_luks_file(self):
        volume = self.volume(encryption_key_id="key")
        self.assertEqual(read(self.driver.local_path(volume), 0), b"LUKS")

    def from_ceph(self):
        """Return a volume with the bytes that a migration or a restore brings from Ceph."""
        volume = self.volume(encryption_key_id="key")
        options = "key-secret=key,iter-time=1"
        path = self.driver.local_path(volume)
        run("qemu-img", "create", self.KEY, "-f", "luks", "-o", options, path, "1G")
        self.assertGreater(os.path.getsize(path), GIB)
        self.last_block(path, "write")
        return volume

    def last_block(self, path, verb):
        disk = f"driver=luks,key-secret=key,file.filename={path}"
        command = f"{verb} -P 7 {GIB - 4096} 4096"
        run("qemu-io", self.KEY, "--image-opts", "-c", command, disk)

    def test_a_volume_from_ceph_is_attached_copied_and_extended(self):
        volume = self.from_ceph()
        self.last_block(self.attach(volume)[1], "read")
        self.last_block(self.backup_source(volume), "read")
        clone = row(encryption_key_id="copy")
        clone = change(clone, **self.driver.create_cloned_volume(clone, fresh(volume)))
        self.last_block(self.attach(clone)[1], "read")
        self.last_block(self.attach(self.extend(volume, 2))[1], "read")

    def test_a_volume_from_ceph_moves_on_with_its_end(self):
        volume, target = self.from_ceph(), self.volume(encryption_key_id="key")
        correct(luks_length, VOLUME)
        self.driver.before_volume_copy(CONTEXT, fresh(volume), target)
        paths = self.attach(volume)[1], self.attach(target)[1]
        volume_utils.copy_volume(*paths, 1024, "1M", sparse=True)
        self.last_block(self.attach(target)[1], "read")

    def test_a_volume_is_cloned_during_its_backup(self):
        volume = change(self.from_ceph(), status="backing-up")
        clone = row(encryption_key_id="copy")
        clone = change(clone, **self.driver.create_cloned_volume(clone, volume))
        self.last_block(self.attach(clone)[1], "read")

    def test_only_a_header_may_exceed_the_size(self):
        for key, excess in ("key", 3 * MIB), (None, MIB):
            volume = self.volume(encryption_key_id=key)
            os.truncate(self.driver.local_path(volume), GIB + excess)
            with self.refused("virtual_size does not match"):
                self.attach(volume)


class LiveMerge(DriverCase):
    def back_up(self, merges):
        """Nova works while Cinder sleeps, and then reports success."""
        self.source = change(self.volume(), attach_status="attached")
        self.write(self.source, 1)
        attachment = objects.VolumeAttachment(
            CONTEXT, volume_id=self.source.id, attach_status="attached"
        )
        attachment.create()
        change(attachment, connection_info={"name": self.source.name})
        self.driver._nova = mock.Mock()

        def nova(_):
            [snapshot] = objects.SnapshotList.get_all_for_volume(
                CONTEXT, self.source.id
            )
            if merges and snapshot.status == "deleting":
                overlay = self.driver._get_new_snap_path(snapshot)
                run("qemu-img", "rebase", "-b", "", overlay)
            change(snapshot, progress="90%")

        with mock.patch.object(remotefs, "time", mock.Mock(sleep=nova)):
            self.backup_source(self.source, was="in-use")

    @shows_fault("nfs-live-merge", "read -P 1")
    def test_a_backup_waits_for_the_merge(self):
        self.back_up(merges=True)
        self.expect(self.source, 1)
        self.assertNotIn(self.source.name, self.files(self.source))

    def test_a_failed_merge_keeps_the_file(self):
        with self.refused("has not merged"):
            self.back_up(merges=False)
        self.expect(self.source, 1)


class Member(DriverCase):
    def test_a_copy_can_be_saved_without_the_role_admin(self):
        member = context.RequestContext("user", "project", is_admin=False)
        source = objects.Volume.get_by_id(member, self.volume().id)
        copy = objects.Volume.get_by_id(member, row().id)
        copy.update(self.driver.create_cloned_volume(copy, source))
        copy.save()
        self.assertEqual(self.attach(copy)[0], "raw")


class Unsupported(DriverCase):
    def why(self, operation, volume):
        return reason(self.driver, Request(operation, volume)) or ""

    def test_an_attached_volume_is_cloned_only_for_a_backup(self):
        volume = self.volume(status="in-use", attach_status="attached")
        self.assertIn("detach it", self.why(Operation.EXTEND, volume))
        self.assertIn("detach it", self.why(Operation.CLONE, volume))
        self.assertFalse(self.why(Operation.CLONE, change(volume, status="backing-up")))

    @shows_fault("nfs-unsupported", "ExtendVolumeError")
    def test_the_extension_of_an_attached_volume_is_refused_before_it_fails(self):
        volume = self.volume(status="in-use")
        objects.VolumeAttachment(
            CONTEXT, volume_id=volume.id, attach_status="attached"
        ).create()
        with self.refused("detach it"):
            self.extend(change(volume, attach_status="attached"), 2)

    def test_a_backend_without_snapshots(self):
        volume = self.volume()
        with mock.patch.object(self.driver.configuration, "safe_get", lambda _: False):
            self.assertIn("no snapshots", self.why(Operation.SNAPSHOT, volume))

    def test_a_file_that_libvirt_has_taken_is_named_with_its_group(self):
        volume = self.volume()
        os.chown(self.driver.local_path(volume), 107, 108)
        # os.access asks for the real user.
        os.setreuid(42424, -1)
        self.addCleanup(os.setreuid, 0, -1)
        self.assertIn("the group 108", self.why(Operation.BACKUP, volume))
        with self.refused("spec.supplementalGroups"):
            self.attach(volume)


class LuksLength(unittest.TestCase):
    DATA = LUKS_MAGIC.ljust(MIB) + b"the end"

    def image(self, name, data):
        with open(f"{TOP}/{name}", "wb") as file:
            file.write(data)
        file = self.enterContext(open(file.name, "r+b"))
        # Like the proxy that Cinder puts around an image, this object is callable.
        file.rbd_image = mock.Mock(
            read=lambda offset, count: read(file.name, offset, count),
            size=lambda: os.path.getsize(file.name),
        )
        return file

    def expect_whole(self, copy):
        source, target = self.image("source", self.DATA), self.image("target", b"")
        copy(tpool.Proxy(source), tpool.Proxy(target))
        self.assertEqual(read(target.name, MIB, 100), b"the end")
        target.rbd_image.resize.assert_called_with(len(self.DATA))

    @shows_fault("luks-length", "b'' != b'the end'")
    def test_migration(self):
        correct(luks_length, VOLUME)
        self.expect_whole(lambda a, b: volume_utils.copy_volume(a, b, 1, "1M"))

    def test_backup_and_restore(self):
        correct(luks_length, BACKUP)
        driver = ceph.CephBackupDriver(CONTEXT)
        self.expect_whole(lambda a, b: driver._transfer_data(a, "a", b, "b", MIB))

    def test_the_missing_guard_refuses_a_restore(self):
        luks_length.refuse_without(Patch("luks-length", BACKUP))
        backup = types.SimpleNamespace(id="backup", encryption_key_id="key")
        with self.assertRaisesRegex(exception.InvalidVolume, "luks-length"):
            ceph.CephBackupDriver(CONTEXT).restore(backup, "volume", None, True)
