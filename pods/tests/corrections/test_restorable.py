# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""A restore that cannot succeed is refused before it writes. The backups in chunks are short, to save time."""

import glob
import io
import os
import unittest
import uuid
from unittest import mock

import cinder.backup
import cinder.volume
import oslo_messaging
import rbd
from cinder import exception, objects, rpc
from cinder.volume import volume_types

from corrections import early_refusals, restore
from corrections._correction import API, BACKUP
from corrections._database import database
from corrections._patch import load_class
from tests.real_ceph import CephBackupCase
from tests.real_cinder import (
    CONF,
    CONTEXT,
    TOP,
    backup_row,
    change,
    correct,
    fresh,
    row,
)


def encrypted_type():
    type_id = volume_types.create(CONTEXT, str(uuid.uuid4()))["id"]
    encryption = {"provider": "luks", "control_location": "front-end"}
    database().volume_type_encryption_create(CONTEXT, type_id, encryption)
    return type_id


def encrypted(type_id):
    return {"volume_type_id": type_id, "encryption_key_id": str(uuid.uuid4())}


class Checks:
    """The tests for all kinds of targets."""

    def manager(self):
        manager = load_class(CONF.backup_manager)()
        manager.volume_rpcapi = manager._attach_device = mock.Mock()
        return manager

    def expect_refusal(self, backup, volume, why):
        """The service must not even open the volume."""
        manager, backup = self.manager(), change(backup, status="restoring")
        volume = change(volume, status="restoring-backup")
        with self.assertRaisesRegex(exception.InvalidVolume, why):
            manager.restore_backup(CONTEXT, backup, volume.id, False)
        manager._attach_device.assert_not_called()
        self.assertRegex(fresh(backup).fail_reason, why)
        self.assertEqual(fresh(backup).status, "available")

    def why_refused(self, backup, volume):
        return early_refusals.why_refused(
            self.manager(), CONTEXT, "restore", volume.id, backup_id=backup.id
        )

    def test_a_plain_backup_is_refused_for_an_encrypted_volume(self):
        target = row(**encrypted(encrypted_type()))
        self.expect_refusal(self.stored(), target, "is not encrypted")

    def test_an_encrypted_backup_needs_its_own_type(self):
        own = encrypted_type()
        backup = self.stored(**encrypted(own))
        for target in row(), row(**encrypted(encrypted_type())):
            self.expect_refusal(backup, target, f"use a volume of its type {own}")
        self.assertIsNone(self.why_refused(backup, row(**encrypted(own))))

    def test_a_backup_whose_key_cannot_be_read_is_refused(self):
        """No key manager runs here."""
        own = encrypted_type()
        backup, target = self.stored(**encrypted(own)), row(**encrypted(own))
        self.expect_refusal(backup, target, "the key of the backup")

    def test_a_backup_that_has_lost_data_is_refused(self):
        backup = self.stored()
        self.damage(backup)
        self.expect_refusal(backup, row(), "lacks data")


class OnCeph(Checks, CephBackupCase):
    def stored(self, **fields):
        volume = change(self.volume(), **fields)
        return self.back_up(volume, encryption_key_id=volume.encryption_key_id)

    def damage(self, backup):
        name = f"volume-{backup.volume_id}.backup.{backup.id}"
        with self.cluster.open_ioctx("backups") as pool, rbd.Image(pool, name) as image:
            image.remove_snap(next(iter(image.list_snaps()))["name"])

    def test_the_image_of_another_backup_does_not_stand_for_a_lost_one(self):
        lost = backup_row(row(), container="backups", service=CONF.backup_driver)
        with self.cluster.open_ioctx("backups") as pool:
            rbd.RBD().create(pool, f"volume-{lost.volume_id}.backup.base", 1)
        self.expect_refusal(lost, row(), "lacks data")

    def test_a_restore_fails_if_its_backup_is_deleted_meanwhile(self):
        backup = self.stored()
        with (
            self.during_the_transfer(lambda: change(backup, status="deleting")),
            self.assertRaisesRegex(exception.InvalidVolume, "was deleted"),
        ):
            self.restore(backup)


class InChunks(Checks, unittest.TestCase):
    def setUp(self):
        correct(restore, BACKUP)

    def back_up(self, volume, file=None, **fields):
        key = {"encryption_key_id": volume.encryption_key_id}
        backup = fresh(backup_row(volume, service=CONF.backup_driver, **key, **fields))
        load_class(CONF.backup_driver)(CONTEXT).backup(backup, file or io.BytesIO(b"1"))
        return change(backup, status="available")

    def stored(self, **fields):
        return self.back_up(row(**fields))

    def damage(self, backup):
        [chunk] = glob.glob(f"{TOP}/backups/{backup.container}/*-00001")
        os.remove(chunk)

    def chain(self):
        volume = row()
        full = self.back_up(volume)
        return volume, full, self.back_up(volume, parent_id=full.id)

    def test_a_backup_whose_parent_has_lost_data_is_refused_and_ends_its_chain(self):
        volume, full, child = self.chain()
        self.damage(full)
        self.expect_refusal(child, row(), "lacks data")
        self.assertIsNone(self.back_up(volume, parent_id=child.id).parent_id)

    def test_a_chain_ends_with_an_extension(self):
        volume, _, child = self.chain()
        larger = change(volume, size=2)
        self.assertIsNone(self.back_up(larger, parent_id=child.id).parent_id)

    def test_a_backup_without_its_parent_is_refused_and_ends_its_chain(self):
        volume, full, child = self.chain()
        self.assertEqual(child.parent_id, full.id)
        full.destroy()
        self.expect_refusal(child, row(), "on which it builds is deleted")
        self.assertIsNone(self.back_up(volume, parent_id=child.id).parent_id)

    def test_a_chain_ends_with_another_encryption_or_target(self):
        volume = row(**encrypted(encrypted_type()))
        full = self.back_up(volume)
        self.assertEqual(self.back_up(volume, parent_id=full.id).parent_id, full.id)
        retyped = change(volume, **encrypted(encrypted_type()))
        last = self.back_up(retyped, parent_id=full.id)
        self.assertIsNone(last.parent_id)
        change(last, service="cinder.backup.drivers.s3.S3BackupDriver")
        self.assertIsNone(self.back_up(retyped, parent_id=last.id).parent_id)
        self.assertIn("a target of another type", self.why_refused(last, retyped))

    def test_a_backup_fails_if_its_parent_is_deleted_meanwhile(self):
        volume, _, parent = self.chain()

        class File(io.BytesIO):
            def read(self, size):
                change(parent, status="deleting")
                return super().read(size)

        with self.assertRaisesRegex(exception.InvalidVolume, "was deleted meanwhile"):
            self.back_up(volume, File(b"2"), parent_id=parent.id)

    def test_the_api_refuses_and_changes_nothing(self):
        """The message bus is oslo.messaging's own one for tests, within this process."""
        for service in API, BACKUP:
            correct(early_refusals, service)
        # The pool of eventlet serves only green threads.
        self.enterContext(mock.patch("eventlet.tpool.Proxy", lambda target: target))
        server = oslo_messaging.get_rpc_server(
            rpc.TRANSPORT,
            oslo_messaging.Target(topic="cinder-backup", server="host"),
            [self.manager()],
            executor="threading",
            serializer=rpc.RequestContextSerializer(None),
        )
        server.start()
        self.addCleanup(server.wait)
        self.addCleanup(server.stop)
        secret_type = objects.VolumeType.get_by_id(CONTEXT, encrypted_type())
        plain, secret = self.stored(), self.stored(**encrypted(secret_type.id))
        target = row(host=None)
        with self.assertRaisesRegex(exception.InvalidVolume, "backup is encrypted"):
            cinder.backup.API().restore(CONTEXT, secret.id, target.id)
        with self.assertRaisesRegex(exception.InvalidVolume, "new volume .* is encr"):
            cinder.backup.API().restore(CONTEXT, secret.id)
        with self.assertRaisesRegex(exception.InvalidVolume, "new volume .* not encr"):
            cinder.volume.API().create(
                CONTEXT, 1, "", "", volume_type=secret_type, backup=plain
            )
        volumes = objects.VolumeList.get_all(CONTEXT)
        self.assertEqual([volume.status for volume in volumes], ["available"] * 3)
