# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Which backup target has a backup, and which one gets a new backup.

The host of a backup service names the zone of its target, so the table of services lists the targets.
The host of a backup says where its data is. Its zone does not: any target can have stored it.
"""

from __future__ import annotations

import re
from typing import Any

from ._correction import BACKUP
from ._database import admin
from ._patch import load
from ._replicas import choose, first_replica, last_seen

# render.BackupHost makes these names. storage_audit/rows.py has the same rules.
ZONE_MARK = "_zone_"
ZONED = re.compile(rf"-backup{ZONE_MARK}([a-z0-9-]+)(?:_replica[2-9])?$")


def label_of(host: str | None) -> str:
    """Return the label of the target in a host. That of the target without a zone is empty.

    That target also has the backups of an earlier Cinder.
    """
    match = ZONED.search(host or "")
    return match[1] if match else ""


def without_zone(host: str) -> str:
    return first_replica(host).partition(ZONE_MARK)[0]


class Targets:
    """The backup services at one moment, by the label of their target."""

    def __init__(self) -> None:
        rows = load("cinder.objects").ServiceList.get_all_by_topic(admin(), BACKUP)
        if any(label_of(row.host) for row in rows):
            # The services of a former Cinder keep their rows, and are no target.
            named = [row for row in rows if without_zone(row.host).endswith("-backup")]
            own = without_zone(max(named, key=last_seen).host)
            rows = [row for row in rows if without_zone(row.host) == own]
        self.services: dict[str, list[Any]] = {}
        for row in rows:
            self.services.setdefault(label_of(row.host), []).append(row)
        self.have_zones = any(self.services)

    def zone(self, label: str) -> str | None:
        rows = self.services.get(label) if label else None
        return rows[0].availability_zone if rows else None

    def for_zone(self, zone: str | None) -> str:
        """Return the label of the target for new backups in a zone."""
        labels = (label for label in self.services if self.zone(label) == zone)
        return next(labels, "")

    def matter_for(self, label: str) -> bool:
        """Without zones, any backup service can do the work."""
        return self.have_zones or bool(label)

    def host(self, label: str) -> str | None:
        """Return a replica of a target that is up."""
        return choose(self.services.get(label, ()))
