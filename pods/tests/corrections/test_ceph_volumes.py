# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Mocks stand for the command ceph and for librbd. `make e2e-node-loss` and the model test have real Ceph."""

import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

from cinder.volume.drivers import rbd

from tests.faults import shows_fault
from tests.real_cinder import configuration, row


class CephMonitors(unittest.TestCase):
    @shows_fault("ceph-monitors", "[2-9] != 1")
    def test_one_command_runs_at_a_time(self):
        running, most = [], []

        def ceph(*command):
            running.append(command)
            time.sleep(0.05)
            most.append(len(running))
            running.pop()
            return '{"mons": [{"addr": "192.0.2.1:6789/0"}]}', ""

        options = configuration.Configuration(rbd.RBD_OPTS, config_group="ceph")
        driver = rbd.RBDDriver(configuration=options, execute=ceph)
        with ThreadPoolExecutor(9) as pool:
            answers = list(pool.map(lambda _: driver._get_mon_addrs(), range(9)))
        self.assertEqual(answers, 9 * [(["192.0.2.1"], ["6789"])])
        self.assertEqual(max(most), 1)


class CephClones(unittest.TestCase):
    @shows_fault("ceph-clones", "Called 0 times")
    def test_the_deletion_of_a_clone_removes_the_snapshot_of_its_source(self):
        options = configuration.Configuration(rbd.RBD_OPTS, config_group="ceph")
        driver = rbd.RBDDriver(configuration=options)
        errors = {
            name: type(name, (Exception,), {})
            for name in ("Error", "ImageNotFound", "ImageBusy", "ImageHasSnapshots")
        }
        driver.rbd, driver.RBDProxy = mock.MagicMock(**errors), mock.Mock()
        driver._find_clone_snap = lambda _: None
        driver._get_clone_info = lambda *_: ("volumes", "source", "clone_snap")
        driver._delete_clone_parent_refs = mock.Mock()
        with (
            mock.patch.object(rbd, "RADOSClient"),
            mock.patch.object(rbd, "RBDVolumeProxy"),
        ):
            driver.delete_volume(row())
        driver.RBDProxy().remove.assert_called_once()
        driver._delete_clone_parent_refs.assert_called_once_with(
            mock.ANY, "source", "clone_snap"
        )
