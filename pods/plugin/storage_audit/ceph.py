# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Reads the images of a Ceph pool. It takes no lock, and does not watch an image."""

from __future__ import annotations

import contextlib
import importlib
import re
import struct
from collections.abc import Iterable, Iterator
from typing import Any

from .findings import AuditError
from .rows import Volume
from .storage import GIB, UUID, Data, reason

# Seconds that Ceph gets for an answer. By default its client waits for ever.
TIMEOUT = 30
# The snapshot ID that stands for the image itself.
HEAD = 2**64 - 2
# Cinder adds this to the name of a deleted volume that clones still need.
DELETED = ".deleted"


class Pool:
    """Implements storage.Store."""

    suffixes = r"\.deleted"
    # Cinder rounds the size of an image up when it takes the image over.
    rounding = GIB - 1

    def __init__(self, conf: str, user: str, name: str, cluster: str = "ceph") -> None:
        self.name, self.location = name, "Ceph pool " + name
        # The arguments with which the program rbd logs in.
        self.login = ["--conf", conf, "--id", user]
        self._ids: dict[str, str] = {}
        self._rados: Any = importlib.import_module("rados")
        self._rbd: Any = importlib.import_module("rbd")
        with self._ending_at(self._rados.Error):
            self._cluster = self._rados.Rados(
                rados_id=user, clustername=cluster, conffile=conf
            )
            for option in "client_mount", "rados_mon_op", "rados_osd_op":
                self._cluster.conf_set(option + "_timeout", str(TIMEOUT))
            self._cluster.connect()
            self._objects = self._cluster.open_ioctx(name)

    @contextlib.contextmanager
    def _ending_at(self, *errors: type[Exception]) -> Iterator[None]:
        try:
            yield
        except errors as error:
            raise AuditError(f"cannot read {self.location}: {reason(error)}") from error

    def holds(self, volume: Volume) -> bool:
        return True

    def names(self) -> Iterable[str]:
        with self._ending_at(self._rados.Error, self._rbd.Error):
            images = self._rbd.RBD().list2(self._objects)
            self._ids = {image["name"]: image["id"] for image in images}
        return self._ids

    def path(self, name: str) -> str:
        return f"{self.name}/{name}"

    def read(self, name: str) -> Data | None:
        # After a timeout, each further image would take as long.
        with self._ending_at(self._rados.TimedOut, self._rbd.Timeout):
            return self._read_header(name) or self._open(name)

    def _read_header(self, name: str) -> Data | None:
        """Ask as Ceph's kernel client does. librbd takes twenty times as long to open an image.

        None leaves the answer to librbd.
        """
        if not self._ids.get(name):
            return None

        def call(method: str, *snapshot: int) -> Any:
            header = "rbd_header." + self._ids[name]
            argument = struct.pack(f"<{len(snapshot)}Q", *snapshot)
            return self._objects.execute(header, "rbd", method, argument)[1]

        def size_at(snapshot: int) -> int:
            return int(struct.unpack("<BQ", call("get_size", snapshot))[1])

        try:
            # The answer has a counter and a length before the IDs, and a name has its length.
            snapshots = {
                call("get_snapshot_name", number)[4:].decode(): size_at(number)
                for (number,) in struct.iter_unpack("<Q", call("get_snapcontext")[12:])
            }
            size = size_at(HEAD)
        except self._rados.TimedOut:
            raise
        except (self._rados.Error, struct.error):
            return None
        # A deleted snapshot that clones still need has such a name. Only librbd tells it apart.
        if any(re.fullmatch(UUID, snapshot) for snapshot in snapshots):
            return None
        return Data(size, snapshots, self.path(name))

    def _open(self, name: str) -> Data | None:
        try:
            image = self._rbd.Image(self._objects, name, read_only=True)
        except self._rbd.ImageNotFound:
            # librbd says the same of an image whose parent is gone.
            if name in self._ids:
                raise
            return None
        with image:
            snapshots = {
                snapshot["name"]: snapshot["size"]
                for snapshot in image.list_snaps()
                if snapshot["namespace"] == self._rbd.RBD_SNAP_NAMESPACE_TYPE_USER
            }
            return Data(image.size(), snapshots, self.path(name))

    def has_clones(self, name: str) -> bool:
        """A clone counts also in the trash, and in another pool."""
        with (
            self._ending_at(self._rbd.Timeout),
            self._rbd.Image(self._objects, name, read_only=True) as image,
        ):
            return any(True for _ in image.list_descendants())
