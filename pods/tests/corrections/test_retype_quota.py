# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The quota after the retype of an attached volume. The test stands in for Nova; make e2e-nova has the real one."""

import unittest
from unittest import mock

from cinder import quota_utils
from cinder.volume import volume_types

from corrections import quota_usage
from corrections._database import database
from tests.real_cinder import CONTEXT, TYPE, change, correct, fresh, row, volume_manager

OLD_TYPE_IN_USE, NEW_TYPE_IN_USE = [1, 2, 0, 0], [0, 0, 1, 2]


class Retype(unittest.TestCase):
    def setUp(self):
        correct(quota_usage, "cinder-volume")
        self.enterContext(mock.patch("cinder.volume.manager.volume_rpcapi"))
        self.manager = volume_manager()
        self.manager.driver.set_initialized()
        self.manager.publish_service_capabilities = mock.Mock()
        self.new_type = volume_types.create(CONTEXT, "new", {"fast": "yes"})["id"]
        self.volume = row(size=2, status="retyping", previous_status="in-use")
        self.target = change(row(size=2, use_quota=False), volume_type_id=self.new_type)

    def reserve(self, type_id, negative=False):
        return quota_utils.get_volume_type_reservation(
            CONTEXT, self.volume, type_id, reserve_vol_type_only=True, negative=negative
        )

    def retype(self, nova=None):
        new, old = self.reserve(self.new_type), self.reserve(TYPE, negative=True)
        self.manager._migrate_volume_generic = mock.Mock(side_effect=nova)
        host = {"host": "host@other#pool"}
        self.manager.retype(
            CONTEXT, self.volume, self.new_type, host, "on-demand", new, old
        )

    def complete(self, error):
        self.manager.migrate_volume_completion(
            CONTEXT, fresh(self.volume), fresh(self.target), error
        )

    def usage(self):
        usage = database().quota_usage_get_all_by_project(CONTEXT, "project")
        return [
            usage[f"{resource}_{name}"]["in_use"]
            for name in ("__DEFAULT__", "new")
            for resource in ("volumes", "gigabytes")
        ]

    def test_nova_fails(self):
        self.retype()
        self.assertEqual(self.usage(), NEW_TYPE_IN_USE)
        # Nova repeats its request, and the API has read the volume for both.
        for volume in fresh(self.volume), fresh(self.volume):
            self.manager.migrate_volume_completion(CONTEXT, volume, self.target, True)
            self.assertEqual(self.usage(), OLD_TYPE_IN_USE)

    def test_nova_fails_before_cinder_commits(self):
        self.retype(nova=lambda *_: self.complete(error=True))
        self.assertEqual(self.usage(), OLD_TYPE_IN_USE)

    def test_nova_fails_after_cinder_has_given_up(self):
        with self.assertRaises(TimeoutError):
            self.retype(nova=TimeoutError)
        self.complete(error=True)
        self.assertEqual(self.usage(), OLD_TYPE_IN_USE)

    def test_nova_succeeds(self):
        self.retype()
        self.complete(error=False)
        self.assertEqual(self.usage(), NEW_TYPE_IN_USE)
