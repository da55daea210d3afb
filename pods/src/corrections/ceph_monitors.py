# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Lets simultaneous attachments share one list of Ceph's monitors.

For each attachment and each backup, the driver starts the command ceph, which takes 30 MiB. Nine at
the same time exceed the memory limit of the service.
"""

from __future__ import annotations

import threading
import time
from typing import Any

from ._correction import Correction
from ._patch import Patch, Proceed, need


def apply(patch: Patch) -> None:
    need(patch.driver, "_ceph_args")
    lock = threading.Lock()
    # The time and the result of the last answer, for each Ceph cluster.
    answers: dict[str, tuple[float, Any]] = {}

    def _get_mon_addrs(proceed: Proceed, self: Any) -> Any:
        asked, cluster = time.monotonic(), str(self._ceph_args())
        with lock:
            if cluster not in answers or answers[cluster][0] < asked:
                result = proceed()
                answers[cluster] = time.monotonic(), result
            return answers[cluster][1]

    patch.wrap(patch.driver, _get_mon_addrs)


CORRECTION = Correction(apply, driver="RBDDriver")
