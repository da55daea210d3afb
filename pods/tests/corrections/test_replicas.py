# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""The corrections for replicas. `make e2e-node-loss` runs them with a broker and a lock server."""

import threading
import types
import unittest
from unittest import mock

import oslo_messaging
import tooz
from cinder import coordination, exception, quota, rpc
from cinder import service as services
from cinder.db import api as db
from cinder.scheduler import host_manager
from oslo_db.exception import DBConnectionError
from oslo_messaging._drivers import impl_rabbit
from tooz.drivers import etcd3gw

from corrections import (
    _loader,
    _replicas,
    _states,
    cluster_membership,
    replica_calls,
    replica_choice,
    replica_start,
    replica_stop,
    shared_locks,
    shared_sources,
)
from corrections._correction import API, BACKUP, SCHEDULER, VOLUME
from corrections._patch import Missing, Patch, load_class
from tests.faults import shows_fault
from tests.real_cinder import (
    CONF,
    CONTEXT,
    backup_row,
    change,
    correct,
    fresh,
    objects,
    row,
    service_row,
)

SERVERS = "rpcserver", "backend_rpcserver", "cluster_rpcserver"


class Replicas(unittest.TestCase):
    def replica(self, host):
        stored = service_row(host, BACKUP)
        return types.SimpleNamespace(host=host, origin_service_id=stored.id)

    @shows_fault("replica-choice", "first_replica3")
    def test_a_backup_goes_to_a_replica_that_takes_work(self):
        correct(replica_choice, SCHEDULER)
        first, second = self.replica("first"), self.replica("first_replica2")
        manager = host_manager.HostManager()
        for host in "first", "first_replica2", "first_replica3":
            manager.backup_service_states[host] = {"backend_state": True}

        def chosen():
            return {manager._get_any_available_backup_service(None) for _ in range(40)}

        self.assertEqual(chosen(), {"first", "first_replica2"})
        _replicas.take_no_work(first)
        self.assertEqual(chosen(), {"first_replica2"})
        _replicas.take_no_work(second)
        self.assertLessEqual(chosen(), {"first", "first_replica2"})

    def test_a_stop_waits_only_for_its_earlier_backups(self):
        earlier = backup_row(row(), host="leaving")
        steps = [
            lambda: None,
            lambda: backup_row(row(), host="leaving"),
            lambda: change(earlier, status="available"),
        ]
        clock = mock.Mock(monotonic=lambda: 0, sleep=lambda _: steps.pop(0)())
        with mock.patch.object(replica_stop, "time", clock):
            replica_stop.finish_backups(self.replica("leaving"))
        self.assertEqual(fresh(earlier).status, "available")

    def test_a_backup_waits_in_the_queue_of_the_only_service(self):
        correct(replica_choice, SCHEDULER)
        _replicas.take_no_work(self.replica("only"))
        manager = host_manager.HostManager()
        manager.backup_service_states["only"] = {"backend_state": False}
        self.assertEqual(manager._get_any_available_backup_service(None), "only")

    def test_a_service_that_finishes_its_work_stays_up(self):
        service = self.replica("leaving")
        service.binary, service.report_interval = VOLUME, 10
        service.manager = mock.Mock()
        _replicas.take_no_work(service)
        clock = mock.Mock(sleep=mock.Mock(side_effect=SystemExit))
        with mock.patch.object(replica_stop, "time", clock):
            self.assertRaises(SystemExit, replica_stop.stay_up, service)
        stored = objects.Service.get_by_id(CONTEXT, service.origin_service_id)
        self.assertGreater(stored.updated_at, _replicas.heartbeat_limit())
        service.manager._publish_service_capabilities.assert_called_once()

    @shows_fault("replica-start", "'error' != 'creating'")
    def test_a_start_ends_no_work(self):
        _states.active("lost-requests")
        correct(replica_start, BACKUP)
        manager = load_class(CONF.backup_manager)(host="starting")
        queued = backup_row(row(status="backing-up"), host="starting")
        manager._cleanup_incomplete_backup_operations(CONTEXT)
        self.assertEqual(fresh(queued).status, "creating")

    def test_a_request_waits_for_the_driver_of_a_new_service(self):
        _states.active("lost-requests")
        correct(replica_start, BACKUP)
        manager = load_class(CONF.backup_manager)()
        manager.volume_rpcapi = mock.Mock()
        clock = mock.Mock(monotonic=lambda: 0)
        clock.sleep = lambda _: setattr(manager, "is_initialized", True)
        with mock.patch.object(replica_start, "time", clock):
            manager.create_backup(CONTEXT, backup_row(row(status="backing-up")))
        manager.volume_rpcapi.get_backup_device.assert_called_once()

    def test_a_correction_is_off_with_the_one_that_it_needs(self):
        with mock.patch.dict(_states.STATES, {"backup-wait": "disabled"}):
            _loader.apply(replica_calls.CORRECTION, Patch("replica-calls", BACKUP))
            self.assertEqual(_states.STATES["replica-calls"], "disabled")

    def test_a_renamed_private_attribute_is_noticed(self):
        coordination.CONF.set_override("backend_url", "etcd3+http://a", "coordination")
        for module, cls in (
            (replica_stop, impl_rabbit.Connection),
            (shared_locks, etcd3gw.Etcd3Driver),
        ):
            with mock.patch.object(cls, "__init__", lambda self: None):
                self.assertRaises(Missing, module.apply, Patch("test", VOLUME))

    def test_a_restore_goes_on_after_another_one_but_not_after_a_reset(self):
        correct(shared_sources, BACKUP)
        backup = backup_row(row(), status="restoring", restore_volume_id="second")

        def restore(volume_id, step):
            shared_sources.restore_backup(step, None, volume_id=volume_id)

        restore("second", lambda: change(backup, status="available"))
        restore("first", backup.refresh)
        self.assertEqual((backup.status, fresh(backup).status), ("restoring",) * 2)
        change(backup, status="available")
        restore("first", backup.refresh)
        self.assertEqual(backup.status, "available")
        change(backup, status="deleting")
        restore("first", lambda: change(backup, status="available"))
        self.assertEqual(fresh(backup).status, "deleting")

    def test_a_service_reads_its_queue_until_its_migration_ends(self):
        work = {1: [{"method": "retype"}], 2: [{"method": "create_volume"}]}
        clock = mock.Mock(sleep=lambda _: work.pop(1))
        with mock.patch.multiple(replica_stop, UNFINISHED=work, time=clock):
            replica_stop.leave_queues(mock.Mock(spec=[], **dict.fromkeys(SERVERS)))
        self.assertEqual(list(work), [2])

    def test_a_new_scheduler_waits_for_a_backend_that_restarts(self):
        scheduler = mock.Mock()
        scheduler.driver.is_ready.side_effect = [False, False, True]
        clock = mock.Mock(monotonic=lambda: replica_start.STARTED + 1)
        with mock.patch.object(replica_start, "time", clock):
            replica_start._wait_for_scheduler(lambda: None, scheduler)
        self.assertEqual(clock.sleep.call_count, 2)

    @shows_fault("shared-sources", "InvalidVolume not raised")
    def test_a_source_has_one_backup_that_begins(self):
        correct(shared_sources, API)
        api, source = load_class(CONF.backup_api_class)(), row()
        api.scheduler_rpcapi = mock.Mock()
        reserve = quota.QUOTAS.reserve

        def create():
            return api.create(CONTEXT, "backup", "", source.id, None)

        def reserve_after_another_request(*arguments, **deltas):
            quota.QUOTAS.reserve = reserve
            self.assertRaisesRegex(exception.InvalidVolume, "must be available", create)
            return reserve(*arguments, **deltas)

        quota.QUOTAS.reserve = reserve_after_another_request
        self.assertEqual(create().status, "creating")

    def test_a_source_is_free_again_when_the_database_is_back(self):
        correct(shared_sources, API)
        api, source = load_class(CONF.backup_api_class)(), row()
        api.scheduler_rpcapi = mock.Mock()
        destroy, back, released = (
            db.worker_destroy,
            threading.Event(),
            threading.Event(),
        )

        def destroy_when_back(*arguments, **filters):
            if not back.is_set():
                raise DBConnectionError
            destroy(*arguments, **filters)
            released.set()

        def lose_the_database(*_, **__):
            db.worker_destroy = destroy_when_back
            raise DBConnectionError

        with (
            mock.patch.object(quota.QUOTAS, "reserve", lose_the_database),
            self.assertRaises(DBConnectionError),
        ):
            api.create(CONTEXT, "backup", "", source.id, None)
        back.set()
        self.assertTrue(released.wait(20))
        api.create(CONTEXT, "backup", "", source.id, None)

    @shows_fault("cluster-membership", "None != 'first@raw'")
    def test_the_last_replica_stays_only_in_its_own_cluster(self):
        correct(cluster_membership, VOLUME)
        objects.Cluster(CONTEXT, name="first@raw", binary=VOLUME).create()
        for host, want in ("first@raw", "first@raw"), ("other@raw", None):
            service_row(host, VOLUME, cluster_name="first@raw")
            service = services.Service(host, VOLUME, VOLUME, "cinder.manager.Manager")
            self.assertEqual(service.cluster, want)

    @shows_fault("replica-stop", "'leaving'")
    def test_a_backup_service_that_stops_gets_no_new_work(self):
        correct(replica_choice, SCHEDULER)
        correct(replica_stop, BACKUP)
        replica_stop.CHOICE = 0
        self.replica("staying")
        leaving = services.Service("leaving", BACKUP, BACKUP, CONF.backup_manager)
        leaving.rpcserver = mock.Mock()
        leaving.stop()
        manager = host_manager.HostManager()
        chosen = {manager._get_any_available_backup_service(None) for _ in range(40)}
        self.assertEqual(chosen, {"staying"})

    @shows_fault("replica-calls", r"\[1800, 1800\] != ")
    def test_only_a_repeatable_call_is_repeated(self):
        _states.active("backup-wait")
        correct(replica_calls, BACKUP)
        client = rpc.get_client(oslo_messaging.Target(topic=VOLUME))
        client.timeout = 1800
        lost = oslo_messaging.MessagingTimeout("lost")
        with mock.patch.object(client.transport, "_send", side_effect=lost) as send:
            for method in "initialize_connection", "detach_volume":
                self.assertRaises(type(lost), client.call, CONTEXT, method)
        timeouts = [call.kwargs["timeout"] for call in send.call_args_list]
        self.assertEqual(timeouts, [60, 120, 240, 480, 960, 1800])

    @shows_fault("shared-locks", "False is not true")
    def test_locks_in_files_outlast_a_stop(self):
        correct(shared_locks, VOLUME)
        coordination.COORDINATOR.stop()
        self.assertTrue(coordination.COORDINATOR.started)

    def test_locks_outlast_an_outage(self):
        """A mock stands for etcd, which the image lacks."""
        coordination.CONF.set_override("backend_url", "etcd3+http://a", "coordination")
        correct(shared_locks, VOLUME)
        server = mock.Mock(_acquired_locks=set())
        down = tooz.ToozError("down")
        server.client.transaction.side_effect = [down, {"succeeded": True}, down]
        lock = etcd3gw.Etcd3Lock(server, b"name", 30)
        with mock.patch.object(shared_locks, "PAUSE", 0), lock:
            self.assertTrue(lock.acquired)
        self.assertFalse(lock.acquired)
