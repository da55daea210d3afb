# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Correct the faults of Cinder that no option avoids, and note its state, when it imports their modules.

Python imports this module at its start, because the script start puts the folder on PYTHONPATH.
It must not import Cinder or threading: eventlet has not patched them yet.
"""

from __future__ import annotations

import contextlib
import importlib.machinery
import importlib.util
import os
import sys
from collections.abc import Callable, Sequence
from types import ModuleType
from typing import Any

BASE = "cinder.db.base"
# BASE calls dispose_engine of the first module up to 2026.1, and of the second one since 2026.2.
OWNERS = ("cinder.db", "cinder.db.api")
# Seconds. By default a volume service gets 15 minutes to finish its work, and as many to start.
VOLUME_SERVICE_TIMEOUT = 1800


def unless_constructing(dispose: Callable[[], object]) -> Callable[[], None]:
    """Return a function that calls dispose for every caller but BASE."""

    def dispose_engine() -> None:
        if sys._getframe(1).f_globals.get("__name__") != BASE:
            dispose()

    return dispose_engine


def keep_pool(_: ModuleType) -> None:
    """Make each process keep one pool of database connections.

    The constructor in BASE replaces the pool. The scheduler runs it for each new volume, and the
    backup service for each operation. Connections that are in use at that moment stay open until
    Python's garbage collector finds them, and a request that waits for one of them stalls. So no
    setting limits the connections of a busy service. Cinder still replaces the pool before it forks.
    """
    for owner in OWNERS:
        names = getattr(sys.modules.get(owner), "__dict__", {})
        if "dispose_engine" in names:
            names["dispose_engine"] = unless_constructing(names["dispose_engine"])


def keep_migrated_file(nfs: ModuleType) -> None:
    """Keep the copy of a migrated volume from replacing a file.

    The NFS driver gives the copy the name of the original, and Cinder then deletes the original. If
    both backends reach one directory by different names, that deletes the only file.
    """
    update = nfs.NfsDriver.update_migrated_volume

    def update_migrated_volume(
        self: Any, ctxt: Any, volume: Any, new_volume: Any, original_volume_status: str
    ) -> Any:
        folder = os.path.dirname(self.local_path(new_volume))
        if os.path.lexists(
            os.path.join(folder, nfs.CONF.volume_name_template % volume.id)
        ):
            # The copy of an attached volume keeps its own name.
            original_volume_status = "in-use"
        return update(self, ctxt, volume, new_volume, original_volume_status)

    nfs.NfsDriver.update_migrated_volume = update_migrated_volume


def correct_nfs(nfs: ModuleType) -> None:
    """Apply all corrections of the NFS driver."""
    keep_migrated_file(nfs)
    importlib.import_module("cinder_nfs").install(nfs)


def keep_owners(utils: ModuleType) -> None:
    """Let a backup open a file of another user, such as a hypervisor, through its group.

    Cinder would change the owner first. Only root can do that, and many NFS servers refuse it too.
    """
    vars(utils)["temporary_chown"] = lambda *_, **__: contextlib.nullcontext()


def serve_all_zones(module: ModuleType) -> None:
    """Let the one backup service work for all availability zones. It mounts all backends.

    The API and the scheduler would look for a backup service in the zone of the volume.
    """
    owner = getattr(module, "HostManager", None) or module.API
    choose = owner._get_available_backup_service_host

    def in_any_zone(self: Any, host: Any, az: Any, *args: Any, **kwargs: Any) -> Any:
        return choose(self, host, None, *args, **kwargs)

    owner._get_available_backup_service_host = in_any_zone


def learn_zones(api: ModuleType) -> None:
    """Let the API accept a new availability zone within seconds. By default it needs an hour."""
    api.CONF.set_default("az_cache_duration", 10)


def wait_for_volume_services(backup: ModuleType) -> None:
    """Make a backup or a restore wait for a volume service that restarts.

    Both call that service at their start and their end, and fail after rpc_response_timeout. Raising
    this option would also slow down other calls: Debian's backup service calls itself before each
    heartbeat and each backup, and gets no answer while it shuts down.
    """

    def with_longer_timeout(method: Callable[..., None]) -> Callable[..., None]:
        def wrapper(self: Any, *args: object, **kwargs: object) -> None:
            method(self, *args, **kwargs)
            with contextlib.suppress(AttributeError):
                self.volume_rpcapi.client.timeout = max(
                    backup.CONF.rpc_response_timeout, VOLUME_SERVICE_TIMEOUT
                )

        return wrapper

    # Both methods create the client. Cinder calls reset after SIGHUP.
    manager = backup.BackupManager
    manager.__init__ = with_longer_timeout(manager.__init__)
    manager.reset = with_longer_timeout(manager.reset)


def connect_to_swift(swift: ModuleType) -> None:
    """Make the Swift driver connect also for a context without a user.

    A restarted backup service resumes its deletions with such a context. Without a connection, it
    reports a backup as deleted and leaves its objects. The operator's login needs no context.
    """
    construct = swift.SwiftBackupDriver.__init__

    def __init__(self: Any, *args: object, **kwargs: object) -> None:
        construct(self, *args, **kwargs)
        if not hasattr(self, "conn"):
            self.initialize()

    swift.SwiftBackupDriver.__init__ = __init__


def note_heartbeats(service: ModuleType) -> None:
    """Make a service note its heartbeats for the readiness probe. It also works without that."""
    with contextlib.suppress(ImportError, AttributeError):
        importlib.import_module("cinder_heartbeat").install(service)


def note_driver_failure(manager: ModuleType) -> None:
    """Make a volume service note why its driver does not start. It also works without that."""
    with contextlib.suppress(ImportError, AttributeError):
        importlib.import_module("cinder_driver").install(manager)


CORRECTIONS = {
    BASE: keep_pool,
    "cinder.backup.api": serve_all_zones,
    "cinder.backup.drivers.swift": connect_to_swift,
    "cinder.backup.manager": wait_for_volume_services,
    "cinder.scheduler.host_manager": serve_all_zones,
    "cinder.service": note_heartbeats,
    "cinder.utils": keep_owners,
    "cinder.volume.api": learn_zones,
    "cinder.volume.drivers.nfs": correct_nfs,
    "cinder.volume.manager": note_driver_failure,
}


class Loader(importlib.machinery.SourceFileLoader):
    """Loads a module, and then corrects it."""

    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        CORRECTIONS[self.name](module)


class Finder:
    """An import hook for the modules in CORRECTIONS."""

    def find_spec(
        self, name: str, path: Sequence[str] | None = None, target: object = None
    ) -> importlib.machinery.ModuleSpec | None:
        if name not in CORRECTIONS:
            return None
        spec = importlib.machinery.PathFinder.find_spec(name, path)
        if spec and isinstance(spec.loader, importlib.machinery.SourceFileLoader):
            spec.loader = Loader(name, spec.loader.path)
        return spec


def run_hidden_module() -> None:
    """Run the image's own sitecustomize, which this module hides."""
    here = os.path.dirname(os.path.abspath(__file__))
    others = [folder for folder in sys.path if os.path.abspath(folder) != here]
    spec = importlib.machinery.PathFinder.find_spec(__name__, others)
    if spec and spec.loader:
        spec.loader.exec_module(importlib.util.module_from_spec(spec))


sys.meta_path.insert(0, Finder())
run_hidden_module()
