# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The scratch space, on which a volume service downloads and converts images.

A request reserves the most that it can need. Its files are sparse and usually much smaller, so a
request that might not fit runs alone, and fails only if the space really ends.
"""

from __future__ import annotations

import contextlib
import os
import shutil
import tempfile
import threading
from collections.abc import Callable, Iterator
from contextvars import ContextVar
from typing import Any

from ._budget import MIB, Budget
from ._patch import load, setting

# Only this pod uses the operator's folder. extraConfig can name another one.
OWN_FOLDER = "/var/lib/cinder/conversion"
# The limit of ephemeral-storage in MiB. It is 0 or unset if it does not apply.
LIMIT = "CINDER_SCRATCH_MIB"
# The usual shares of free space below which a kubelet evicts pods. The first is its default for a
# disk that also has the images.
EVICTION_THRESHOLDS = (0.15, 0.10, 0.05)
# Room for the logs of the pod, and for the bytes that a request writes between two checks.
MARGIN = 256 * MIB
CHECK_SECONDS, CHECK_BYTES = 0.1, 16 * MIB

# The ID of the image that the current request works on.
IMAGE: ContextVar[str] = ContextVar("image", default="")


def folder() -> str:
    return str(load("cinder.volume.volume_utils").image_conversion_dir())


def files() -> Iterator[str]:
    for parent, _, names in os.walk(folder()):
        yield from (os.path.join(parent, name) for name in names)


def remove_old_files() -> None:
    """The folder outlives a process that was killed."""
    if load("oslo_config.cfg").CONF.image_conversion_dir == OWN_FOLDER:
        with contextlib.suppress(OSError):
            for path in files():
                os.remove(path)


def used() -> int:
    total = 0
    for path in files():
        with contextlib.suppress(FileNotFoundError):
            total += os.lstat(path).st_blocks * 512
    return total


def size() -> float:
    """Return the bytes that all requests together may use."""
    disk = shutil.disk_usage(folder())
    room: float = disk.free + used()
    on_node = os.stat(folder()).st_dev == os.stat(tempfile.gettempdir()).st_dev
    if on_node:
        # This pod runs, so the kubelet does not have a threshold that the disk has already passed.
        thresholds = (share * disk.total for share in EVICTION_THRESHOLDS)
        room -= next((kept for kept in thresholds if kept < room), 0)
        if limit := int(os.environ.get(LIMIT, "0")):
            room = min(room, limit * MIB)
    return room - min(MARGIN, room / 4)


def too_big() -> Any:
    """Cinder gives the owner of the volume a message for this type of error."""
    return load("cinder.exception").ImageTooBig(
        image_id=IMAGE.get(),
        reason=f"the scratch space of the volume service has {size() / MIB:.0f} MiB; "
        "set or raise spec.volume.imageConversion.size of the Cinder; without that field, "
        "it is the free disk of the node above the eviction threshold (usually 15 % of the disk), "
        "up to the limit of ephemeral-storage",
    )


SPACE = Budget(size)


@contextlib.contextmanager
def reserve(image_id: str, least: int, most: int) -> Iterator[None]:
    with setting(IMAGE, image_id):
        if least > size():
            raise too_big()
        with SPACE.share(most):
            yield


class End:
    """Finds the end of the space while one file grows. Other pods can fill the disk meanwhile."""

    def __init__(self) -> None:
        self._size = size()

    def is_reached(self) -> bool:
        # The size jumps up when the disk passes a threshold.
        self._size = min(self._size, size())
        return used() > self._size


class CheckedFile:
    """The file of a download."""

    def __init__(self, file: Any) -> None:
        self._file, self._end, self._unchecked = file, End(), 0

    def __getattr__(self, name: str) -> Any:
        return getattr(self._file, name)

    def write(self, data: bytes) -> Any:
        self._unchecked += len(data)
        if self._unchecked >= CHECK_BYTES:
            self._unchecked = 0
            if self._end.is_reached():
                raise too_big()
        return self._file.write(data)


def is_target_of(command: tuple[object, ...]) -> bool:
    """Tell whether a program that copies data writes to the scratch space."""
    paths = [word for word in map(str, command) if word.startswith("/")]
    # rbd names its configuration last.
    targets = paths[:1] if command[:2] == ("rbd", "export") else [str(command[-1])]
    return SPACE.is_held() and any(path.startswith(folder()) for path in targets)


def run_checked(execute: Callable[..., Any], command: tuple[object, ...]) -> Any:
    """Run a program, and kill it at the end of the space. execute takes the options of processutils."""
    end, finished, killed = End(), threading.Event(), threading.Event()

    def watch(process: Any) -> None:
        while not finished.wait(CHECK_SECONDS):
            if end.is_reached():
                killed.set()
                process.kill()
                return

    def on_execute(process: Any) -> None:
        threading.Thread(target=watch, args=(process,), daemon=True).start()

    try:
        result = execute(on_execute=on_execute)
    except load("oslo_concurrency.processutils").ProcessExecutionError as error:
        if not (killed.is_set() or end.is_reached()):
            raise
        if command[0] == "gzip":
            # Cinder removes only the file without the suffix.
            packed = str(command[-1]).removesuffix(".gz") + ".gz"
            with contextlib.suppress(FileNotFoundError):
                os.remove(packed)
        raise too_big() from error
    finally:
        finished.set()
    if end.is_reached():
        raise too_big()
    return result
