# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Volume types, with Cinder's own API and SQLite."""

import json
import unittest
from unittest import mock

from corrections.tests import support

from .. import Refusal, __main__, volume_types
from ..local_api import call

FULL = {
    "description": "Für alle",
    "extraSpecs": {"multiattach": "<is> True", "vendor:a.b": "$x"},
    "qos": {"limits": {"read_iops_sec": "1", "write_iops_sec": "2"}},
    "encryption": {},
}
OTHER = {
    "extraSpecs": {"cacheable": "<is> True"},
    "qos": {"consumer": "both", "limits": {"read_iops_sec": "3"}},
    "encryption": {"keySize": 512},
    "access": {"projects": [{"id": "a"}, {"id": "b"}]},
}


class VolumeTypesTest(unittest.TestCase):
    def apply(self, spec):
        return volume_types.apply({"name": self.id(), **spec})

    def stored(self):
        return support.volume_types.get_volume_type_by_name(support.CONTEXT, self.id())

    def state(self):
        return volume_types.VolumeType(self.id()).read()

    def states_during(self, spec):
        """Return the state of the type after each write."""
        states = []

        def watch(method, path, body=None):
            answer = call(method, path, body)
            if method != "GET" or "associate?" in path:
                states.append(self.state())
            return answer

        with mock.patch.object(volume_types, "call", watch):
            self.apply(spec)
        return states

    def test_no_project_sees_a_half_made_type(self):
        allowed = [volume_types.state_of(spec) for spec in (FULL, OTHER, {})]
        for spec in FULL, OTHER, FULL, {}, FULL:
            for state in self.states_during(spec):
                if state.projects != frozenset():
                    self.assertIn(
                        (state.extra_specs, state.encryption, state.qos),
                        [(a.extra_specs, a.encryption, a.qos) for a in allowed],
                    )
            self.assertEqual(self.stored()["extra_specs"], spec.get("extraSpecs", {}))
            self.assertEqual(self.states_during(spec), [], "a second run writes")

    def test_the_digest_shows_each_part(self):
        specs = [{key: value} for key, value in [*FULL.items(), *OTHER.items()]]
        digests = [self.apply(spec) for spec in [{}, *specs, {"access": {}}]]
        self.assertEqual(len(set(digests)), len(digests))

    def test_a_type_with_volumes_gets_only_what_cinder_allows(self):
        self.apply(FULL)
        support.objects.Volume(
            support.CONTEXT, size=1, volume_type_id=self.stored()["id"], **support.OWNER
        ).create()
        with self.assertRaisesRegex(Refusal, "has volumes.*vendor:a.b, encryption"):
            self.apply(OTHER)
        self.assertEqual(self.state(), volume_types.state_of(FULL))
        self.apply(FULL | {"qos": OTHER["qos"], "access": OTHER["access"]})
        self.assertEqual(self.state().qos, {"consumer": "both", "read_iops_sec": "3"})

    def test_an_invalid_spec_changes_nothing(self):
        invalid = {"extraSpecs": {"no,key": "x"}}
        with self.assertRaisesRegex(Refusal, "no,key"):
            self.apply(invalid)
        self.assertFalse(self.stored()["is_public"])
        digest = self.apply(FULL)
        with self.assertRaises(Refusal):
            self.apply(invalid)
        self.assertEqual(self.states_during(FULL), [])
        self.assertEqual(self.apply(FULL), digest)

    def test_the_limits_of_another_type_stay(self):
        self.apply(FULL)
        qos = "/qos-specs/" + self.stored()["qos_specs_id"]
        call("GET", f"{qos}/associate?vol_type_id={support.TYPE}")
        self.apply(FULL | {"qos": OTHER["qos"]})
        self.assertEqual(call("GET", qos)["qos_specs"]["specs"], FULL["qos"]["limits"])

    def test_many_refusals_fit_the_termination_message(self):
        text = __main__.encode([{"refusal": "ü" * 2000} for _ in range(32)])
        self.assertLessEqual(len(text), 4096)
        self.assertEqual(len(json.loads(text)), 32)
