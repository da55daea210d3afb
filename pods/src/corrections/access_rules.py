# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Lets the access rules of an application credential name Cinder by any of its service types.

keystonemiddleware accepts only the one type of its option service_type. This correction takes part
in authorization: a rule for volumev3 also permits the same request under block-storage. Its method
and its path must still match, and rules for other services permit nothing.

keystonemiddleware also turns the path of a rule into a regular expression. Any user can write a rule
whose match never ends, and that stops the whole process (OSSA-2026-052). So this module compares the paths.
"""

from __future__ import annotations

import re
from typing import Any

from ._correction import API, Correction
from ._patch import Patch, Proceed, load

# The names of Cinder in a service catalog and in access rules.
SERVICE_TYPES = ("block-storage", "block-store", "volumev3", "volumev2", "volume")
# The parts of the path of a rule: a wildcard, or one character.
PART = re.compile(r"\*\*|\{[^}]*\}|.", re.DOTALL)


def path_matches(path: str, pattern: str) -> bool:
    """** stands for any text. * and {name} stand for one or more characters without a slash.

    Each part of the pattern reads the path once. ends[n] says whether the parts so far match path[:n].
    """
    ends = [True] + [False] * len(path)
    for part in PART.findall(pattern):
        before, ends = ends, [part == "**" and ends[0]]
        for n, character in enumerate(path):
            if part == "**":
                ends.append(before[n + 1] or ends[n])
            elif part == "*" or len(part) > 1:
                begun = before[n] or ends[n]
                ends.append(begun and character != "/")
            else:
                ends.append(before[n] and character == part)
        if not any(ends):
            return False
    return ends[-1]


def with_plain_path(rule: dict[str, Any], path: str) -> dict[str, Any]:
    """Leave keystonemiddleware a pattern that matches each request, or none."""
    return rule | {"path": "**" if path_matches(path, rule["path"]) else ""}


def with_own_type(entries: list[dict[str, Any]], key: str) -> list[dict[str, Any]]:
    own = {key: load("oslo_config.cfg").CONF.keystone_authtoken.service_type}
    return [entry | own if entry[key] in SERVICE_TYPES else entry for entry in entries]


def validate_allowed_request(
    proceed: Proceed, self: Any, request: Any, token: dict[str, Any]
) -> Any:
    credential = token.get("application_credential") or {}
    if rules := credential.get("access_rules"):
        rules = [with_plain_path(rule, request.path) for rule in rules]
        rules = with_own_type(rules, "service")
        token = token | {
            "application_credential": credential | {"access_rules": rules},
            "catalog": with_own_type(token["catalog"], "type"),
        }
    return proceed(token=token)


def apply(patch: Patch) -> None:
    protocol = load("keystonemiddleware.auth_token").BaseAuthProtocol
    patch.wrap(protocol, validate_allowed_request)


CORRECTION = Correction(apply, services=(API,))
