# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Lets the access rules of an application credential name Cinder by any of its service types.

keystonemiddleware accepts only the one type of its option service_type. This correction takes part
in authorization: a rule for volumev3 also permits the same request under block-storage. Its method
and its path must still match, and rules for other services permit nothing.
"""

from __future__ import annotations

from typing import Any

from ._correction import API, Correction
from ._patch import Patch, Proceed, load

# The names of Cinder in a service catalog and in access rules.
SERVICE_TYPES = ("block-storage", "block-store", "volumev3", "volumev2", "volume")


def with_own_type(entries: list[dict[str, Any]], key: str) -> list[dict[str, Any]]:
    own = {key: load("oslo_config.cfg").CONF.keystone_authtoken.service_type}
    return [entry | own if entry[key] in SERVICE_TYPES else entry for entry in entries]


def validate_allowed_request(
    proceed: Proceed, self: Any, request: Any, token: dict[str, Any]
) -> Any:
    credential = token.get("application_credential") or {}
    if rules := credential.get("access_rules"):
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
