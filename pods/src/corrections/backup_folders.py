# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Lets the backup service use an NFS export with the owners and modes that it has.

Before each operation, Cinder changes the group and the mode of all files, unless the export has the
service's own group. That fails for files of other users. A service with host access is root, which
many servers map to nobody. It then cannot write to the folders that it has made without host access.

A user names the folder of a backup, and Cinder accepts a path that leaves the export. Such a backup
is available, and its data goes with the pod.
"""

from __future__ import annotations

import os
import subprocess
from typing import Any

from ._correction import BACKUP, Correction
from ._patch import Patch, Proceed, load


def _init_backup_repo_path(proceed: Proceed, self: Any) -> Any:
    original = self._execute

    def execute(*command: Any, **options: Any) -> Any:
        if command[0] in ("chgrp", "chmod"):
            return "", ""
        return original(*command, **options)

    self._execute = execute
    return proceed()


def put_container(proceed: Proceed, self: Any, container: str) -> None:
    if os.path.isabs(container) or ".." in container.split("/"):
        raise load("cinder.exception").InvalidBackup(
            reason="its container must be a relative path without '..'"
        )
    try:
        proceed()
    except PermissionError:
        if os.geteuid() != 0:
            raise
        # Without host access, the user of the service has the same ID as its group.
        path = os.path.join(self.backup_path, container)
        subprocess.run(
            ["mkdir", "-p", "-m", "770", path], user=os.getegid(), check=True
        )


def apply(patch: Patch) -> None:
    driver = load("cinder.backup.drivers.nfs").NFSBackupDriver
    patch.wrap(driver, _init_backup_repo_path)
    patch.wrap(driver, put_container)


CORRECTION = Correction(apply, services=(BACKUP,))
