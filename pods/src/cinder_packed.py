# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Lets Python import the modules in the archives of the folder packed.

internal/render/scripts/pack.go writes the archives, and adds an import of this module to each
__init__.py. A module keeps its path and its line numbers, although no such file exists.
"""

from __future__ import annotations

import binascii
import importlib.machinery
import importlib.util
import os
import sys
import threading
import zlib
from typing import Any

ROOT = os.path.dirname(__file__)


def unpack(folder: str) -> dict[str, bytes]:
    """Return the source of each module in the archives, by its path."""
    sources = {}
    for name in os.listdir(folder):
        with open(os.path.join(folder, name), "rb") as archive:
            fields = zlib.decompress(binascii.a2b_base64(archive.read())).split(b"\0")
        for path, source in zip(fields[::2], fields[1::2]):
            sources[os.path.join(ROOT, path.decode())] = source
    return sources


class Loader(importlib.machinery.SourceFileLoader):
    """Python finds no file, so it writes no bytecode, and asks this loader for the lines of a traceback."""

    def get_data(self, path: str) -> bytes:
        return SOURCES[path]

    def get_source(self, fullname: str) -> str:
        # The name of a module that runs as a program is __main__.
        return SOURCES[self.path].decode()


class Finder:
    """Finds the modules of one package. Python asks for each folder of each package, so a refusal must be quick."""

    def __init__(self, folder: str) -> None:
        self._paths = {
            os.path.basename(path).removesuffix(".py"): path
            for path in SOURCES
            if path.rpartition("/")[0] == folder
        }
        if not self._paths:
            raise ImportError(f"{folder} has no packed module")

    def find_spec(
        self, name: str, target: object = None
    ) -> importlib.machinery.ModuleSpec | None:
        path = self._paths.get(name.rpartition(".")[2])
        if path is None:
            return None
        return importlib.util.spec_from_file_location(
            name, path, loader=Loader(name, path)
        )

    def iter_modules(self, prefix: str = "") -> list[tuple[str, bool]]:
        """Answer pkgutil.iter_modules."""
        return [(prefix + name, False) for name in sorted(self._paths)]


def print_exception(*error: Any) -> None:
    """Before version 3.13, Python's own hooks take the lines of a traceback only from files."""
    importlib.import_module("traceback").print_exception(*error)


def print_exception_of_thread(error: threading.ExceptHookArgs) -> None:
    if error.exc_type is not SystemExit:
        print(f"Exception in thread {error.thread}:", file=sys.stderr)
        print_exception(error.exc_type, error.exc_value, error.exc_traceback)


ARCHIVES = os.path.join(ROOT, "packed")
SOURCES = unpack(ARCHIVES) if os.path.isdir(ARCHIVES) else {}
sys.path_hooks.insert(0, Finder)
if sys.version_info < (3, 13) and sys.excepthook is sys.__excepthook__:
    sys.excepthook = print_exception
    threading.excepthook = print_exception_of_thread
