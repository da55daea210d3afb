# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""What a correction declares."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from ._patch import Patch

API = "cinder-api"
SCHEDULER = "cinder-scheduler"
VOLUME = "cinder-volume"
BACKUP = "cinder-backup"

# The releases that the operator is tested with.
ALL_RELEASES = ("2025.1", "2026.1", "2026.2")


@dataclass(frozen=True)
class Correction:
    """One change to Cinder. It names services, a driver, or both."""

    # Makes the change. If it raises an error, the change is undone and the correction is missing.
    apply: Callable[[Patch], None]
    # Only a guard has this. It runs if the guard is missing, and refuses what is then at risk.
    # If it raises an error too, the service does not start.
    refuse: Callable[[Patch], None] | None = None
    # The services that apply the correction at their start.
    services: tuple[str, ...] = ()
    # The name of a class of Cinder. Each volume driver that derives from it gets the correction.
    driver: str = ""
    # Another correction that this one needs. Its name must come earlier in the alphabet.
    needs: str = ""
    # The releases with the fault. The correction does no harm to others, such as a vendor's build.
    releases: tuple[str, ...] = ALL_RELEASES
    # The numbers of Cinder's bugs on Launchpad.
    bugs: tuple[int, ...] = ()
