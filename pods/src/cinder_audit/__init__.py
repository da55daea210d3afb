# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Cinder's API with the audit filter of keystonemiddleware, behind the check of the token.

The image's api-paste.ini stays as it is. If the filter cannot be added, the API does not start.
"""

from __future__ import annotations

import importlib
import logging
import os
import uuid
from typing import Any

load: Any = importlib.import_module

MAP_FILE = os.path.join(os.path.dirname(__file__), "map.conf")
# The logger of the driver "log" of oslo.messaging.
LOGGER = "oslo.messaging.notification.audit"


def with_audit(app: Any) -> Any:
    """Put the filter in front of a WSGI application."""
    audit = load("keystonemiddleware.audit")
    audited = audit.AuditMiddleware(app, audit_map_file=MAP_FILE)
    events = audited._cadf_audit
    create_event = events._create_event
    conf = load("cinder.compute.nova").CONF
    name = f"{conf.nova.region_name}/{conf.host}"
    service_id = str(uuid.uuid5(uuid.NAMESPACE_URL, name))

    def without_token(request: Any) -> Any:
        # pycadf would keep a quarter of the token.
        event = create_event(request)
        event.initiator.credential.token = "***"
        return event

    def this_service(request: Any) -> Any:
        # The filter would take the first endpoint of the catalog, whatever its region is.
        address = load("pycadf.endpoint").Endpoint(request.application_url)
        service = audit.Service(
            service_id, "cinder", "service/storage/block", None, address, None
        )
        return events._build_target(request, service)

    events._create_event = without_token
    events.get_target_resource = this_service
    return audited


def load_application() -> Any:
    # This module comes first, because it may let eventlet patch Python.
    wsgi = load("cinder.wsgi.wsgi")
    context = load("cinder.api.middleware.auth").CinderKeystoneContext
    added = []

    def add_filters(app: Any) -> Any:
        added.append(app)
        return with_audit(context(app))

    context.factory = staticmethod(lambda *_, **__: add_filters)
    app = wsgi.initialize_application()
    if not added:
        raise RuntimeError(
            "spec.api.auditLog needs the filter keystonecontext in the image's api-paste.ini"
        )
    # spec.logging must not hide the events.
    logging.getLogger(LOGGER).setLevel(logging.INFO)
    return app


application = load_application()
