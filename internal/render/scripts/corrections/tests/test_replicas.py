# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""The corrections for replicas. `make e2e-node-loss` runs them with a broker and a lock server."""

import types
import unittest
from unittest import mock

from .support import CONTEXT, backup_row, change, fresh, objects, row

# isort: split
import oslo_messaging
import tooz
from cinder import coordination, rpc
from cinder.scheduler import host_manager
from tooz.drivers import etcd3gw

from corrections import (
    _replicas,
    cluster_membership,
    replica_calls,
    replica_choice,
    replica_start,
    replica_stop,
    shared_locks,
)
from corrections._correction import BACKUP, SCHEDULER, VOLUME
from corrections._patch import Patch


class Replicas(unittest.TestCase):
    def correct(self, module, service):
        patch = Patch("test", service)
        self.addCleanup(patch.undo)
        module.apply(patch)

    def replica(self, host):
        stored = objects.Service(CONTEXT, host=host, binary=BACKUP, topic=BACKUP)
        stored.create()
        self.addCleanup(change(stored, report_count=1).destroy)
        return types.SimpleNamespace(host=host, origin_service_id=stored.id)

    def test_a_backup_goes_to_a_replica_that_takes_work(self):
        self.correct(replica_choice, SCHEDULER)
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

    def test_the_messages_of_ended_work_are_dropped(self):
        sent = backup_row(row())
        proceed, manager = mock.Mock(), mock.Mock()
        replica_start.continue_backup(proceed, manager, CONTEXT, sent)
        proceed.assert_called_once()
        change(sent, status="error", fail_reason="reset")
        replica_start.continue_backup(proceed, manager, CONTEXT, sent)
        replica_start.restore_backup(proceed, manager, CONTEXT, sent, sent.volume_id)
        proceed.assert_called_once()

    def test_the_last_replica_stays_only_in_its_own_cluster(self):
        for host, want in ("first@ceph", "first@ceph"), ("other@ceph", None):
            stored = objects.Service(
                CONTEXT, host=host, binary=VOLUME, cluster_name="first@ceph"
            )
            stored.create()
            self.addCleanup(stored.destroy)
            proceed = mock.Mock()
            cluster_membership.__init__(proceed, None, host, cluster=None)
            proceed.assert_called_once_with(cluster=want)

    def test_only_a_repeatable_call_is_repeated(self):
        self.correct(replica_calls, BACKUP)
        client = rpc.get_client(oslo_messaging.Target(topic=VOLUME))
        client.timeout = 1800
        lost = oslo_messaging.MessagingTimeout("lost")
        with mock.patch.object(client.transport, "_send", side_effect=lost) as send:
            for method in "initialize_connection", "detach_volume":
                self.assertRaises(type(lost), client.call, CONTEXT, method)
        timeouts = [call.kwargs["timeout"] for call in send.call_args_list]
        self.assertEqual(timeouts, [60, 120, 240, 480, 960, 1800])

    def test_locks_outlast_a_stop_and_an_outage(self):
        """A mock stands for etcd, which the image lacks."""
        self.correct(shared_locks, VOLUME)
        coordination.COORDINATOR.stop()
        self.assertTrue(coordination.COORDINATOR.started)

        server = mock.Mock(_acquired_locks=set())
        down = tooz.ToozError("down")
        server.client.transaction.side_effect = [down, {"succeeded": True}, down]
        lock = etcd3gw.Etcd3Lock(server, b"name", 30)
        with mock.patch.object(shared_locks, "PAUSE", 0), lock:
            self.assertTrue(lock.acquired)
        self.assertFalse(lock.acquired)
