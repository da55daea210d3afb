# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Keeps other pods away from an API without Keystone, where each caller is an administrator.

CINDER_API_KEY is the key of the operator's Jobs. Any value of CINDER_API_OPEN opens the API.
CINDER_API_PREFIX is the path that the Gateway removes, and the only one that a caller may claim.
This is no correction, so that nothing else can switch it off.
"""

from __future__ import annotations

import hmac
import json
import os
from collections.abc import Callable, Iterable
from typing import Any

Application = Callable[[dict[str, Any], Callable[..., Any]], Iterable[bytes]]

# Port-forward connects from these. Istio brings other pods in from 127.0.0.6.
OWN_POD = ("127.0.0.1", "::ffff:127.0.0.1", "::1")
MESSAGE = (
    "This Cinder has no Keystone, so its API refuses other pods. "
    "Use kubectl port-forward, or set spec.keystoneEndpoint of the Cinder. "
    "To make every caller an administrator, set spec.api.allowUnauthenticated."
)


def may_pass(environ: dict[str, Any]) -> bool:
    if environ.get("REMOTE_ADDR") in OWN_POD or environ["PATH_INFO"] == "/healthcheck":
        return True
    key = os.environ.get("CINDER_API_KEY", "")
    sent = environ.get("HTTP_X_CINDER_API_KEY", "")
    return bool(key) and hmac.compare_digest(sent.encode(), key.encode())


def protect(application: Application, auth_strategy: str) -> Application:
    """The configuration decides: a pod can keep an older one than its variables belong to."""
    if auth_strategy == "keystone" or os.environ.get("CINDER_API_OPEN"):
        return application
    body = json.dumps({"forbidden": {"code": 403, "message": MESSAGE}}).encode()

    def protected(
        environ: dict[str, Any], start_response: Callable[..., Any]
    ) -> Iterable[bytes]:
        if may_pass(environ):
            return application(environ, start_response)
        start_response(
            "403 Forbidden",
            [("Content-Type", "application/json"), ("Content-Length", str(len(body)))],
        )
        return [body]

    return protected


def with_own_prefix(application: Application) -> Application:
    """Access rules are compared with X-Forwarded-Prefix and the path together.

    With a prefix of its choice, a client of the Service could make any path match a rule.
    """
    prefix = os.environ.get("CINDER_API_PREFIX")
    if not prefix:
        return application

    def filtered(
        environ: dict[str, Any], start_response: Callable[..., Any]
    ) -> Iterable[bytes]:
        if environ.get("HTTP_X_FORWARDED_PREFIX") != prefix:
            environ.pop("HTTP_X_FORWARDED_PREFIX", None)
        return application(environ, start_response)

    return filtered
