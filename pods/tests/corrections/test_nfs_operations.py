# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The corrections of copies, reverts, migrations and failures on NFS."""

import os
import threading
from unittest import mock

from cinder import exception, objects
from cinder.volume import driver
from cinder.volume.drivers import nfs
from cinder.volume.drivers.dell_emc.powerstore import nfs as powerstore
from cinder.volume.drivers.netapp.dataontap import nfs_base as netapp
from keystoneauth1 import exceptions as keystone

from corrections import _nfs, _states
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
    row,
    run,
)


class Qcow2(DriverCase):
    def with_overlay(self):
        volume = self.volume()
        self.write(volume, 1)
        self.snapshot(volume)
        self.write(volume, 2, offset=0)
        return volume

    def test_a_backup_has_all_data_also_with_a_subclass(self):
        class Site(nfs.NfsDriver):
            def create_snapshot(self, s):
                return super().create_snapshot(s)

            def create_cloned_volume(self, copy, source):
                return super().create_cloned_volume(copy, source)

        for self.driver in new_driver(), new_driver(Site), new_driver(backend="qcow2"):
            source = self.backup_source(self.with_overlay())
            self.assertEqual(os.path.getsize(source), GIB)
            self.assertEqual(
                read(source, 0) + read(source, 512 * MIB), b"\2\2\2\2\1\1\1\1"
            )

    @shows_fault("nfs-qcow2", "x00.* != .*x01")
    def test_the_backup_of_a_qcow2_volume_is_raw(self):
        self.driver = new_driver(backend="qcow2")
        volume = self.volume()
        self.write(volume, 1)
        self.assertEqual(read(self.backup_source(volume), 512 * MIB), b"\1" * 4)

    def test_nothing_overwrites_an_overlay(self):
        volume = self.with_overlay()
        with self.refused("has had a snapshot"):
            self.driver.copy_image_to_volume(CONTEXT, fresh(volume), None, "image")
        with self.refused("qcow2 file"):
            self.driver.before_volume_copy(CONTEXT, fresh(volume), None)
        # An administrator has reset the status of an attached volume.
        change(volume, status="restoring-backup", attach_status="attached")
        with self.refused("has had a snapshot"):
            self.attach(volume)

    def test_a_clone_that_bypasses_cinders_code_fails_with_an_overlay(self):
        class Vendor(nfs.NfsDriver):
            def create_cloned_volume(self, copy, source):
                self.extend_volume({"name": copy.name}, copy.size)
                return {"provider_location": source.provider_location}

            def extend_volume(self, volume, size):
                """Vendors call their own methods with dictionaries."""

        self.driver = new_driver(Vendor)
        self.clone(self.volume())
        with self.refused("may miss the data"):
            self.clone(self.with_overlay())

    def test_an_encrypted_file_moves_only_whole_and_only_to_nfs(self):
        volume = self.volume()
        run("qemu-img", "create", "-f", "qcow2", self.driver.local_path(volume), "1G")
        volume = change(volume, encryption_key_id="key")
        target = change(self.volume(), encryption_key_id="key")
        self.driver.before_volume_copy(CONTEXT, volume, target)
        for target in row(encryption_key_id="key"), self.volume():
            with self.refused("only to NFS"):
                self.driver.before_volume_copy(CONTEXT, volume, target)
        os.truncate(self.driver.local_path(volume), GIB + MIB)
        with self.refused("longer than the volume"):
            self.driver.before_volume_copy(CONTEXT, volume, self.volume())

    def use_powerstore(self):
        """cp stands in for Dell's tool, which needs an array."""
        self.driver = new_driver(powerstore.PowerStoreNFSDriver)
        self.driver._do_fast_clone_file = lambda source, copy: run("cp", source, copy)

    def test_powerstore_copies_a_plain_file_and_a_snapshot(self):
        self.use_powerstore()
        volume = self.volume()
        self.write(volume, 1)
        self.store_image(volume)
        self.expect(self.clone(volume, size=2), 1)
        self.expect(self.extend(volume, 2), 1)
        self.expect(self.from_snapshot(self.snapshot(volume), size=3), 1)

    def test_powerstore_does_not_copy_old_data(self):
        self.use_powerstore()
        volume = self.with_overlay()
        with self.refused("may miss the data"):
            self.clone(volume)
        with self.refused("may miss the data"):
            self.extend(volume, 2)
        change(volume, attach_status="attached")
        with self.refused("may miss the data"):
            self.backup_source(volume, was="in-use")


class ArraySnapshots(DriverCase):
    """A mock stands in for the calls of NetApp's driver to its array."""

    def expect_no_use_of_the_file(self):
        volume = self.volume()
        array = mock.Mock(**{"_is_flexgroup.return_value": False})

        class Array(nfs.NfsDriver):
            def create_snapshot(self, snapshot):
                netapp.NetAppNfsDriver.create_snapshot(array, snapshot)

            def delete_snapshot(self, snapshot):
                netapp.NetAppNfsDriver.delete_snapshot(array, snapshot)

            def revert_to_snapshot(self, *arguments):
                netapp.NetAppNfsDriver.revert_to_snapshot(array, *arguments)

        self.driver = new_driver(Array)
        self.driver.configuration.safe_get = lambda _: False
        with (
            mock.patch.object(_nfs, "first_bytes", side_effect=PermissionError),
            mock.patch("os.access", return_value=False),
        ):
            snapshot = self.snapshot(volume)
            self.driver.revert_to_snapshot(CONTEXT, volume, snapshot)
            self.driver.delete_snapshot(snapshot)
        array._clone_backing_file_for_volume.assert_called_once()
        array._revert_to_snapshot.assert_called_once()
        array._delete_file.assert_called_once()

    def test_they_need_no_access_to_the_file(self):
        self.expect_no_use_of_the_file()

    def test_they_are_not_at_risk_without_nfs_format(self):
        with (
            mock.patch.dict(_states.STATES),
            mock.patch.object(nfs.NfsDriver, "_create_snapshot", None),
            self.assertLogs("cinder.corrections", "ERROR"),
        ):
            self.expect_no_use_of_the_file()


class Copies(DriverCase):
    @shows_fault("nfs-copies", "'qcow2' != 'raw'|KeyError: 'format'")
    def test_a_copy_has_its_size_format_and_mode(self):
        for backend in "raw", "qcow2":
            self.driver = new_driver(backend=backend)
            volume = self.volume()
            self.write(volume, 1)
            snapshot = self.snapshot(volume)
            for copy in self.clone(volume, 2), self.from_snapshot(snapshot, 2):
                self.assertEqual(copy.admin_metadata["format"], backend)
                mode = os.stat(self.driver.local_path(copy)).st_mode
                self.assertEqual(mode & 0o777, 0o660)
                self.expect(copy, 1)


class Revert(DriverCase):
    @shows_fault("nfs-revert", "NotImplementedError")
    def test_it_gives_the_earlier_data(self):
        volume = self.volume()
        self.write(volume, 1)
        snapshot = self.snapshot(volume)
        self.write(volume, 2)
        self.driver.revert_to_snapshot(CONTEXT, fresh(volume), snapshot)
        self.expect(volume, 1)

    def test_it_holds_the_lock_of_the_volume(self):
        volume = self.volume()
        self.write(volume, 1)
        older, newest = self.snapshot(volume), self.snapshot(volume)
        self.write(volume, 2)
        deletion = threading.Thread(target=self.driver.delete_snapshot, args=[older])
        create = self.driver._do_create_snapshot

        def create_while_deleting(*arguments):
            create(*arguments)
            deletion.start()
            deletion.join(timeout=3)
            self.assertTrue(deletion.is_alive(), "the deletion has not waited")

        self.assertFalse(self.driver.snapshot_revert_use_temp_snapshot())
        with mock.patch.object(
            self.driver, "_do_create_snapshot", create_while_deleting
        ):
            self.driver.revert_to_snapshot(CONTEXT, fresh(volume), newest)
        deletion.join()
        self.expect(volume, 1)


class Migration(DriverCase):
    @shows_fault("nfs-migration", "None != ")
    def test_the_copy_does_not_replace_the_original(self):
        volume, copy = self.volume(), self.volume()
        self.write(volume, 1)
        # The same directory by another name.
        volume.provider_location += "/"
        update = self.driver.update_migrated_volume(CONTEXT, volume, copy, "available")
        self.assertEqual(update["_name_id"], copy.id)
        self.expect(fresh(volume), 1)


class Failures(DriverCase):
    def test_another_driver_keeps_its_class_and_ends_a_failed_backup(self):
        class Array(driver.BaseVD):
            def create_cloned_volume(self, copy, source):
                raise OSError("the array is full")

        Array.__abstractmethods__ = frozenset()
        self.driver = Array(configuration=self.driver.configuration)
        self.assertIs(type(self.driver), Array)
        volume = row(attach_status="attached")
        self.assertRaises(OSError, self.backup_source, volume, was="in-use")
        self.assertEqual(fresh(volume).status, "in-use")
        self.assertEqual(fresh(self.backup).fail_reason, "the array is full")

    def back_up_while_nova_fails(self, error):
        """The client of Nova is a mock."""
        volume = change(self.volume(), attach_status="attached")
        self.driver._nova = mock.Mock(**{"create_volume_snapshot.side_effect": error})
        with self.assertRaises(type(error)):
            self.backup_source(volume, was="in-use")
        self.assertEqual(fresh(volume).status, "in-use")
        self.assertEqual(fresh(self.backup).status, "error")
        self.assertEqual(fresh(self.backup).fail_reason, str(error))
        snapshots = objects.SnapshotList.get_all_for_volume(CONTEXT, volume.id)
        return [s.status for s in snapshots], len(self.files(volume))

    @shows_fault("nfs-failed-snapshots", "'creating'., 2")
    def test_nothing_is_left_if_nova_cannot_be_reached(self):
        left = self.back_up_while_nova_fails(keystone.ConnectFailure("refused"))
        self.assertEqual(left, ([], 1))

    def test_the_overlay_stays_if_nova_may_use_it(self):
        for error in keystone.ConnectTimeout("slow"), exception.APITimeout(service="a"):
            self.assertEqual(self.back_up_while_nova_fails(error), (["error"], 2))
