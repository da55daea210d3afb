# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""The login with which Cinder's API asks Glance. Keystone's answer is a mock."""

import unittest
from unittest import mock

from cinder_setup import identity, local_api


class LoginTest(unittest.TestCase):
    def test_cinder_asks_the_glance_of_its_region(self):
        endpoints = [
            {"region": region, "interface": "public", "url": f"http://{region}"}
            for region in ("other", "own")
        ]
        user = mock.Mock()
        user.access.service_catalog.catalog = [
            {"type": "image", "endpoints": endpoints}
        ]
        conf = identity.configuration()
        conf.set_override("region_name", "own", identity.SECTION)
        self.addCleanup(conf.clear_override, "region_name", identity.SECTION)
        caller = local_api.admin()
        with mock.patch.object(identity, "service_user", lambda: user):
            local_api.add_login(caller)
        servers = local_api.load("cinder.image.glance").get_api_servers(caller)
        self.assertEqual(next(servers), ("own", False))
