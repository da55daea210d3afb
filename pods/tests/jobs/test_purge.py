# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

import datetime

import pytest
import sqlalchemy
from cinder import objects
from oslo_db.exception import DBReferenceError

from cinder_jobs import purge
from corrections._database import database, sql, utc_now
from tests.real_cinder import CONTEXT, OWNER, TYPE, row


def deleted(days):
    volume = row().id
    at = utc_now() - datetime.timedelta(days=days)
    statement = "UPDATE volumes SET deleted = 1, deleted_at = :at WHERE id = :id"
    sql(statement, id=volume, at=at)
    return volume


def test_a_purge_that_fails_keeps_its_progress():
    sqlalchemy.event.listen(
        database().get_engine(),
        "checkout",
        lambda connection, *_: connection.execute("PRAGMA foreign_keys = ON"),
    )
    purge.BATCH = 2
    old = sorted(deleted(31) for _ in range(5))
    kept = {row().id, deleted(29), *old[:2]}
    objects.Snapshot(CONTEXT, volume_id=old[0], volume_type_id=TYPE, **OWNER).create()
    with pytest.raises(DBReferenceError):
        purge.purge(CONTEXT, 30)
    assert {volume for (volume,) in sql("SELECT id FROM volumes")} == kept
