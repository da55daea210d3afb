# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
import unittest
import uuid

from cinder import objects, quota, version
from cinder.cmd import manage
from cinder.volume import volume_types

from storage_audit import attachments, quotas
from storage_audit.findings import AuditError
from storage_audit.nova import Server
from storage_audit.table import BY_ID, Table
from tests.audit.support import found, run
from tests.real_cinder import CONF, CONTEXT, OWNER, TYPE, backup_row, change, row


class TestQuotas(unittest.TestCase):
    def setUp(self):
        volume = row(size=3)
        row(use_quota=False)
        row().destroy()
        backup_row(volume)
        fields = {"volume_id": volume.id, "volume_size": 2, "volume_type_id": TYPE}
        objects.Snapshot(CONTEXT, **fields, **OWNER).create()

    def reserve(self, **amounts):
        """Cinder counts the rows itself when a project gets its first usage."""
        quota.QUOTAS.add_volume_type_opts(CONTEXT, amounts, TYPE)
        return quota.QUOTAS.reserve(CONTEXT, **amounts)

    def audit(self):
        return run(
            lambda query, _: quotas.check(query, not CONF.no_snapshot_gb_quota),
        )

    def expect_cinders_count(self):
        names = "volumes", "gigabytes", "snapshots", "backups", "backup_gigabytes"
        quota.QUOTAS.commit(CONTEXT, self.reserve(**dict.fromkeys(names, 0)))
        outcome = self.audit()
        assert (found(outcome), outcome.compared["Quota"]) == ([], 8)

    def test_it_counts_as_cinder_does(self):
        self.expect_cinders_count()

    def test_each_page_of_projects_counts_once(self):
        quotas.PAGE = 2
        for project in "abc":
            reserved = quota.QUOTAS.reserve(CONTEXT, project_id=project, volumes=1)
            quota.QUOTAS.commit(CONTEXT, reserved, project_id=project)
        assert [f.id for f in self.audit().findings] == ["a", "b", "c"]

    def test_snapshots_can_be_free(self):
        CONF.set_override("no_snapshot_gb_quota", True)
        self.expect_cinders_count()

    def test_a_wrong_usage_counts_only_without_a_reservation(self):
        reservations = self.reserve(volumes=1)
        row()
        outcome = self.audit()
        assert (found(outcome), outcome.skipped["Quota"]) == ([], 2)
        quota.QUOTAS.rollback(CONTEXT, reservations)
        assert [(f.name, f.actual, f.expected) for f in self.audit().findings] == [
            ("volumes", 1, 2),
            ("volumes___DEFAULT__", 1, 2),
        ]

    def test_a_usage_does_not_count_while_nova_copies_a_volume(self):
        quota.QUOTAS.rollback(CONTEXT, self.reserve(volumes=1))
        volume = row(previous_status="in-use", migration_status="migrating")
        outcome = self.audit()
        assert (found(outcome), outcome.skipped["Quota"]) == ([], 2)
        change(volume, migration_status="error")
        assert len(self.audit().findings) == 2

    def test_cinder_manage_repairs_a_usage_unless_a_type_is_deleted(self):
        quota.QUOTAS.rollback(CONTEXT, self.reserve(volumes=1))
        row()
        manage.QuotaCommands().sync("project")
        # The plugin does not print the command for Cinder 26, in which it saves nothing.
        saves = not version.version_string().startswith("26.")
        assert bool(self.audit().findings) != saves
        former = volume_types.create(CONTEXT, "former")
        quota.QUOTAS.rollback(CONTEXT, self.reserve(volumes_former=1))
        volume_types.destroy(CONTEXT, former["id"])
        row()
        assert {f.stale for f in self.audit().findings} == {"volumes_former"}
        with self.assertRaises(KeyError):
            manage.QuotaCommands().sync("project")


def attach(volume, status="attached", server=None):
    attachment = objects.VolumeAttachment(
        CONTEXT, volume_id=volume.id, attach_status=status, instance_uuid=server
    )
    attachment.create()
    return attachment


def in_use(**fields):
    return row(status="in-use", attach_status="attached", **fields)


class TestAttachments(unittest.TestCase):
    def setUp(self):
        self.first, self.second, self.gone = (str(uuid.uuid4()) for _ in range(3))

    def audit(self, first_has=None, **arguments):
        servers = Table(
            BY_ID, [Server(self.first, first_has), Server(self.second, None)]
        )
        return run(attachments.check, lambda _: servers, **arguments)

    def test_a_restored_database_differs_from_nova_in_both_directions(self):
        kept, attached_later, bare = in_use(), row(), in_use()
        attach(kept, server=self.first)
        detached_later = attach(in_use(), server=self.first)
        outcome = self.audit([kept.id, attached_later.id, bare.id, "of-another-cinder"])
        assert {(f.id, f.detail or f.problem) for f in outcome.findings} == {
            (attached_later.id, "ForgottenServer"),
            (detached_later.id, "detached"),
            (bare.id, "ForgottenServer"),
            (bare.id, "no-attachment"),
        }

    def test_usual_states_have_no_findings(self):
        migrating, shared = in_use(), in_use(multiattach=True)
        for server in self.first, self.second:
            attach(migrating, server=self.first)
            attach(shared, server=server)
        attach(in_use())  # a host, such as that of Glance
        attach(row(), "error_attaching")
        attach(row(status="reserved"), "reserved", self.gone)  # a new server
        row(status="reserved")
        outcome = self.audit()
        assert (found(outcome), outcome.compared["Attachment"]) == ([], 7)

    def test_each_fault(self):
        bare, twice = in_use(), in_use()
        for server in self.first, self.second:
            attach(twice, server=server)
        attached, reserved = attach(row()), attach(row(), "reserved")
        orphan = attach(in_use(), server=self.gone)
        assert {f.id: f.detail or f.problem for f in self.audit().findings} == {
            bare.id: "no-server",
            twice.id: "several-servers",
            attached.id: "attached",
            reserved.id: "reserved",
            orphan.id: "UnknownServer",
        }

    def test_a_detach_between_two_reads_is_no_finding(self):
        volume = in_use()
        detached = {"status": "available", "attach_status": "detached"}
        assert not self.audit(meanwhile=lambda: change(volume, **detached)).findings

    def test_servers_are_unchecked_without_nova(self):
        def fail(_):
            raise AuditError("no Nova")

        row()
        [(_, reason)] = run(attachments.check, fail).unchecked
        assert reason.endswith("not compared with Nova: no Nova")
