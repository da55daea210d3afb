# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The tests of the storage. They run in the helper process of tester.py.

Each test connects anew, so it also notices a key that the storage has stopped accepting.
"""

from __future__ import annotations

import contextlib
import errno
import importlib
import json
import os
import socket
import sys
from collections.abc import Callable
from typing import BinaryIO

from .configuration import mount_point
from .settings import DEADLINE, FAILS, REFUSED, UNKNOWN, WORKS

# The result of a test, and why it has failed.
Result = tuple[int, str]

# With these errors the server has answered. Cinder's driver starts, and can serve what is there.
# On a full export, it can delete volumes.
REFUSALS = errno.EACCES, errno.EPERM, errno.EROFS, errno.ENOSPC, errno.EDQUOT


def tell(**facts: object) -> None:
    print(json.dumps(facts), file=sys.__stdout__, flush=True)


def create(path: str) -> BinaryIO:
    """Open the file for writing. If an interrupted test has left it with another owner, replace it."""
    with contextlib.suppress(PermissionError):
        return open(path, "wb")
    with contextlib.suppress(FileNotFoundError):
        os.remove(path)
    return open(path, "wb")


def test_folder(folder: str, host: str) -> Result:
    """Write, read and remove a small file, as the service's own user."""
    path = os.path.join(folder, ".health-" + host)
    try:
        with create(path) as new:
            new.write(b"cinder")
            new.flush()
            os.fsync(new.fileno())
        with open(path, "rb") as written:
            written.read()
        os.remove(path)
    except OSError as error:
        return REFUSED if error.errno in REFUSALS else FAILS, os.strerror(
            error.errno or 0
        )
    return WORKS, ""


def test_folders(folders: dict[str, str], host: str) -> Result:
    for export, folder in folders.items():
        tell(testing="NFS export " + export)
        result, text = test_folder(folder, host)
        if result != WORKS:
            return result, f"NFS export {export}: {text}"
    return WORKS, ""


def test_exports(base: str, host: str, *exports: str) -> Result:
    return test_folders({export: mount_point(base, export) for export in exports}, host)


def test_driver(path: str, host: str) -> Result:
    """Connect to the address of a backend of type Driver, and test each of its exports."""
    with open(path, encoding="utf-8") as file:
        wanted = json.load(file)
    if address := wanted.get("address"):
        try:
            socket.create_connection(
                (address["host"], address["port"]), timeout=DEADLINE / 3
            ).close()
        except (OSError, UnicodeError) as error:
            cause = getattr(error, "strerror", None) or error
            return FAILS, f"address {address['host']}:{address['port']}: {cause}"
    return test_folders(wanted["folders"], host)


def test_pool(conf: str, user: str, pool: str) -> Result:
    """Look at a pool with the user of the service."""
    try:
        import rados
    except ImportError:
        return UNKNOWN, ""
    try:
        with (
            rados.Rados(rados_id=user, conffile=conf) as cluster,
            cluster.open_ioctx(pool) as objects,
            contextlib.suppress(rados.ObjectNotFound),
        ):
            # RBD's list of images. A pool without images has none.
            objects.stat("rbd_directory")
    except rados.Error as error:
        return FAILS, str(getattr(error, "strerror", None) or error)
    return WORKS, ""


def test_objects(kind: str, *arguments: str) -> Result:
    """Write, read and delete a small object, with the credentials of the service."""
    problem = importlib.import_module("cinder_health.objects").test(kind, arguments)
    if problem is None:
        return WORKS, ""
    return REFUSED if problem.restores else FAILS, problem.text


TESTS: dict[str, Callable[..., Result]] = {
    "nothing": lambda: (WORKS, ""),
    "folder": test_folder,
    "exports": test_exports,
    "driver": test_driver,
    "pool": test_pool,
    "objects": test_objects,
}


def serve(name: str, *arguments: str) -> None:
    """Run a test once for each line of the input, and print its result."""
    # The output has only the results, whatever a library prints.
    sys.stdout = sys.stderr
    while sys.stdin.readline():
        result, text = TESTS[name](*arguments)
        tell(result=result, text=text)
