# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The count of a detach."""

import datetime
import os
import sys
from unittest import mock

import pytest
from cinder import objects

from cinder_jobs import backend_usage
from tests.real_cinder import CONF, CONTEXT, OWNER, TYPE, change, fresh, row

HOST = "cinder@nfs-a"
DETACHED = "the backend is being detached"


@pytest.fixture
def count(tmp_path):
    """Return a function that runs the Job, and returns its exit code and its message."""
    message = tmp_path / "message"
    backend_usage.MESSAGE_FILE = message
    sys.argv = ["backend_usage.py", HOST, "--config-file", *CONF.config_file]

    def run():
        with pytest.raises(SystemExit) as end:
            backend_usage.main()
        return end.value.code, message.read_text()

    return run


def service(**fields):
    stored = objects.Service(CONTEXT, host=HOST, binary="cinder-volume", **fields)
    stored.create()
    return stored


def test_an_empty_backend_is_disabled(count):
    stored = service()
    row(host="cinder@nfs-b#pool")
    assert count() == (0, "volumes=0 snapshots=0")
    assert (fresh(stored).disabled, fresh(stored).disabled_reason) == (True, DETACHED)


def test_the_reason_of_a_person_stays(count):
    stored = service(disabled=True, disabled_reason="disk replacement")
    count()
    assert fresh(stored).disabled_reason == "disk replacement"


def test_all_replicas_count_without_a_service_and_without_loading_rows(count):
    row(host="cinder_replica5@nfs-a#pool")
    volume = row(host=HOST + "#pool")
    for _ in range(5):
        objects.Snapshot(
            CONTEXT, volume_id=volume.id, volume_type_id=TYPE, **OWNER
        ).create()
    elsewhere = row(host="cinder@nfs-b#pool").id
    objects.Snapshot(
        CONTEXT, volume_id=elsewhere, volume_type_id=TYPE, **OWNER
    ).create()
    with mock.patch.object(objects.Snapshot, "_from_db_object", None):
        assert count() == (10, "volumes=2 snapshots=5")


def test_a_volume_may_be_on_its_way(count):
    _, copied, stuck = (change(row(), migration_status="migrating") for _ in range(3))
    row(migration_status="target:" + copied.id)
    change(stuck, updated_at=stuck.updated_at - datetime.timedelta(hours=25))
    assert count() == (10, "volumes=0 snapshots=0 migrations=1")


@pytest.mark.parametrize(
    ("error", "text"),
    [
        ("Lost connection\n[SQL: SELECT 1]", "Lost connection"),
        ("no mysql+pymysql://u:p%40ss@db/cinder", "no ***"),
        ("u may not use p@ss", "u may not use ***"),
    ],
)
def test_a_failed_count_is_no_zero_and_hides_the_password(count, error, text):
    def fail(*_, **__):
        os.environ["OS_DATABASE__CONNECTION"] = "mysql+pymysql://u:p%40ss@db/cinder"
        raise RuntimeError(error)

    with mock.patch.object(objects.VolumeList, "get_all", fail):
        assert count() == (1, "error: RuntimeError: " + text)
