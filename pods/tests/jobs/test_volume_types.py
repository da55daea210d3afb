# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Volume types, with Cinder's own API and SQLite."""

import json
import unittest
from unittest import mock

from cinder import objects, quota
from cinder.db import api as db

from cinder_setup import Refusal, __main__, volume_types
from cinder_setup.local_api import call
from tests import real_cinder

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


def only(*projects):
    return {"access": {"projects": [{"id": project} for project in projects]}}


class TypeCase(unittest.TestCase):
    def apply(self, spec):
        return volume_types.apply({"name": self.id(), **spec})

    def stored(self):
        return real_cinder.volume_types.get_volume_type_by_name(
            real_cinder.CONTEXT, self.id()
        )

    def state(self):
        return volume_types.VolumeType(self.id()).read()

    def unprotect(self):
        """Do what an administrator does to make a type public and unencrypted."""
        encrypted, path = self.state().encryption, "/types/" + self.stored()["id"]
        call("PUT", path, {"volume_type": {"is_public": True}})
        if encrypted:
            call("DELETE", path + "/encryption/provider")

    def refused(self, spec, text):
        before = self.state()
        with self.assertRaisesRegex(Refusal, text):
            self.apply(spec)
        self.assertEqual(self.state(), before)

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


class VolumeTypesTest(TypeCase):
    def test_no_project_sees_a_half_made_type(self):
        specs = {}, FULL, {"encryption": {}}, OTHER, FULL | only("a")
        allowed = [volume_types.state_of(spec) for spec in specs]
        for spec in specs:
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
        digests = []
        for spec in {}, *specs, {"access": {}}:
            digests.append(self.apply(spec))
            self.unprotect()
        self.assertEqual(len(set(digests)), len(digests))

    def test_an_adopted_type_stays_private(self):
        real_cinder.volume_types.create(real_cinder.CONTEXT, self.id(), is_public=False)
        self.refused({}, "is private")
        self.apply(only("a"))
        self.refused({"extraSpecs": {"other": "backend"}}, "is private")
        self.unprotect()
        self.apply({})

    def test_a_type_stays_encrypted(self):
        self.apply({"encryption": {}})
        self.refused({}, "is encrypted")
        self.unprotect()
        self.apply({})

    def test_the_next_run_makes_public_only_what_a_killed_one_has_hidden(self):
        def killed(spec):
            with (
                mock.patch.object(
                    volume_types.VolumeType, "_set_qos", side_effect=SystemExit
                ),
                self.assertRaises(SystemExit),
            ):
                self.apply(spec)
            self.assertFalse(self.stored()["is_public"])

        for spec in FULL, {"encryption": {}}:
            killed(spec)
            self.apply(spec)
            self.assertEqual(self.state(), volume_types.state_of(spec))
        self.apply({"encryption": {}, **only("a")})
        killed(OTHER)
        self.refused(FULL, "is private")

    def test_a_type_with_volumes_gets_only_what_cinder_allows(self):
        self.apply(FULL)
        real_cinder.objects.Volume(
            real_cinder.CONTEXT,
            size=1,
            volume_type_id=self.stored()["id"],
            **real_cinder.OWNER,
        ).create()
        with self.assertRaisesRegex(Refusal, "has volumes.*vendor:a.b, encryption"):
            self.apply(OTHER)
        self.assertEqual(self.state(), volume_types.state_of(FULL))
        self.apply(FULL | {"qos": OTHER["qos"], **only("project")})
        self.assertEqual(self.state().qos, {"consumer": "both", "read_iops_sec": "3"})

    def test_an_invalid_spec_changes_nothing(self):
        invalid = {"extraSpecs": {"no,key": "x"}, "encryption": {}}
        with self.assertRaisesRegex(Refusal, "no,key"):
            self.apply(invalid)
        self.assertFalse(self.stored()["is_public"])
        digest = self.apply(FULL)
        with self.assertRaisesRegex(Refusal, "no,key"):
            self.apply(invalid)
        self.assertEqual(self.states_during(FULL), [])
        self.assertEqual(self.apply(FULL), digest)

    def test_the_limits_of_another_type_stay(self):
        self.apply(FULL)
        qos = "/qos-specs/" + self.stored()["qos_specs_id"]
        call("GET", f"{qos}/associate?vol_type_id={real_cinder.TYPE}")
        self.apply(FULL | {"qos": OTHER["qos"]})
        self.assertEqual(call("GET", qos)["qos_specs"]["specs"], FULL["qos"]["limits"])

    def test_many_refusals_fit_the_termination_message(self):
        for result in {"refusal": "ü" * 2000}, {"value": "0" * 12, "warning": "ü" * 99}:
            text = __main__.encode([dict(result) for _ in range(32)])
            self.assertLessEqual(len(text), 4096)
            self.assertEqual(len(json.loads(text)), 32)


class OwnersTest(TypeCase):
    """A change takes nothing from what exists."""

    def setUp(self):
        self.apply({})
        self.type = self.stored()["id"]

    def create(self, kind, project, **fields):
        row = kind(real_cinder.CONTEXT, user_id="user", project_id=project, **fields)
        row.create()
        return row

    def volume(self, project):
        return self.create(objects.Volume, project, size=1, volume_type_id=self.type)

    def encrypted_backup(self, project):
        volume = self.volume(project)
        backup = self.create(
            objects.Backup, project, volume_id=volume.id, encryption_key_id="key"
        )
        volume.destroy()
        return backup

    def reserve(self, project):
        """Do what Cinder does for a member's snapshot or extension."""
        member = real_cinder.context.RequestContext("user", project, is_admin=False)
        quota.QUOTAS.add_volume_type_opts(member, {"gigabytes": 1}, self.type)

    def warning(self, spec):
        result = __main__.result_of(volume_types, {"name": self.id(), **spec})
        self.assertIn("value", result)
        return result.get("warning", "")

    def test_a_type_with_volumes_is_not_hidden_from_their_owners(self):
        volume = self.volume("a")
        self.refused({"access": {}}, r"access\.projects.*: a \(volumes\)$")
        self.reserve("a")
        volume.destroy()
        self.apply({"access": {}})

    def test_only_a_project_without_volumes_loses_its_access(self):
        self.apply(only("a", "b", "c"))
        self.volume("a")
        self.refused(only("b"), r": a \(volumes\)$")
        self.apply(only("a"))

    def test_an_owner_has_access_during_the_whole_change(self):
        self.volume("a")

        def watch(*arguments):
            self.reserve("a")
            return call(*arguments)

        with mock.patch.object(volume_types, "call", watch):
            self.apply(only("a", "b"))
            self.unprotect()
            self.apply(only("a"))
        self.assertEqual(self.state().projects, {"a"})

    def test_a_volume_that_arrives_during_the_change_undoes_it(self):
        def late(method, path, body=None):
            if method == "PUT" and body["volume_type"].get("is_public") is False:
                self.volume("a")
            return call(method, path, body)

        with mock.patch.object(volume_types, "call", late):
            self.refused({"access": {}}, r"a \(volumes\)")

    def test_snapshots_groups_backups_and_defaults_keep_their_type(self):
        # A transfer can leave the snapshots of a volume in the old project.
        volume = self.volume("a")
        self.create(
            objects.Snapshot, "b", volume_id=volume.id, volume_type_id=self.type
        )
        self.create(objects.Group, "c", group_type_id="g", volume_type_ids=[self.type])
        self.encrypted_backup("d")
        self.create(objects.Backup, "unencrypted", volume_id=volume.id)
        db.project_default_volume_type_set(real_cinder.CONTEXT, self.type, "e")
        self.refused(
            only("a"),
            r": b \(snapshots\), c \(groups\), d \(encrypted backups\), e \(default type\)$",
        )
        self.apply(only(*"abcde"))

    def test_the_image_cache_needs_no_access(self):
        volume = self.volume("internal")
        db.image_volume_cache_create(
            real_cinder.CONTEXT, "host", None, "image", volume.created_at, volume.id, 1
        )
        self.assertEqual(self.warning({"access": {}}), "")

    def test_encrypted_backups_keep_the_encryption(self):
        self.apply({"encryption": {}})
        backup = self.encrypted_backup("a")
        for spec in {}, {"encryption": {"provider": "plain"}}:
            self.refused(spec, "encrypted backups")
        self.apply({"encryption": {}, "extraSpecs": {"other": "backend"}})
        backup.destroy()
        self.apply({"encryption": {"provider": "plain"}})

    def test_volumes_get_no_limits_with_which_attachments_fail(self):
        unit = {"total_bytes_sec": "100M"}
        both = {"total_iops_sec": "2", "read_iops_sec": "1"}
        self.apply({"qos": {"limits": unit}})
        self.volume("a")
        self.apply({"qos": {"limits": unit}, "description": "the limits stay"})
        self.apply({"qos": {"limits": both, "consumer": "back-end"}})
        self.refused({"qos": {"limits": unit}}, "attach.*total_bytes_sec")
        for limits in both, {"total_iops_sec_per_gb": "2", "read_iops_sec": "1"}:
            self.refused({"qos": {"limits": limits}}, "attach.*read_iops_sec")
        self.apply({"qos": {"limits": both | {"total_iops_sec": "0", "vendor": "x"}}})

    def test_an_owner_without_access_gets_a_warning_and_blocks_no_change(self):
        self.apply({"access": {}})
        self.volume("a")
        for spec in {"access": {}}, only("b"):
            self.assertRegex(self.warning(spec), r"access\.projects: a \(volumes\)$")
        self.assertEqual(self.warning(only("a")), "")
        self.unprotect()
        self.assertEqual(self.warning({}), "")
