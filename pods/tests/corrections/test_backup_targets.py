# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Several backup targets. The API, the scheduler and the managers are Cinder's, and mocks take their messages."""

import json
import os
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import cinder.backup
from cinder import exception, objects
from cinder.backup import api as plain_api

from corrections import backup_storage, backup_zones, early_refusals, restore
from corrections._correction import API, BACKUP, SCHEDULER, VOLUME
from corrections._database import sql
from corrections._patch import load, load_class
from tests.faults import shows_fault
from tests.real_ceph import KEY, CephBackupCase
from tests.real_cinder import (
    CONF,
    CONTEXT,
    TOP,
    backup_row,
    change,
    correct,
    fresh,
    row,
    service_row,
)

# The target without a zone reports the zone of the Cinder, which has a target of its own too.
OTHERS, A, B = "c-backup", "c-backup_zone_a", "c-backup_zone_zone-b-1234"
ZONES = {OTHERS: "a", A: "a", B: "Zone B"}


def stop(host):
    sql(
        "UPDATE services SET updated_at = '2020-01-01 00:00:00.000000' WHERE host = :host",
        host=host,
    )


def remove(host):
    sql("UPDATE services SET deleted = 1 WHERE host = :host", host=host)


def stored(host, volume=None, **fields):
    usual = {"status": "available", "service": CONF.backup_driver, "host": host}
    backup = backup_row(volume or row(), **(usual | fields))
    return change(backup, data_timestamp=backup.created_at)


class Routing(unittest.TestCase):
    def setUp(self):
        for host, zone in ZONES.items():
            service_row(host, BACKUP, availability_zone=zone)
        for service in API, SCHEDULER, VOLUME:
            correct(backup_zones, service)
        self.api = cinder.backup.API()
        self.sent = self.api.backup_rpcapi = mock.Mock()
        self.scheduler = load_class(CONF.scheduler_manager)()
        self.scheduler.backup_api = self.sent
        self.api.scheduler_rpcapi = self.scheduler

    def create(self, volume, **more):
        change(volume, status="available")
        return fresh(self.api.create(CONTEXT, "", "", volume.id, None, **more))

    def hosts_of_requests(self, backup):
        """Each request begins with the row as it was."""
        hosts = set()
        for request in (
            lambda: self.api.restore(CONTEXT, backup.id, row().id),
            lambda: self.api.reset_status(CONTEXT, backup.id, "available"),
            lambda: self.api.export_record(CONTEXT, backup.id),
            lambda: self.api.delete(CONTEXT, fresh(backup)),
        ):
            request()
            hosts.add(fresh(backup).host)
            change(backup, host=backup.host, status="available")
        # The volume service asks in this way.
        ask = plain_api.API().get_available_backup_service_host
        return hosts | {ask(backup.host, backup.availability_zone)}

    def imports(self, **record):
        backup = stored(**record)
        url = backup.encode_record()
        backup.destroy()
        self.api.import_record(CONTEXT, CONF.backup_driver, url)
        _, host, *_, others = self.sent.import_record.call_args.args
        return [host, *others]

    def test_a_new_backup_goes_to_the_named_zone_or_to_that_of_its_volume(self):
        for of_volume, named, want in (
            ("a", None, A),
            ("Zone B", None, B),
            ("c", None, OTHERS),
            ("a", "Zone B", B),
            ("a", "c", OTHERS),
        ):
            volume = row(availability_zone=of_volume)
            self.assertEqual(self.create(volume, availability_zone=named).host, want)

    def test_requests_follow_the_host_of_a_backup_and_not_its_zone(self):
        for host, want in (
            (A, A),
            (B + "_replica2", B),
            (OTHERS, OTHERS),
            ("controller", OTHERS),
        ):
            backup = stored(host, availability_zone="Zone B")
            self.assertEqual(self.hosts_of_requests(backup), {want})
            self.assertEqual(self.imports(host=host, availability_zone="a"), [want])

    def test_an_old_backup_waits_for_a_target_or_for_another_host(self):
        remove(OTHERS)
        for former in "controller", "former-backup":
            service_row(former, BACKUP, availability_zone="a")
            stop(former)
        backup = stored("controller", availability_zone="Zone B")
        with self.assertRaisesRegex(exception.InvalidBackup, "is not attached yet"):
            self.api.restore(CONTEXT, backup.id, row().id)
        load("cinder.cmd.manage").BackupCommands().update_backup_host("controller", B)
        self.assertEqual(self.hosts_of_requests(fresh(backup)), {B})
        foreign = {"host": "other-backup_zone_x", "availability_zone": "a"}
        self.assertEqual(self.imports(**foreign), [A])
        volume = row(availability_zone="c")
        with self.assertRaisesRegex(exception.InvalidBackup, "c has no backup target"):
            self.create(volume)
        self.assertEqual(fresh(volume).status, "available")

    def test_a_zone_of_a_former_cinder_is_no_target(self):
        for host in ZONES:
            stop(host)
        service_row("new-backup", BACKUP, availability_zone="nova")
        self.scheduler.driver.host_manager.backup_service_states["new-backup"] = {
            "backend_state": True
        }
        self.assertEqual(self.create(row(availability_zone="a")).host, "new-backup")

    def test_a_target_that_is_down_gives_an_error_and_changes_nothing(self):
        volume = row(availability_zone="a")
        backup = stored(A, volume)
        stop(A)
        for request in (
            lambda: self.create(volume),
            lambda: self.api.restore(CONTEXT, backup.id, volume.id),
            lambda: self.api.restore(CONTEXT, backup.id),
            lambda: self.api.volume_api.create(CONTEXT, 1, "", "", backup=backup),
            lambda: self.api.delete(CONTEXT, fresh(backup), force=True),
            lambda: self.imports(host=A),
        ):
            with self.assertRaisesRegex(exception.Invalid, "zone a is down") as raised:
                request()
            self.assertEqual(raised.exception.code, 503)
        self.assertEqual(self.sent.mock_calls, [])
        self.assertEqual((fresh(backup).status, fresh(backup).host), ("available", A))
        self.assertEqual(fresh(volume).status, "available")
        self.assertEqual(self.create(row(availability_zone="Zone B")).host, B)

    def test_a_target_that_stops_after_the_request_fails_the_backup(self):
        self.api.scheduler_rpcapi = mock.Mock()
        volume = row(availability_zone="a")
        backup = self.create(volume)
        stop(A)
        self.scheduler.create_backup(CONTEXT, backup)
        self.assertEqual(fresh(backup).status, "error")
        self.assertEqual(fresh(volume).status, "available")

    def test_a_removed_target_leaves_no_row_that_nobody_can_delete(self):
        good, failed = stored(A), stored(A, status="error")
        remove(A)
        remove(B)
        with self.assertRaisesRegex(exception.InvalidBackup, "has been removed"):
            self.api.delete(CONTEXT, fresh(good))
        for backup, force in (failed, False), (good, True):
            self.api.delete(CONTEXT, fresh(backup), force=force)
            now = fresh(backup)
            self.assertEqual(
                (now.status, now.host, now.service), ("deleting", OTHERS, None)
            )

    def test_a_parent_comes_from_the_same_target_if_that_has_one(self):
        volume = row(availability_zone="a")
        own = stored(A + "_replica2", volume)
        change(own, data_timestamp=own.created_at.replace(year=2020))
        latest = stored(OTHERS, volume, availability_zone="a")
        self.assertEqual(self.create(volume, incremental=True).parent_id, own.id)
        first = self.create(volume, incremental=True, availability_zone="Zone B")
        self.assertEqual(first.parent_id, latest.id)

    def test_a_new_volume_begins_in_the_zone_of_the_target(self):
        volumes = self.api.volume_api
        volumes.scheduler_rpcapi = mock.Mock()
        for zone in "nova", "Zone B":
            service_row(f"c@{zone}", VOLUME, availability_zone=zone)

        def zone_of(host, **more):
            volume = volumes.create(CONTEXT, 1, "", "", backup=stored(host), **more)
            return volume.availability_zone

        self.assertEqual(zone_of(B), "Zone B")
        self.assertEqual(zone_of(B, availability_zone="nova"), "nova")
        self.assertEqual((zone_of(A), zone_of(OTHERS)), ("nova", "nova"))
        with mock.patch.object(volumes, "get", lambda *_: row()):
            self.api.restore(CONTEXT, stored(B).id, name="restored")
        [new] = objects.VolumeList.get_all(
            CONTEXT, filters={"display_name": "restored"}
        )
        self.assertEqual(new.availability_zone, "Zone B")
        default = load("cinder.volume.volume_types").get_default_volume_type()
        load("cinder.db").volume_type_extra_specs_update_or_create(
            CONTEXT, default["id"], {"RESKEY:availability_zones": "nova"}
        )
        self.assertEqual(zone_of(B), "nova")


class Reach(unittest.TestCase):
    def setUp(self):
        os.environ[backup_storage.BACKENDS] = json.dumps(["c@near"])
        CONF.set_override("storage_availability_zone", "a")
        service_row(A, BACKUP, availability_zone="a")
        service_row("c@near", VOLUME, availability_zone="a", cluster_name="all@near")
        service_row("c@far", VOLUME, availability_zone="b")
        for module in restore, backup_storage:
            correct(module, BACKUP)
        self.manager = load_class(CONF.backup_manager)(host=A)
        self.manager.is_working = lambda: True
        self.manager.volume_rpcapi = mock.Mock()
        self.far = row(host="c@far#pool", availability_zone="b")

    def start(self, volume, **fields):
        change(volume, status="backing-up", previous_status="available")
        self.backup = backup_row(volume, host=A, **fields)
        self.manager.create_backup(CONTEXT, fresh(self.backup))
        return fresh(self.backup)

    def test_the_api_asks_the_right_target_and_changes_nothing(self):
        def call(context, _, **facts):
            return early_refusals.why_refused(self.manager, context, **facts)

        def client(target):
            answer = call if target.server == A else lambda *_, **__: None
            return mock.Mock(**{"prepare.return_value.call": answer})

        correct(early_refusals, API)
        api, backup = cinder.backup.API(), stored(A)
        in_b = {"backup": backup, "availability_zone": "b"}
        for request in (
            lambda: api.create(CONTEXT, "", "", self.far.id, None, False, "a"),
            lambda: api.restore(CONTEXT, backup.id, self.far.id),
            lambda: api.volume_api.create(CONTEXT, 1, "", "", **in_b),
        ):
            with (
                mock.patch("cinder.rpc.get_client", client),
                self.assertRaisesRegex(exception.InvalidVolume, "a does not reach"),
            ):
                request()
        self.assertEqual({fresh(self.far).status, fresh(backup).status}, {"available"})

    def test_the_service_refuses_too_and_leaves_nothing_busy(self):
        with self.assertRaises(exception.InvalidVolume):
            self.start(self.far)
        self.assertEqual(fresh(self.far).status, "available")
        self.assertIn("does not reach", fresh(self.backup).fail_reason)

        backup = stored(A, status="restoring")
        change(self.far, status="creating")
        with self.assertRaises(exception.InvalidVolume):
            self.manager.restore_backup(CONTEXT, backup, self.far.id, True)
        self.assertEqual(fresh(self.far).status, "error_restoring")
        self.assertEqual(fresh(backup).status, "available")
        self.assertIn("use a volume in the zone a", fresh(backup).fail_reason)
        self.assertEqual(self.manager.volume_rpcapi.mock_calls, [])

    def test_replicas_and_former_members_of_a_cluster_are_the_same_backend(self):
        for volume in (
            row(host="c_replica2@near#pool"),
            row(host="former@near#pool", cluster_name="all@near#pool"),
        ):
            self.assertEqual(self.start(volume).status, "creating")

    def test_a_backup_with_a_parent_on_another_target_is_a_full_one(self):
        volume = row(host="c@near#pool")
        own, foreign = stored(A + "_replica2", volume), stored(B, volume)
        self.assertEqual(self.start(volume, parent_id=own.id).parent_id, own.id)
        self.assertIsNone(self.start(volume, parent_id=foreign.id).parent_id)


class OnCeph(CephBackupCase):
    @shows_fault("backup-storage", "BrickException")
    def test_a_backend_has_a_keyring_of_its_own(self):
        correct(backup_storage, BACKUP)
        backup_storage.KEYRINGS = Path(tempfile.mkdtemp(dir=TOP))
        keyring = backup_storage.KEYRINGS / "host@nfs/ceph.client.cinder.keyring"
        keyring.parent.mkdir()
        keyring.write_text(f"[client.cinder]\n\tkey = {KEY}\n")
        manager = load_class(CONF.backup_manager)()
        manager.volume_rpcapi = mock.Mock(
            initialize_connection=lambda _, volume, connector: (
                self.driver.initialize_connection(volume, connector)
            )
        )

        def attach(volume):
            attached = manager._attach_device(CONTEXT, volume, {})
            self.assertNotIn(KEY, str(attached["conn"]))
            return attached["device"]["path"]

        self.attach = attach
        self.write(source := self.volume(host="host_replica2@nfs#pool"))
        restored = self.restore(self.back_up(source))
        self.assertEqual(self.data(restored), self.data(source))

    def test_each_target_keeps_its_chain(self):
        self.write(source := self.volume())
        chains = [self.back_up(source, host=host) for host in (OTHERS, A)]
        self.write(source, 8)
        for parent in chains:
            backup = self.back_up(source, host=parent.host, parent_id=parent.id)
            self.assertEqual(backup.parent_id, parent.id)
            self.assertEqual(self.data(self.restore(backup)), self.data(source))
        self.assertEqual(len(self.snapshots(source)), 2)
