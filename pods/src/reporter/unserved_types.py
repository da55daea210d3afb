# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Finds the volume types that no pool can serve, by the rules of the scheduler's CapabilitiesFilter.

The scheduler cannot be asked: get_pools with a volume type fails in its CapacityFilter.
"""

from __future__ import annotations

import functools
import importlib.util
import os
import runpy
from collections.abc import Callable, Sequence
from typing import Any

from .queries import Query
from .readers import Pools

EXTRA_SPECS = """
SELECT x.`key`, x.value FROM volume_types t
JOIN volume_type_extra_specs x ON x.volume_type_id = t.id AND x.deleted = 0
WHERE t.deleted = 0 AND t.name = :name"""


@functools.cache
def matcher() -> Callable[[Any, str], bool]:
    """Load the one file of Cinder that knows operators such as <is>. Its package needs too much memory."""
    cinder: Any = importlib.util.find_spec("cinder")
    path = os.path.dirname(cinder.origin) + "/scheduler/filters/extra_specs_ops.py"
    match: Callable[[Any, str], bool] = runpy.run_path(path)["match"]
    return match


def offers(capabilities: Any, key: str, wanted: str) -> bool:
    if ":" in key and not key.startswith("capabilities:"):
        return True  # the key is for a driver
    value = capabilities
    try:
        for name in key.removeprefix("capabilities:").split(":"):
            value = value[name]
        values = value if isinstance(value, list) else [value]
        return any(matcher()(one, wanted) for one in values)
    except (LookupError, TypeError):
        return False


def read(query: Query, names: Sequence[str], pools: Pools) -> list[str]:
    def is_served(name: str) -> bool:
        specs = query(EXTRA_SPECS, {"name": name})
        return any(
            all(offers(pool["capabilities"], key, value) for key, value in specs)
            for pool in pools
        )

    return [name for name in names if not is_served(name)]
