# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Glance, the bus for notifications, and the audit log."""

import contextlib
import importlib
import queue
import threading
import unittest
from unittest import mock

import oslo_messaging
import webob
from cinder import context
from cinder.api.middleware import auth
from cinder.image import glance
from oslo_config import cfg

from corrections import glance_region, notification_queue
from tests.faults import shows_fault
from tests.real_cinder import CONF, correct


class Neighbours(unittest.TestCase):
    @shows_fault("glance-region", "'south' != 'north'", fixed_in=28)
    def test_glance_is_that_of_the_region(self):
        correct(glance_region)
        with contextlib.suppress(cfg.DuplicateOptError):
            CONF.register_opt(cfg.StrOpt("region_name"), group="glance")
        CONF.set_override("region_name", "north", "glance")
        endpoints = [{"region": r, "publicURL": r} for r in ("south", "north")]
        catalog = [{"type": "image", "endpoints": endpoints}]
        user = context.RequestContext("u", "p", is_admin=False, service_catalog=catalog)
        self.assertEqual(next(glance.get_api_servers(user))[0], "north")

    @shows_fault("notification-queue", "Empty")
    @mock.patch.multiple(notification_queue, PAUSE=0.01, PATIENCE=0.01, LOG=mock.Mock())
    def test_notifications_outlast_an_outage(self):
        """The driver is a mock; make e2e-setup has a real broker."""
        correct(notification_queue)
        works, arrived = threading.Event(), queue.Queue()

        def send(target, ctxt, message, *_, **__):
            if not works.is_set():
                raise OSError
            arrived.put(message["payload"])

        transport = oslo_messaging.get_notification_transport(CONF)
        transport._driver.send_notification = send
        notifier = oslo_messaging.Notifier(transport, driver="messagingv2")
        for number in range(3):
            notifier.info({}, "event", number)
        works.set()
        self.assertEqual([arrived.get(timeout=10) for _ in range(3)], [0, 1, 2])

    def test_an_audit_event_has_no_part_of_the_token(self):
        """A stand-in for Cinder's start builds the pipeline; make e2e-setup has the real one."""

        def start():
            return auth.CinderKeystoneContext.factory({})(webob.Response())

        variables = {"OS_AUDIT_MIDDLEWARE_NOTIFICATIONS__DRIVER": "log"}
        with (
            mock.patch("cinder.wsgi.wsgi.initialize_application", start),
            mock.patch.dict("os.environ", variables),
        ):
            module = importlib.import_module("cinder_audit")
        headers = {"X-Auth-Token": "QZ" * 90, "X-User-Id": "u", "X-Project-Id": "p"}
        request = webob.Request.blank("/v3/volumes/1", method="DELETE", headers=headers)
        with self.assertLogs(module.LOGGER) as log:
            request.get_response(module.application)
        self.assertRegex(log.output[1], '"action": "delete".*block/volumes/volume')
        self.assertNotIn("QZ", "".join(log.output))
