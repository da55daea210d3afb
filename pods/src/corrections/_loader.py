# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Applies the corrections when a service starts, and to each volume driver."""

from __future__ import annotations

import functools
import os
import pkgutil
from typing import Any

from . import _states
from ._correction import NFS, VOLUME, Correction
from ._patch import Missing, Patch, Proceed, derive, load

# The script start sets this variable to the name of the service.
SERVICE = "CINDER_CORRECTIONS_SERVICE"
# The names in spec.corrections.disabled, separated by commas.
DISABLED = "CINDER_CORRECTIONS_DISABLED"


def corrections() -> list[tuple[str, Correction]]:
    """Return the corrections of this pod. The guards come first, so a convenience sees their errors."""
    found = [
        (module.name.replace("_", "-"), load(f"corrections.{module.name}").CORRECTION)
        for module in pkgutil.iter_modules([os.path.dirname(__file__)])
        if not module.ispkg and not module.name.startswith("_")
    ]
    return sorted(found, key=lambda item: (item[1].refuse is None, item[0]))


def apply(correction: Correction, patch: Patch) -> bool:
    """Apply a correction, and tell whether it is active. A missing guard must refuse its operations."""
    if patch.name in os.environ.get(DISABLED, "").split(","):
        _states.disabled(patch.name, "by spec.corrections.disabled")
        return False
    if correction.needs and _states.STATES.get(correction.needs) != "active":
        _states.disabled(patch.name, f"because it needs {correction.needs}")
        return False
    try:
        correction.apply(patch)
    except Exception as error:  # noqa: BLE001 - another Cinder can fail in any way
        patch.undo()
        lacks = str(error) if isinstance(error, Missing) else repr(error)
        _states.missing(patch.name, lacks, guard=correction.refuse is not None)
        try:
            if correction.refuse:
                correction.refuse(patch)
        except Exception as cause:
            raise RuntimeError(
                f"the guard {patch.name} can neither protect data nor refuse operations in this Cinder; "
                "use a tested image, or accept the risk with spec.corrections.disabled"
            ) from cause
        return False
    _states.active(patch.name)
    return True


def correct_service(service: str) -> None:
    """Apply the corrections of a service. It must have read its configuration."""
    for name, correction in corrections():
        if service in correction.services:
            apply(correction, Patch(name, service))


def hook_service_start(log: Any) -> None:
    """Run when a service sets up its log: after its configuration, and before it loads its classes."""

    def setup(proceed: Proceed, conf: Any, product_name: str) -> None:
        proceed()
        # The helper of privsep has another product name.
        if product_name == "cinder" and (service := os.environ.pop(SERVICE, "")):
            correct_service(service)
            _states.publish_from_now_on(conf, service)

    try:
        Patch("", "").wrap(log, setup)
    except Missing as error:
        _states.LOG.error("no correction can start, because the image lacks %s", error)


@functools.cache
def corrected(driver: type) -> Any:
    """Return the class of a driver with the corrections. They also surround a vendor's methods."""
    bases = {base.__name__: base for base in driver.__mro__}
    result: Any = driver
    if NFS in bases:
        # The guards compare the methods with Cinder's own. Some other drivers do not work as a subclass.
        result = derive(driver)
        result.uncorrected = driver
        if own := [item for item in corrections() if item[1].driver == NFS]:
            load("corrections._nfs_driver").correct(result, bases[NFS], own, apply)
    for name, correction in corrections():
        if correction.driver in bases and correction.driver != NFS:
            apply(correction, Patch(name, VOLUME, result, bases[correction.driver]))
    return result


def hook_drivers(module: Any) -> None:
    """Make each new driver an instance of its corrected class. The option volume_driver stays."""

    def new(cls: type, *_: object, **__: object) -> object:
        return object.__new__(cls if "uncorrected" in vars(cls) else corrected(cls))

    for name in "BaseVD", NFS:
        if hasattr(module, name):
            getattr(module, name).__new__ = staticmethod(new)
