# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""When the kernel has last killed a process of this pod for lack of memory.

With cgroup v1, or with the kubelet's singleProcessOOMKill, the container outlives such a kill, and
the status of the pod does not show it. The cgroup counts the kills, but has no times. So the first
process that sees a new count writes it to a file, whose time then holds for all processes.
"""

from __future__ import annotations

import contextlib
import functools
import os

CGROUPS = os.environ.get("CINDER_HEALTH_CGROUPS", "/sys/fs/cgroup")
MEMBERSHIP = "/proc/self/cgroup"
# As in cinder_health/settings.py, which an API without Keystone lacks.
TMP = (
    os.environ["TMPDIR"] if os.access(os.environ.get("TMPDIR", ""), os.W_OK) else "/tmp"
)
NOTE = os.path.join(TMP, "cinder-memory-kills")


def lines(path: str) -> list[str]:
    """Return no lines for a missing file."""
    try:
        with open(path, encoding="utf-8") as file:
            return file.read().splitlines()
    except FileNotFoundError:
        return []


@functools.cache
def counter_file() -> str:
    """Return the file that counts the kills in this container, or raise OSError.

    Most containers have their own cgroup at the mount point. A privileged one may see the tree of
    its node, whose other counters include the kills in other pods.
    """
    for line in lines(MEMBERSHIP):
        _, controllers, path = line.split(":", 2)
        if "memory" in controllers.split(","):
            mount, name = f"{CGROUPS}/memory", "memory.oom_control"
        elif not controllers:
            mount, name = CGROUPS, "memory.events"
        else:
            continue
        for folder in mount + path, mount:
            if str(os.getpid()) in lines(f"{folder}/cgroup.procs"):
                return f"{folder}/{name}"
    raise FileNotFoundError("the container does not see its cgroup")


def note_new_kills() -> None:
    counter = counter_file()
    count = dict(line.split() for line in lines(counter)).get("oom_kill", "0")
    if count == "0":
        return
    # The note outlives the container, and the cgroup of the next one counts from zero.
    seen = f"{os.stat(counter).st_ino} {count}"
    if lines(NOTE) != [seen]:
        new = f"{NOTE}.{os.getpid()}"
        with open(new, "w", encoding="utf-8") as file:
            file.write(seen)
        os.replace(new, NOTE)


def last_kill() -> float:
    """Return the Unix time of the last kill, or 0 if none is known."""
    with contextlib.suppress(OSError, ValueError):
        note_new_kills()
    try:
        return os.stat(NOTE).st_mtime
    except OSError:
        return 0
