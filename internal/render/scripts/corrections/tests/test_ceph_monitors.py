# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""A mock stands for the command ceph. `make e2e-node-loss` has a burst on real Ceph."""

import time
import unittest
from concurrent.futures import ThreadPoolExecutor

from .support import configuration

# isort: split
from cinder.volume.drivers import rbd


class CephMonitors(unittest.TestCase):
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
