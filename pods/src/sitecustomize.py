# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Calls the package corrections when Cinder starts a service or loads a volume driver.

Python imports this module at its start, because the script start puts the folder on PYTHONPATH.
It must not import Cinder, threading or the corrections: eventlet has not patched anything yet.
"""

from __future__ import annotations

import importlib.machinery
import importlib.util
import os
import sys
from collections.abc import Sequence
from types import ModuleType
from typing import Any

# The function of corrections._loader that gets each of these modules after its import.
HOOKS = {
    "oslo_log.log": "hook_service_start",
    "cinder.volume.driver": "hook_drivers",
    "cinder.volume.drivers.nfs": "hook_drivers",
}


class Loader:
    """Runs the hook of a module after the module's own loader, which can be of any kind."""

    def __init__(self, loader: Any) -> None:
        self._loader = loader

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loader, name)

    def exec_module(self, module: ModuleType) -> None:
        self._loader.exec_module(module)
        hooks = importlib.import_module("corrections._loader")
        getattr(hooks, HOOKS[module.__name__])(module)


class Finder:
    """An import hook for the modules in HOOKS."""

    def find_spec(
        self, name: str, path: Sequence[str] | None = None, target: object = None
    ) -> importlib.machinery.ModuleSpec | None:
        if name not in HOOKS:
            return None
        for finder in sys.meta_path:
            if finder is self or not hasattr(finder, "find_spec"):
                continue
            if spec := finder.find_spec(name, path):
                loader: Any = Loader(spec.loader)
                spec.loader = loader
                return spec
        return None


def run_hidden_module() -> None:
    """Run the image's own sitecustomize, which this module hides."""
    here = os.path.dirname(os.path.abspath(__file__))
    others = [folder for folder in sys.path if os.path.abspath(folder) != here]
    spec = importlib.machinery.PathFinder.find_spec(__name__, others)
    if spec and spec.loader:
        spec.loader.exec_module(importlib.util.module_from_spec(spec))


sys.meta_path.insert(0, Finder())
run_hidden_module()
