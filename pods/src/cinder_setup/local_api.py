# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Cinder's API within this process, for an administrator.

A request passes all checks of Cinder, but needs only the database. So the types can exist before
the first API pod, and no login, certificate or NetworkPolicy is involved.
"""

from __future__ import annotations

import functools
import importlib
import textwrap
from collections.abc import Mapping, Sequence
from http import HTTPStatus
from typing import Any

import sqlalchemy
from cinder import context, objects, rpc
from cinder.common import config  # noqa: F401 - it registers the options
from oslo_config import cfg

from . import Object, Refusal, identity

load: Any = importlib.import_module
objects.register_all()

# Cinder asks Glance about this extra spec.
GLANCE_STORE = "image_service:store_id"


@functools.cache
def application() -> Any:
    rpc.init(cfg.CONF)
    # An outage of the bus for notifications must not stop this Job.
    cfg.CONF.set_override("driver", ["noop"], "oslo_messaging_notifications")
    # The rules of spec.policyOverrides are about users, and this request has none.
    load("cinder.policy")
    cfg.CONF.set_override("policy_file", "/dev/null", "oslo_policy")
    # A list has one page.
    load("cinder.api.common")
    cfg.CONF.set_override("osapi_max_limit", 1_000_000)
    return load("cinder.api.v3.router").APIRouter()


def database() -> Any:
    """Return Cinder's engine of SQLAlchemy. Its module differs between the releases."""
    api = load("cinder.db.api")
    return getattr(api, "IMPL", api).get_engine()


def query(sql: str, parameters: Mapping[str, object], /) -> Sequence[Sequence[Any]]:
    with database().connect() as connection:
        return list(connection.execute(sqlalchemy.text(sql), parameters))


def admin() -> Any:
    return context.RequestContext("setup", "setup", is_admin=True, roles=["admin"])


def add_login(caller: Any) -> None:
    """Give a context the token and the catalog of the service user."""
    access = identity.service_user().access
    normalize = load("keystonemiddleware.auth_token._request")._normalize_catalog
    caller.auth_token = access.auth_token
    caller.service_catalog = normalize(access.service_catalog.catalog)
    # Before 2026.1, Cinder takes the first endpoint.
    region = identity.settings().region_name
    for service in caller.service_catalog:
        service["endpoints"].sort(key=lambda endpoint: endpoint.get("region") != region)


def call(method: str, path: str, body: Object | None = None) -> Object:
    """Send one request, and return the body of the answer."""
    app = application()
    request = load("cinder.api.openstack.wsgi").Request.blank(
        path, method=method, base_url="http://localhost/v3"
    )
    request.environ["cinder.context"] = admin()
    if (
        body
        and GLANCE_STORE in body.get("extra_specs", {})
        and identity.settings().auth_url
    ):
        add_login(request.environ["cinder.context"])
    if body is not None:
        request.content_type = "application/json"
        request.json = body
    response = request.get_response(
        load("cinder.api.middleware.fault").FaultWrapper(app)
    )
    has_json = response.body and response.content_type == "application/json"
    answer: Object = response.json if has_json else {}
    if response.status_int < HTTPStatus.BAD_REQUEST:
        return answer
    # The only key of an error names its kind, such as badRequest.
    text = next((error["message"] for error in answer.values()), response.status)
    if response.status_int < HTTPStatus.INTERNAL_SERVER_ERROR:
        # Some answers quote a pattern of several kilobytes.
        text = textwrap.shorten(text, 400)
        raise Refusal(f"correct its spec, because Cinder answers: {text}")
    if method == "GET":
        raise RuntimeError(f"{method} {path}: {text}")
    # The database works, so the other items can still be applied.
    raise Refusal(f"Cinder fails at {method} {path}; the log of the Job says why")
