# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Lost work, with real RPC servers on oslo.messaging's bus in memory. The managers are stand-ins."""

import queue
import threading
import unittest
import uuid
from unittest import mock

import oslo_messaging
from cinder import manager, objects, quota, rpc
from cinder.backup import rpcapi as backup_rpcapi
from cinder.db import api as db
from cinder.objects import base
from cinder.volume import rpcapi as volume_rpcapi

from corrections import _lost_work, _states, lost_requests
from corrections._correction import BACKUP, SCHEDULER, VOLUME
from corrections._database import sql
from tests.faults import shows_fault
from tests.pod_files import until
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

HOST, BACKUPS = "cinder@lost", "cinder-backup"
TEMPORARY = {"use_quota": False, "display_name": f"backup-vol-{uuid.uuid4()}"}


class Manager:
    """Notes the requests that reach it, and holds each until the test ends."""

    running_work = lost_requests.running_work

    def __init__(self, host, version, requests):
        self.host, self.requests = host, requests
        self.target = oslo_messaging.Target(version=version)
        self.done = threading.Event()

    def hold(self, context, **arguments):
        self.requests.put(arguments)
        self.done.wait()

    def get_backup_device(self, context, backup, **_):
        self.hold(context, temporary=volume("creating", **TEMPORARY))

    create_volume = delete_volume = delete_snapshot = hold
    restore_backup = delete_backup = reimage = revert_to_snapshot = hold
    manage_existing_snapshot = hold


def volume(status, **fields):
    return row(status=status, **({"host": HOST + "#pool"} | fields))


def snapshot(status, of=None, **fields):
    of = of or volume("available")
    fields |= {"volume_id": of.id, "volume_size": 1, "volume_type_id": TYPE}
    stored = objects.Snapshot(CONTEXT, status=status, **OWNER, **fields)
    stored.create()
    return stored


def statuses(*all_stored):
    return [fresh(stored).status for stored in all_stored]


class LostRequests(unittest.TestCase):
    def setUp(self):
        correct(lost_requests, VOLUME)
        _lost_work.TIMEOUT = _lost_work.QUESTIONS = 1
        CONF.set_override("host", "cinder-scheduler")
        self.addCleanup(CONF.clear_override, "host")
        self.requests = queue.Queue()
        self.serve(None, "3.12", topic=SCHEDULER, server="any")
        self.serve(HOST, "3.20", topic=f"{VOLUME}.{HOST}", server="cinder")
        self.serve(BACKUPS, "2.4", topic=BACKUP, server=BACKUPS)
        service_row(HOST, VOLUME)
        service_row(BACKUPS, BACKUP)

    def serve(self, host, version, **target):
        played = Manager(host, version, self.requests)
        server = oslo_messaging.get_rpc_server(
            rpc.TRANSPORT,
            oslo_messaging.Target(**target),
            [played],
            executor="threading",
            serializer=rpc.RequestContextSerializer(base.CinderObjectSerializer()),
        )
        server.start()
        for step in server.wait, server.stop, played.done.set:
            self.addCleanup(step)

    def sweep(self, rounds=_lost_work.ROUNDS, counts=None):
        for _ in range(rounds):
            counts = _lost_work.sweep(counts or {})
        return counts

    def request(self):
        return self.requests.get(timeout=30)

    @shows_fault("lost-requests", "'creating'.* != .*'error'")
    def test_a_volume_whose_message_is_lost_does_not_stay_in_creating(self):
        """Cinder's own cleanup knows only the work that a service has begun."""
        lost = volume("creating")
        service = objects.Service.get_by_args(CONTEXT, HOST, VOLUME)
        cleanup = objects.CleanupRequest(service_id=service.id)
        manager.CleanableManager().do_cleanup(CONTEXT, cleanup)
        if _states.STATES["lost-requests"] == "active":
            self.sweep()
        self.assertEqual(statuses(lost), ["error"])

    def test_lost_work_gets_its_final_state(self):
        attached = volume("backing-up", attach_status="attached")
        want = [
            (volume("creating", host=None), "error"),
            (volume("creating"), "error"),
            (volume("restoring-backup"), "error_restoring"),
            (volume("backing-up"), "available"),
            (attached, "in-use"),
            (snapshot("creating"), "error"),
            (snapshot("deleting"), "error"),
            (snapshot("backing-up"), "available"),
            (backup_row(attached), "error"),
            (backup_row(attached, status="restoring"), "available"),
        ]
        all_stored = [stored for stored, _ in want]
        before = statuses(*all_stored)
        counts = self.sweep(_lost_work.ROUNDS - 1)
        self.assertEqual(statuses(*all_stored), before)
        self.sweep(1, counts)
        self.assertEqual(statuses(*all_stored), [status for _, status in want])

    def test_running_work_goes_on_with_its_temporary_volume(self):
        source, new = volume("backing-up"), volume("creating")
        backup = backup_row(source)
        volume_rpcapi.VolumeAPI().get_backup_device(CONTEXT, backup, source)
        temporary = self.request()["temporary"]
        other = backup_row(source, status="restoring")
        restore = backup_rpcapi.BackupAPI().restore_backup
        restore(CONTEXT, BACKUPS, other, new.id, True)
        self.request()
        self.sweep()
        self.assertEqual(
            statuses(source, backup, temporary, new, other),
            ["backing-up", "creating", "creating", "creating", "restoring"],
        )

    def test_the_work_of_a_silent_service_goes_on(self):
        service_row("cinder_replica2@lost", VOLUME)
        work = volume("creating"), volume("creating", host="without@service")
        self.sweep()
        self.assertEqual(statuses(*work), ["creating", "creating"])

    def test_a_backup_target_that_is_down_holds_only_its_own_work(self):
        zoned = BACKUPS + "_zone_a"
        service_row(zoned, BACKUP)
        sql("UPDATE services SET updated_at = '2020-01-01 00:00:00.000000'")
        near, far = volume("backing-up"), volume("backing-up")
        backups = backup_row(near, host=BACKUPS), backup_row(far, host=zoned)
        self.sweep()
        self.assertEqual(statuses(near, far), ["available", "backing-up"])
        self.assertEqual(statuses(*backups), ["error", "creating"])

    def test_only_a_backup_service_of_this_cinder_holds_work_while_it_is_down(self):
        for host, want in ("foreign", "error"), (BACKUPS + "_replica2", "creating"):
            service_row(host, BACKUP)
            sql("UPDATE services SET updated_at = '2020-01-01 00:00:00.000000'")
            backup = backup_row(volume("available"))
            self.sweep()
            self.assertEqual(statuses(backup), [want])
        later = volume("creating")
        self.sweep()
        self.assertEqual(statuses(later), ["error"])

    def test_a_service_answers_while_all_its_threads_are_busy(self):
        CONF.set_override("executor_thread_pool_size", 1)
        self.addCleanup(CONF.clear_override, "executor_thread_pool_size")
        self.serve(
            "cinder@busy", "3.20", topic=f"{VOLUME}.cinder@busy", server="cinder"
        )
        service_row("cinder@busy", VOLUME)
        work = [volume("creating", host="cinder@busy") for _ in range(3)]
        for new in work[:2]:
            volume_rpcapi.VolumeAPI().create_volume(CONTEXT, new, None, {})
        self.request()
        self.sweep()
        self.assertEqual(statuses(*work), ["creating", "creating", "error"])

    def test_a_late_message_is_dropped(self):
        ended = volume("creating")
        self.sweep()
        running = volume("creating")
        with self.assertLogs("cinder.corrections", "WARNING") as log:
            for new in ended, running:
                volume_rpcapi.VolumeAPI().create_volume(CONTEXT, new, None, {})
            self.assertEqual(self.request()["volume"].id, running.id)
            self.sweep(1)
        self.assertRegex(log.output[0], "dropping the message create_volume")
        self.assertTrue(self.requests.empty())

    def test_a_restored_database_drops_the_messages_that_destroy_data(self):
        send = volume_rpcapi.VolumeAPI()
        deleted, reimaged = volume("deleting"), volume("downloading")
        reverted, its_snapshot = volume("reverting"), snapshot("deleting")
        for stored in deleted, reimaged, reverted, its_snapshot:
            change(stored, status="available")
        sql("UPDATE volumes SET updated_at = NULL")
        with mock.patch.object(lost_requests, "LOG") as log:
            send.delete_volume(CONTEXT, deleted)
            send.delete_snapshot(CONTEXT, its_snapshot)
            send.reimage(CONTEXT, reimaged, {})
            send.revert_to_snapshot(CONTEXT, reverted, its_snapshot)
            until(lambda: log.warning.call_count + self.requests.qsize() == 4)
        self.assertTrue(self.requests.empty())

    def test_a_foreign_backup_service_with_a_late_heartbeat_keeps_its_work(self):
        service_row("foreign", BACKUP)
        sql("UPDATE services SET updated_at = datetime('now', '-10 minutes')")
        backup = backup_row(volume("available"))
        self.sweep()
        self.assertEqual(statuses(backup), ["creating"])

    def test_deletions_are_repeated_and_temporary_objects_deleted(self):
        sent = change(volume("available"), status="deleting")
        sent.create_worker(pinned=False)
        want = [
            sent,
            volume("backing-up", **TEMPORARY),
            snapshot("creating", use_quota=False, display_name="tmp-snap-1"),
            backup_row(sent, status="deleting", host="removed"),
        ]
        self.sweep()
        arguments = [value for _ in want for value in self.request().values()]
        got = {value.id for value in arguments if hasattr(value, "id")}
        self.assertEqual(got, {stored.id for stored in want})

    def test_a_status_or_a_name_alone_deletes_nothing(self):
        kept = (
            change(volume("available"), status="deleting"),
            volume("creating", display_name=TEMPORARY["display_name"]),
            volume("creating", display_name="backup-vol-1", use_quota=False),
            snapshot("creating", display_name="tmp-snap-1"),
        )
        self.sweep()
        self.assertEqual(set(statuses(*kept)), {"error"})

    def test_the_lost_import_of_a_snapshot_is_only_reported(self):
        imported = snapshot("creating")
        send = volume_rpcapi.VolumeAPI().manage_existing_snapshot
        send(CONTEXT, imported, {"source-name": "original"}, HOST)
        self.request()
        # After a kill, the service does not know the message.
        with mock.patch.object(lost_requests, "UNFINISHED", {}):
            self.sweep()
        self.assertEqual(statuses(imported), ["creating"])
        reported = "SELECT initiator FROM driver_initiator_data WHERE namespace LIKE '%.lost-work'"
        self.assertEqual([id for (id,) in sql(reported)], [imported.id])

    def test_unsafe_work_is_only_reported(self):
        work = (
            volume("available", migration_status="migrating"),
            volume("creating", migration_status="target:1", use_quota=False),
            volume("retyping"),
            snapshot("restoring"),
        )
        copied = volume("in-use", migration_status="migrating")
        volume("reserved", migration_status=f"target:{copied.id}")
        before = statuses(*work)
        self.sweep()
        self.assertEqual(statuses(*work), before)
        noted = sql("SELECT initiator FROM driver_initiator_data WHERE value IS NULL")
        self.assertEqual({id for (id,) in noted}, {stored.id for stored in work})

    def test_a_volume_test_leaves_no_usage(self):
        name = "cinder-operator-test-1-a"
        usages = "SELECT id FROM quota_usages WHERE deleted = 0 AND resource = :name"
        for _ in range(2):
            new = db.volume_type_create(CONTEXT, {"name": name})
            reserved = quota.QUOTAS.reserve(CONTEXT, **{"volumes_" + name: 1})
            quota.QUOTAS.rollback(CONTEXT, reserved)
            self.sweep(1)
            self.assertTrue(sql(usages, name="volumes_" + name))
            db.volume_type_destroy(CONTEXT, new["id"])
            self.sweep(1)
            self.assertFalse(sql(usages, name="volumes_" + name))

    def test_a_lost_reservation_is_counted_when_no_other_is_open(self):
        project = uuid.uuid4().hex

        def usage():
            return db.quota_usage_get_all_by_project(CONTEXT, project)["volumes"]

        def reserve():
            return quota.QUOTAS.reserve(CONTEXT, project_id=project, volumes=1)

        reserve()
        change(volume("available"), project_id=project)
        counts = self.sweep(_lost_work.ROUNDS - 1)
        running = reserve()
        counts = self.sweep(1, counts)
        self.assertEqual(usage(), {"in_use": 0, "reserved": 2})
        quota.QUOTAS.rollback(CONTEXT, running, project_id=project)
        self.sweep(1, counts)
        self.assertEqual(usage(), {"in_use": 1, "reserved": 0})
