# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Checks the lock server in the way in which the services use it."""

from __future__ import annotations

import importlib
import uuid

from .report import Data

DEADLINE = 15


def check(url: str) -> Data:
    """Take a lock, and give it back. Each check has a new connection, so it also tries the login."""
    name = f"cinder-operator-{uuid.uuid4()}".encode()
    # Only a reporter with a lock server pays for the memory of this library.
    coordinator = importlib.import_module("tooz.coordination").get_coordinator(
        url, name
    )
    coordinator.start()
    try:
        with coordinator.get_lock(name):
            return {}
    finally:
        coordinator.stop()
