# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

import sqlalchemy
from cinder import objects

from cinder_jobs import remove_replicas
from tests.real_cinder import CONTEXT, fresh, row


def add_functions_of_mysql(connection, _):
    connection.create_function("SUBSTRING_INDEX", 3, lambda s, at, _: s.split(at)[0])
    connection.create_function("UTC_TIMESTAMP", 0, lambda: "2026-01-01 00:00:00")


def service(host):
    stored = objects.Service(CONTEXT, host=host, binary="cinder-volume")
    stored.create()
    return stored


def test_a_transaction_moves_one_batch_of_volumes():
    first, second = service("cinder@a"), service("cinder_replica2@a")
    volumes = [row(host=second.host + "#p", service_uuid=second.uuid) for _ in range(5)]
    other = row(host="cinder_replica2@b#p")
    counts = []

    def count(connection):
        moved = "SELECT COUNT(*) FROM volumes WHERE host = 'cinder@a#p'"
        counts.append(connection.exec_driver_sql(moved).scalar())

    sqlalchemy.event.listen(sqlalchemy.Engine, "connect", add_functions_of_mysql)
    sqlalchemy.event.listen(sqlalchemy.Engine, "commit", count)
    # SQLite lacks the isolation level.
    create = sqlalchemy.create_engine
    sqlalchemy.create_engine = lambda url, **_: create(url)
    remove_replicas.BATCH = 1
    remove_replicas.remove_row(second, first.host)

    assert set(counts) >= {1, 2, 3, 4, 5}
    assert {fresh(volume).service_uuid for volume in volumes} == {first.uuid}
    assert fresh(other).host == other.host
    assert [s.host for s in objects.ServiceList.get_all(CONTEXT)] == [first.host]
