# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Copies a catalog from standard input to standard output, and adds the secret flags, types, defaults and volume drivers.

They are those of the Cinder and the libraries that this Python has. No option of a section is added or dropped.
"""

import importlib
import json
import pkgutil
import sys
from collections import defaultdict
from collections.abc import Iterator
from functools import cache
from importlib.metadata import entry_points
from types import ModuleType
from typing import Any

Sections = dict[str, dict[str, dict[str, Any]]]
Options = Iterator[tuple[str, Any]]


def listed_options() -> Options:
    """Yields the options that Cinder and its libraries list for a sample cinder.conf."""
    # Cinder comes first: it cannot register its options after a library has parsed the command line.
    for entry in sorted(
        entry_points(group="oslo.config.opts"), key=lambda e: e.name != "cinder"
    ):
        try:
            groups = [(group, list(opts)) for group, opts in entry.load()()]
        except ImportError as error:
            if entry.name == "cinder":
                raise
            print(f"not loaded: {entry.name}: {error}", file=sys.stderr)
            continue
        for group, opts in groups:
            for opt in opts:
                yield getattr(group, "name", group) or "DEFAULT", opt


DRIVERS = "cinder.volume.drivers."
# Drivers of many vendors use the options of these modules.
COMMON = ("san.san", "remotefs", "nfs")


@cache
def driver_modules() -> list[ModuleType]:
    """Returns the modules of the volume drivers."""
    modules = []
    for module in pkgutil.walk_packages(
        importlib.import_module(DRIVERS[:-1]).__path__, DRIVERS, onerror=lambda _: None
    ):
        try:
            modules.append(importlib.import_module(module.name))
        except ImportError as error:  # a vendor's library that is not installed
            print(f"not loaded: {module.name}: {error}", file=sys.stderr)
    return modules


def options_in(module: ModuleType) -> list[Any]:
    """Returns the options in the lists of a module."""
    cfg = importlib.import_module("oslo_config.cfg")
    lists = [value for value in vars(module).values() if isinstance(value, list)]
    return [opt for opts in lists for opt in opts if isinstance(opt, cfg.Opt)]


def driver_options() -> Options:
    """Yields the options that drivers register by themselves."""
    for module in driver_modules():
        for opt in options_in(module):
            yield "backend_defaults", opt


def family(module: str) -> str:
    """Returns the vendor of a module, and the product where a vendor has a package for each."""
    parts = module.removeprefix(DRIVERS).split(".")
    return ".".join(parts[: 2 if parts[0] in ("dell_emc", "ibm", "san") else 1])


def drivers() -> dict[str, dict[str, Any]]:
    """Describes each class of driver. Its options leave out those that every backend may have.

    The method get_driver_options alone is incomplete, so the modules of the same family count too.
    """
    by_family: dict[str, set[str]] = {}
    for module in driver_modules():
        by_family.setdefault(family(module.__name__), set()).update(
            opt.dest for opt in options_in(module)
        )
    common = {name for module in COMMON for name in by_family[module]}
    for name in ("cinder.volume.driver", "cinder.volume.manager"):
        common |= {opt.dest for opt in options_in(importlib.import_module(name))}
    base = importlib.import_module("cinder.volume.driver").BaseVD
    found = {}
    for module in driver_modules():
        for name, cls in vars(module).items():
            if not isinstance(cls, type) or cls.__module__ != module.__name__:
                continue
            # NetAppDriver only selects another class.
            if not issubclass(cls, base) and name != "NetAppDriver":
                continue
            options = {
                option
                for parent in cls.__mro__
                for option in by_family.get(family(parent.__module__), ())
            }
            if hasattr(cls, "get_driver_options"):
                options |= {opt.dest for opt in cls.get_driver_options() or ()}
            about: dict[str, Any] = {"options": sorted(options - common)}
            if not getattr(cls, "SUPPORTED", True):
                about["unsupported"] = True
            found[f"{module.__name__}.{name}"] = about
    return found


def plugin_options(sections: Sections) -> Options:
    """Yields the options of keystoneauth's plugins, for each section that can choose a plugin."""
    loading = importlib.import_module("keystoneauth1.loading")
    for entry in entry_points(group="keystoneauth1.plugin"):
        for opt in loading.get_auth_plugin_conf_options(entry.load()()):
            yield from (
                (section, opt)
                for section, options in sections.items()
                if "auth_section" in options
            )


def declarations(sections: Sections) -> dict[tuple[str, str], list[Any]]:
    """Returns the options by section and name, also by their deprecated names."""
    found = defaultdict(list)
    for source in (listed_options(), driver_options(), plugin_options(sections)):
        for section, opt in source:
            names = [(section, opt.dest)]
            names += [
                (old.group or section, old.name or opt.dest)
                for old in opt.deprecated_opts
            ]
            for group, name in names:
                found[group.lower(), name.replace("-", "_")].append(opt)
                if group == "backend_defaults":
                    found["default", name].append(opt)
    return found


def value_rule(opt: Any) -> dict[str, Any]:
    """Describes the valid values of a switch, a number or a choice. Other options have no rule."""
    types = importlib.import_module("oslo_config.types")
    kind = opt.type
    if isinstance(kind, types.Boolean):
        return {"type": "boolean"}
    if isinstance(kind, types.Number):
        name = "integer" if kind.num_type is int else "number"
        rule = {"type": name, "min": kind.min, "max": kind.max}
        return {key: value for key, value in rule.items() if value is not None}
    if isinstance(kind, types.String) and kind.choices:
        return {
            "type": "choice-any-case" if kind.ignore_case else "choice",
            "choices": sorted(str(c) for c in kind.choices if c is not None),
        }
    return {}


@cache
def own_options() -> set[int]:
    """Returns the identities of the options of Cinder itself, and of its drivers for Ceph and NFS."""
    listed = importlib.import_module("cinder.opts").list_opts()
    own = {id(opt) for _, opts in listed for opt in opts}
    for module in driver_modules():
        if family(module.__name__) not in ("rbd", *COMMON):
            own -= {id(opt) for opt in options_in(module)}
    return own


def fixed_default(opt: Any) -> str | None:
    """Returns the default as a file would have it, unless it depends on the machine or on another option."""
    value = opt.default
    if id(opt) not in own_options() or opt.sample_default or opt.secret or opt.multi:
        return None
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, list):
        value = ",".join(map(str, value))
    if isinstance(value, str | int | float) and "$" not in str(value):
        return str(value)
    return None


def compact(value: object) -> str:
    """Returns JSON without spaces."""
    return json.dumps(value, sort_keys=True, separators=(",", ":"))


def main() -> None:
    """Writes one section in each line, so that a difference between releases can be read."""
    catalog = json.load(sys.stdin)
    sections: Sections = catalog["sections"]
    importlib.import_module("cinder.objects").register_all()
    declared = declarations(sections)
    for section, options in sections.items():
        for name, about in options.items():
            opts = declared.get((section.lower(), name.replace("-", "_")), [])
            if any(opt.secret for opt in opts):
                about["secret"] = True
            # Two drivers can declare one name with different types.
            rules = [value_rule(opt) for opt in opts]
            about.pop("value", None)  # copied from another release
            if any(rules) and all(rule == rules[0] for rule in rules):
                about["value"] = rules[0]
            about.pop("default", None)
            defaults = {fixed_default(opt) for opt in opts}
            if len(defaults) == 1 and None not in defaults:
                about["default"] = defaults.pop()
            if any(opt.multi for opt in opts):
                about["repeats"] = True
    print(
        f'{{"release":{compact(catalog["release"])},\n"cinder":{compact(catalog["cinder"])},\n"sections":{{'
    )
    print(
        ",\n".join(
            f"{compact(section)}:{compact(options)}"
            for section, options in sections.items()
        )
    )
    print(f'}},\n"backend_options":{compact(catalog["backend_options"])},')
    lines = (f"{compact(name)}:{compact(about)}" for name, about in drivers().items())
    print('"drivers":{', ",\n".join(lines), "}}", sep="\n")


if __name__ == "__main__":
    main()
