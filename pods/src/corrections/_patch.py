# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Checks the names and signatures of Cinder, and changes them."""

from __future__ import annotations

import contextlib
import functools
import importlib
import inspect
from collections.abc import Callable, Iterator
from contextvars import ContextVar
from typing import Any, TypeVar

# Calls the wrapped function with the arguments that its wrapper got. Keywords replace arguments.
Proceed = Callable[..., Any]

T = TypeVar("T")
ABSENT = object()

load: Callable[[str], Any] = importlib.import_module


class Missing(Exception):
    """The image lacks something that a correction needs."""


def parameters_of(owner: Any, name: str) -> list[str]:
    """Return the parameters of a function of a class or module. An absent one has none."""
    function = getattr(owner, name, None)
    return list(inspect.signature(function).parameters) if callable(function) else []


def need(owner: Any, name: str, *parameters: str) -> Any:
    """Return a function of a class or module, if it has these parameters."""
    function = getattr(owner, name, None)
    label = f"{getattr(owner, '__name__', owner)}.{name}"
    if not callable(function):
        raise Missing(f"the function {label}")
    for parameter in parameters:
        if parameter not in parameters_of(owner, name):
            raise Missing(f"the parameter {parameter} of {label}")
    return function


def need_attribute(cls: type, *names: str) -> None:
    """Check that a constructor of a class or of its bases uses these attributes."""
    constructors = (inspect.unwrap(vars(c).get("__init__", len)) for c in cls.__mro__)
    codes = [f.__code__ for f in constructors if hasattr(f, "__code__")]
    for name in names:
        if not any(name in code.co_names for code in codes):
            raise Missing(f"the attribute {cls.__name__}.{name}")


def load_class(path: str) -> Any:
    """Return the class that the value of an option names."""
    module, _, name = path.rpartition(".")
    return need(load(module), name)


def derive(base: Any) -> Any:
    """Return an empty subclass with the same name, which Cinder logs and compares."""
    return type(base)(base.__name__, (base,), {"__module__": base.__module__})


def extension(option: str) -> Any:
    """Return the class that Cinder gets through an option such as volume_manager.

    It derives from the class that the configuration names, which may be one of the site.
    """
    if option not in globals():
        conf = load("oslo_config.cfg").CONF
        globals()[option] = derive(load_class(conf[option]))
        conf.set_override(option, f"{__name__}.{option}")
    return globals()[option]


@contextlib.contextmanager
def setting(variable: ContextVar[T], value: T) -> Iterator[None]:
    """Give a variable a value for one operation. Other operations run beside it, and keep theirs."""
    token = variable.set(value)
    try:
        yield
    finally:
        variable.reset(token)


class Patch:
    """The changes of one correction. They can be undone together."""

    def __init__(
        self, name: str, service: str, driver: Any = None, model: Any = None
    ) -> None:
        self.name = name
        self.service = service
        # For a correction of a volume driver: the class to change, and its base class in Cinder.
        self.driver, self.model = driver, model
        self._earlier: list[tuple[Any, str, object]] = []

    def set(self, owner: Any, name: str, value: object) -> None:
        """Set an attribute of a class or module."""
        self._earlier.append((owner, name, vars(owner).get(name, ABSENT)))
        setattr(owner, name, value)

    def wrap(
        self, owner: Any, wrapper: Callable[..., Any], like: Any = None, name: str = ""
    ) -> None:
        """Put wrapper around a function, by default the one of the same name.

        The first parameter of wrapper is a Proceed. The next ones must be the first parameters of the
        function, those after a * any of its others, and a ** gets the rest. For a driver, like is
        Cinder's own class, because vendors rename parameters.
        """
        name = name or wrapper.__name__
        declared = list(inspect.signature(wrapper).parameters.values())[1:]
        wanted = [p.name for p in declared if p.kind != p.VAR_KEYWORD]
        first = [p.name for p in declared if p.kind == p.POSITIONAL_OR_KEYWORD]
        original = need(owner, name)
        model = inspect.signature(need(like or owner, name, *wanted)).parameters
        order = list(model)
        if order[: len(first)] != first:
            raise Missing(f"the signature {owner.__name__}.{name}({', '.join(first)})")

        @functools.wraps(original)
        def replacement(*args: Any, **kwargs: Any) -> Any:
            def proceed(**changes: Any) -> Any:
                values = list(args)
                for index, key in enumerate(order[: len(args)]):
                    values[index] = changes.pop(key, values[index])
                return original(*values, **(kwargs | changes))

            given = dict(zip(order, args)) | kwargs
            named = {key: given.get(key, model[key].default) for key in wanted}
            rest = given if len(declared) > len(wanted) else {}
            return wrapper(proceed, **(rest | named))

        self.set(owner, name, replacement)

    def undo(self) -> None:
        """Restore everything that this patch has changed."""
        while self._earlier:
            owner, name, value = self._earlier.pop()
            if value is ABSENT:
                delattr(owner, name)
            else:
                setattr(owner, name, value)
