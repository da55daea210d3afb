# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The last kill for memory in each service. corrections/_states.py writes the rows."""

from __future__ import annotations

from datetime import datetime, timedelta

from .queries import Query
from .report import Data

# The hub remembers each kill, so the newest few are enough.
KILLS = """
SELECT initiator, value FROM driver_initiator_data
WHERE namespace = 'cinder-operator.memory-kills' AND updated_at >= :since
ORDER BY updated_at DESC, initiator LIMIT 16"""
RETENTION = timedelta(hours=1)


def read(query: Query, now: datetime) -> list[Data]:
    """Return the items of the part memoryKills."""
    since = (now - RETENTION).isoformat(" ", "seconds")
    items = []
    for initiator, value in query(KILLS, {"since": since}):
        binary, _, host = initiator.partition(" ")
        items.append({"binary": binary, "host": host, "time": int(value)})
    return items
