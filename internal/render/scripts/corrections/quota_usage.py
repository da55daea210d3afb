# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Makes a reservation of quota read the usage that it has locked.

For the first volume of a type, Cinder creates the project's usage of that type, commits, and locks all
usages again. It keeps the values that it read before. So it overwrites the change of a simultaneous
request, and some quota stays reserved for ever.
"""

from __future__ import annotations

from typing import Any

from ._correction import API, VOLUME, Correction
from ._database import database
from ._patch import Patch, Proceed


def _get_quota_usages(proceed: Proceed, context: Any) -> Any:
    context.session.flush()
    context.session.expire_all()
    return proceed()


def apply(patch: Patch) -> None:
    patch.wrap(database(), _get_quota_usages)


CORRECTION = Correction(apply, services=(API, VOLUME))
