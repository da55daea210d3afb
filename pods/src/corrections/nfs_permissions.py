# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Lets the NFS driver work on an export with files and folders of other users.

Cinder gives an overlay the owner of its volume, which only root can do. The driver also does not
start if the export has a folder that it cannot read, such as lost+found.
"""

from __future__ import annotations

import contextlib
import os
from typing import Any

from ._correction import NFS, Correction
from ._patch import Patch, Proceed, load


def give_overlay_the_group(
    proceed: Proceed, *, backing_filename: str, new_snap_path: str
) -> None:
    """The other users of the volume reach the overlay through its group."""
    try:
        proceed()
    except load("oslo_concurrency.processutils").ProcessExecutionError as error:
        # This is the last step.
        if "chown" not in error.cmd.split():
            raise
    backing = os.path.join(os.path.dirname(new_snap_path), backing_filename)
    with contextlib.suppress(PermissionError):
        os.chown(new_snap_path, -1, os.stat(backing).st_gid)


def has_closed_folder(folder: str) -> bool:
    with os.scandir(folder) as entries:
        return any(e.is_dir() and not os.access(e.path, os.R_OK) for e in entries)


def accept_partial_sum(proceed: Proceed) -> Any:
    """du fails for a folder that it cannot read, but prints the sum of all other files."""
    try:
        return proceed()
    except load("oslo_concurrency.processutils").ProcessExecutionError as error:
        words = str(error.cmd).split()
        if "du" in words and error.stdout and has_closed_folder(words[-1]):
            return error.stdout, error.stderr
        raise


def apply(patch: Patch) -> None:
    """This correction needs only the methods that its steps surround."""


CORRECTION = Correction(apply, driver=NFS)
