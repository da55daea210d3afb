# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Makes the Swift driver connect also for a context without a user.

A restarted backup service resumes its deletions with such a context. Without a connection, it
cannot delete their objects. The operator's login needs no context.
"""

from __future__ import annotations

from typing import Any

from ._correction import BACKUP, Correction
from ._patch import Patch, Proceed, load, need


def __init__(proceed: Proceed, self: Any) -> None:
    proceed()
    if not hasattr(self, "conn"):
        self.initialize()


def apply(patch: Patch) -> None:
    driver = load("cinder.backup.drivers.swift").SwiftBackupDriver
    need(driver, "initialize")
    patch.wrap(driver, __init__)


CORRECTION = Correction(apply, services=(BACKUP,))
