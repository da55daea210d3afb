# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Reads the images of a Ceph pool. It takes no lock, and does not watch an image."""

from __future__ import annotations

import contextlib
import importlib
import re
import struct
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from .findings import AuditError
from .rows import Volume
from .storage import GIB, UUID, Data, reason
from .table import Table

# Seconds that Ceph gets for an answer. By default its client waits for ever.
TIMEOUT = 30
# The snapshot ID that stands for the image itself.
HEAD = 2**64 - 2
# Cinder adds this to the name of a deleted volume that clones still need.
DELETED = ".deleted"
# The number of names in one answer.
PAGE = 1000
# The start of an entry of the trash: versions and size, why the image is there, the length of its name.
TRASHED = struct.Struct("<6xBI")
REMOVING = 3


class Image(NamedTuple):
    name: str
    # Empty for an image of format 1.
    id: str
    # Its removal has begun. A newer image can have the same name.
    half_deleted: bool = False


class Pool:
    """Implements storage.Store."""

    # After a reimage, a second deleted image of a volume has its own ID in the name.
    suffixes = r"(?:\.[0-9a-f]+)?\.deleted"
    # Cinder rounds the size of an image up when it takes the image over.
    rounding = GIB - 1

    def __init__(self, conf: str, user: str, name: str, cluster: str = "ceph") -> None:
        self.name, self.location = name, "Ceph pool " + name
        # The arguments with which the program rbd logs in.
        self.login = ["--conf", conf, "--id", user]
        self._images: Table[Image] = Table(lambda image: image.name)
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

    def fsid(self) -> str:
        return str(self._cluster.get_fsid())

    def default_data_pool(self) -> str:
        """Return the pool for the data of a new image. ceph.conf, the monitors or this pool can name it."""
        with self._ending_at(self._rados.Error, self._rbd.Error):
            options = self._rbd.RBD().config_list(self._objects)
            values = {option["name"]: option["value"] for option in options}
        return str(values["rbd_default_data_pool"] or self.name)

    def data_pool(self, name: str) -> str:
        """Return the pool with the data of an image, or nothing if that is this pool or the image is gone."""
        image = self._whole_image(name)
        if not image or not image.id:
            return ""
        header = "rbd_header." + image.id
        with self._ending_at(self._rados.Error):
            try:
                answer = self._objects.execute(header, "rbd", "get_data_pool", b"")[1]
            except self._rados.ObjectNotFound:
                return ""
            (number,) = struct.unpack("<q", answer)
            if number < 0:
                return ""
            return str(self._cluster.pool_reverse_lookup(number) or "")

    def holds(self, volume: Volume) -> bool:
        return True

    def names(self) -> Iterable[str]:
        with self._ending_at(self._rados.Error, self._rbd.Error):
            self._images = Table(lambda image: image.name, self._list())
        return (image.name for image in self._images.distinct())

    def _list(self) -> Iterator[Image]:
        """Yield the images of `rbd ls`. librbd would hold them all in memory."""
        try:
            has_format_1 = self._objects.stat("rbd_directory")[0] > 0
        except self._rados.ObjectNotFound:
            return
        if has_format_1:
            images = self._rbd.RBD().list2(self._objects)
            yield from (Image(image["name"], "") for image in images if not image["id"])
        for name, value in self._entries("rbd_directory", "name_"):
            yield Image(name, value[4:].decode())
        # An interrupted deletion leaves its image in the trash.
        with contextlib.suppress(self._rados.ObjectNotFound):
            for image_id, value in self._entries("rbd_trash", "id_"):
                source, length = TRASHED.unpack_from(value)
                if source == REMOVING:
                    name = value[TRASHED.size :][:length].decode()
                    yield Image(name, image_id, half_deleted=True)

    def _whole_image(self, name: str) -> Image | None:
        """An image is whole as long as the directory has it, even if its move to the trash has begun."""
        return next((i for i in self._images.all(name) if not i.half_deleted), None)

    def _half_deleted_image(self, name: str) -> Image | None:
        """Return an image with this name whose removal has begun, unless a whole image has the name too."""
        if self._whole_image(name):
            return None
        return next(iter(self._images.all(name)), None)

    def _entries(self, name: str, prefix: str) -> Iterator[tuple[str, bytes]]:
        """Yield the keys of an object that have a prefix, without it, and their values."""
        after = ""
        while True:
            with self._rados.ReadOpCtx() as read:
                entries, _ = self._objects.get_omap_vals(read, after, prefix, PAGE)
                self._objects.operate_read_op(read, name)
                page = list(entries)
            # A short page need not be the last: the server has its own limit.
            if not page:
                return
            yield from ((key.removeprefix(prefix), value) for key, value in page)
            after = page[-1][0]

    def path(self, name: str) -> str:
        """The path of a half-deleted image has its ID, because a new image can take its name at any time."""
        rest = self._half_deleted_image(name)
        return f"{self.name}/{rest.id if rest else name}"

    def detail(self, name: str) -> str:
        return "half-deleted" if self._half_deleted_image(name) else ""

    def read(self, name: str) -> Data | None:
        # After a timeout, each further image would take as long.
        with self._ending_at(self._rados.TimedOut, self._rbd.Timeout):
            return self._read_header(name) or self._open(name)

    def _read_header(self, name: str) -> Data | None:
        """Ask as Ceph's kernel client does. librbd takes twenty times as long to open an image.

        None leaves the answer to librbd.
        """
        image = self._whole_image(name)
        if not image or not image.id:
            return None
        header = "rbd_header." + image.id

        def call(method: str, *snapshot: int) -> Any:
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
            if self._whole_image(name):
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
            if any(
                self._records_clone(image.id(), s["id"]) for s in image.list_snaps()
            ):
                return True
            return any(True for _ in image.list_descendants())

    def _records_clone(self, image_id: str, snapshot: int) -> bool:
        """librbd lists a whole pool to name a clone. False leaves the answer to librbd."""
        number = struct.pack("<Q", snapshot)
        pool = self._objects.get_pool_id()
        parent = struct.pack("<qI", pool, len(image_id)) + image_id.encode() + number
        # Each format of clones has its own list. An answer begins with the length of the list.
        for name, method, argument in (
            ("rbd_children", "get_children", parent),
            ("rbd_header." + image_id, "children_list", number),
        ):
            with contextlib.suppress(self._rados.Error):
                if any(self._objects.execute(name, "rbd", method, argument)[1][:4]):
                    return True
        return False
