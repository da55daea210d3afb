# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The paths in the access rules of an application credential."""

import itertools
import signal
import types
import unittest

from keystonemiddleware import auth_token

from corrections import access_rules
from corrections._correction import API
from tests.real_cinder import CONF, correct


def texts(parts, longest):
    for count in range(longest + 1):
        yield from map("".join, itertools.product(parts, repeat=count))


class Paths(unittest.TestCase):
    def setUp(self):
        correct(access_rules, API)
        CONF.set_override("service_type", "volumev3", "keystone_authtoken")
        self.middleware = auth_token.AuthProtocol(None, {"oslo_config_config": CONF})

    def permits(self, pattern, path):
        rule = {"service": "volumev3", "method": "GET", "path": pattern}
        token = {
            "application_credential": {"access_rules": [rule]},
            "catalog": [{"type": "volumev3"}],
        }
        request = types.SimpleNamespace(method="GET", path=path, service_token=None)
        try:
            self.middleware.validate_allowed_request(request, token)
        except auth_token.ksm_exceptions.InvalidToken:
            return False
        return True

    def test_wildcards_mean_what_they_mean_to_keystonemiddleware(self):
        for pattern in texts(["/", "a", "*", "{id}"], 3):
            for path in texts("/ab", 4):
                self.assertEqual(
                    self.permits("/" + pattern, "/" + path),
                    bool(auth_token._path_matches("/" + path, "/" + pattern)),
                    (pattern, path),
                )

    def test_a_rule_is_no_regular_expression(self):
        self.assertFalse(self.permits("/v3/types|/v3/volumes", "/v3/volumes"))
        self.assertFalse(self.permits("/v3/(", "/v3/volumes"))

    def test_each_match_ends(self):
        signal.signal(signal.SIGVTALRM, lambda *_: self.fail("the match goes on"))
        signal.setitimer(signal.ITIMER_VIRTUAL, 5)
        for pattern in "/(a+)+b", "/" + "**a" * 70 + "b", "/" + "*a" * 100 + "b":
            self.assertFalse(self.permits(pattern, "/" + "a" * 1000))
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
