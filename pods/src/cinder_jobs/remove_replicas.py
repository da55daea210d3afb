#!/usr/bin/env python3
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""remove_replicas.py OPTION...: removes the former replicas in REPLICA_HOSTS from Cinder.

The operator has seen that their pods are gone. The first replica gets their volumes and their backups,
and the correction lost-requests then ends their unfinished work. The options name the configuration files.
"""

from __future__ import annotations

import json
import os
import re
import sys
from typing import Any

import sqlalchemy
from cinder import context, objects
from cinder.common import config  # noqa: F401 - it registers the options
from oslo_config import cfg

VOLUME = "cinder-volume"
# These tables have a host, with or without a pool.
TABLES = ("volumes", "`groups`", "consistencygroups", "image_volume_cache_entries")

MOVE = """UPDATE {} SET host = REPLACE(host, :host, :first)
WHERE SUBSTRING_INDEX(host, '#', 1) = :host"""
# Deleted volumes count, because the purge cannot remove a service that any row names.
MOVE_SERVICE = """UPDATE volumes SET service_uuid = (
  SELECT uuid FROM services WHERE host = :first AND `binary` = :binary ORDER BY deleted, id DESC LIMIT 1)
WHERE service_uuid = :uuid"""
RELEASE_WORKERS = "UPDATE workers SET service_id = NULL WHERE service_id = :id"
MOVE_BACKUPS = "UPDATE backups SET host = :first WHERE host = :host"
REMOVE = (
    "UPDATE services SET deleted = 1, deleted_at = UTC_TIMESTAMP() WHERE uuid = :uuid"
)
REMOVE_EMPTY_CLUSTER = """UPDATE clusters SET deleted = 1, deleted_at = UTC_TIMESTAMP(), race_preventer = id
WHERE deleted = 0 AND name = :first
  AND NOT EXISTS (SELECT 1 FROM services WHERE deleted = 0 AND cluster_name = :first)"""

BATCH = 1000
BATCH_END = "SELECT MAX(id) FROM (SELECT id FROM volumes WHERE id > :after ORDER BY id LIMIT :size) AS batch"
IN_BATCH = " AND id > :after AND id <= :last"


def move_volumes(engine: Any, names: dict[str, object]) -> None:
    """One transaction for all volumes would block their requests until its end."""
    batch = {**names, "after": "", "size": BATCH}
    while True:
        with engine.begin() as connection:
            batch["last"] = connection.scalar(sqlalchemy.text(BATCH_END), batch)
            if batch["last"] is None:
                return
            for statement in MOVE.format("volumes"), MOVE_SERVICE:
                connection.execute(sqlalchemy.text(statement + IN_BATCH), batch)
        batch["after"] = batch["last"]


def remove_row(service: Any, first: str) -> None:
    statements = [MOVE_BACKUPS]
    if service.binary == VOLUME:
        statements = [*map(MOVE.format, TABLES), MOVE_SERVICE, RELEASE_WORKERS]
    names = {
        "host": service.host,
        "first": first,
        "id": service.id,
        "uuid": service.uuid,
        "binary": service.binary,
    }
    engine = sqlalchemy.create_engine(
        cfg.CONF.database.connection, isolation_level="READ COMMITTED"
    )
    if service.binary == VOLUME:
        move_volumes(engine, names)
    # This also moves a clone that has got the old host from its source in the meantime.
    with engine.begin() as connection:
        for statement in *statements, REMOVE, REMOVE_EMPTY_CLUSTER:
            connection.execute(sqlalchemy.text(statement), names)
    engine.dispose()


def main(hosts: list[str], options: list[str]) -> None:
    objects.register_all()
    cfg.CONF(options, project="cinder")
    admin = context.get_admin_context()
    for service in objects.ServiceList.get_all(admin):
        if service.host not in hosts or service.is_up:
            continue
        first = re.sub(r"_replica[2-9](?=@|$)", "", service.host, count=1)
        remove_row(service, first)
        print("removed", service.host, flush=True)


if __name__ == "__main__":
    main(json.loads(os.environ["REPLICA_HOSTS"]), sys.argv[1:])
