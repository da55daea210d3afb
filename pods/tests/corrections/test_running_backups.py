# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The API keeps what a backup needs. A mock stands for the message bus."""

import unittest
import uuid
from unittest import mock

import cinder.group
from cinder import context, exception, objects, policy, quota

from corrections import early_refusals, keep_data, shared_sources
from corrections._correction import API, BACKUP
from corrections._patch import Patch, load_class
from tests.real_cinder import (
    CONF,
    CONTEXT,
    OWNER,
    TYPE,
    backup_row,
    change,
    correct,
    fresh,
    row,
    service_row,
)


class WhatABackupNeeds(unittest.TestCase):
    def setUp(self):
        correct(keep_data, API)
        correct(shared_sources, API)
        service_row("backups", "cinder-backup")
        self.enterContext(mock.patch("cinder.rpc.get_client"))
        self.volumes = load_class(CONF.volume_api_class)()
        self.backups = load_class(CONF.backup_api_class)()

    def test_a_volume_that_was_detached_during_its_backup_keeps_its_data(self):
        group = objects.Group(CONTEXT, status="available", group_type_id=TYPE, **OWNER)
        group.create()
        volume, api = row(group_id=group.id), self.volumes
        earlier, running = backup_row(volume, status="available"), backup_row(volume)
        for name, request in {
            "deletion": lambda: api.delete(CONTEXT, volume, force=True),
            "the deletion": lambda: cinder.group.API().delete(CONTEXT, group, True),
            "reimage": lambda: api.reimage(CONTEXT, volume, "image"),
            "revert": lambda: api.revert_to_snapshot(CONTEXT, volume, mock.Mock()),
            "extension": lambda: api.extend(CONTEXT, volume, 2),
            "retype": lambda: api.retype(CONTEXT, volume, "other"),
            "migration": lambda: api.migrate_volume(CONTEXT, volume, "a@b", None, 0, 0),
            "restore": lambda: self.backups.restore(CONTEXT, earlier.id, volume.id),
        }.items():
            with self.assertRaisesRegex(exception.InvalidVolume, f"{name} .* running"):
                request()
        self.assertEqual(fresh(volume).status, "available")
        change(running, status="available")
        api.delete(CONTEXT, change(volume, group_id=None))
        self.assertEqual(fresh(volume).status, "deleting")

    def test_the_backup_of_a_snapshot_does_not_hold_its_volume(self):
        volume = row()
        backup_row(volume, snapshot_id=volume.id)
        self.volumes.extend(CONTEXT, volume, 2)
        self.assertEqual(fresh(volume).status, "extending")

    def test_a_refused_revert_leaves_its_volume_available(self):
        volume = row()
        snapshot = objects.Snapshot(
            CONTEXT, volume_id=volume.id, volume_type_id=TYPE, status="backing-up"
        )
        snapshot.create()
        with self.assertRaises(exception.InvalidSnapshot):
            self.volumes.revert_to_snapshot(CONTEXT, volume, snapshot)
        self.assertEqual(fresh(volume).status, "available")

    def test_the_backup_service_refuses_a_restore_into_such_a_volume_too(self):
        correct(keep_data, BACKUP)
        volume, manager = row(), load_class(CONF.backup_manager)()
        backup_row(volume)
        why = early_refusals.why_refused(manager, CONTEXT, "restore", volume.id)
        self.assertIn("a backup of it is running", why)

    def test_a_backup_does_not_hide_a_request_that_has_just_begun(self):
        volume, reserve = row(), quota.QUOTAS.reserve

        def revert_first(*args, **kwargs):
            change(volume, status="reverting")
            return reserve(*args, **kwargs)

        with mock.patch.object(quota.QUOTAS, "reserve", revert_first):
            self.backups.create(CONTEXT, "", "", volume.id, None)
        self.assertEqual(fresh(volume).status, "reverting")
        self.backups.create(CONTEXT, "", "", (other := row()).id, None)
        self.assertEqual(fresh(other).status, "backing-up")

    def test_only_an_allowed_request_reserves_a_source(self):
        volume, foreign = row(), str(uuid.uuid4())
        reader = context.RequestContext("user", "project", roles=["reader"])
        CONF.set_override("enforce_new_defaults", True, "oslo_policy")
        policy.reset()
        with mock.patch("cinder.db.api.worker_create") as reserve:
            with self.assertRaises(exception.SnapshotNotFound):
                self.backups.create(
                    CONTEXT, "", "", volume.id, None, snapshot_id=foreign
                )
            with self.assertRaises(exception.PolicyNotAuthorized):
                self.backups.create(reader, "", "", volume.id, None)
        reserve.assert_not_called()

    def test_an_administrator_of_another_project_cannot_delete_a_parent(self):
        admin = context.RequestContext("admin", "other", roles=["admin"])
        full = backup_row(volume := row(), status="available")
        child = backup_row(volume, status="available", parent_id=full.id)
        with self.assertRaisesRegex(exception.InvalidBackup, "Incremental backups"):
            self.backups.delete(admin, fresh(full))
        child.destroy()
        self.backups.delete(admin, fresh(full))
        self.assertEqual(fresh(full).status, "deleting")

    def test_the_missing_guard_refuses_forced_and_incremental_backups(self):
        keep_data.refuse_without(Patch("keep-data", API))
        for option in "force", "incremental":
            with self.assertRaisesRegex(exception.InvalidVolume, "does not fit"):
                self.backups.create(CONTEXT, "", "", row().id, None, **{option: True})
