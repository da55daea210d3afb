# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Pools, as the scheduler's CapacityFilter sees them for a volume type without extra specs."""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping
from typing import Any

from .report import Data, fit

# A driver reports these words if it has no figure.
NO_FIGURE = ("infinite", "unknown")
# The ratio of an empty pool, if max_over_subscription_ratio is "auto".
FIRST_AUTO_RATIO = 20.0
# More GiB than this overflow a count of bytes on the hub.
MAX_GIB = 2.0**32


def pools(answer: Iterable[Mapping[str, Any]], default_ratio: str) -> Data:
    """Return the part pools for the scheduler's answer to get_pools."""
    items = (
        {"host": p["name"].partition("#")[0], **pool(p["capabilities"], default_ratio)}
        for p in sorted(answer, key=lambda p: str(p["name"]))
    )
    return {"items": fit("pools", items)}


def pool(stats: Mapping[str, Any], default_ratio: str) -> Data:
    """Return the figures of one pool."""
    total = number(stats.get("total_capacity_gb"))
    free = number(stats.get("free_capacity_gb"))
    provisioned = number(
        stats.get("provisioned_capacity_gb", stats.get("allocated_capacity_gb"))
    )
    reserved = number(stats.get("reserved_percentage")) or 0.0
    limit = None

    if stats.get("free_capacity_gb") in NO_FIGURE:
        full = False
    elif stats.get("total_capacity_gb") in NO_FIGURE:
        full = free is None or reserved != 0
    elif total is None or total <= 0 or free is None:
        # The NFS driver reports 0 for an export that it cannot mount. That is no size.
        full, total, free = True, None, None
    else:
        limit = total - math.floor(total * (reserved / 100))
        used = provisioned or 0.0
        if stats.get("thin_provisioning_support"):
            # The filter ignores the free space of a thin pool.
            setting = stats.get("max_over_subscription_ratio") or default_ratio
            limit *= ratio(setting, used, total - free)
            room = limit - used
        else:
            room = min(limit - used, free)
        full = round(room, 2) < 1

    return {
        "totalGiB": gib(total),
        "freeGiB": gib(free),
        "provisionedGiB": gib(provisioned),
        "provisionLimitGiB": gib(limit),
        "full": full,
        "down": stats.get("backend_state") == "down",
    }


def ratio(setting: object, provisioned: float, written: float) -> float:
    """Return the over-subscription ratio, or 0 if it is invalid: the filter refuses such a pool."""
    if setting != "auto":
        value = number(setting) or 0.0
    elif provisioned == 0:
        value = FIRST_AUTO_RATIO
    else:
        value = 1 + provisioned / (max(written, 0) + 1)
    return value if value >= 1 else 0.0


def number(value: Any) -> float | None:
    """Return a driver's figure, which may be a number in a string, or None."""
    try:
        result = float(value)
    except (TypeError, ValueError):
        return None
    return result if math.isfinite(result) else None


def gib(value: float | None) -> float | None:
    """Return a size for the report. Cinder's own counts can fall below zero."""
    if value is None or value > MAX_GIB:
        return None
    return round(max(value, 0.0), 2)
