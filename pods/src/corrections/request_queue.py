# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Keeps the API responsive while a backend or another service hangs, and during a burst.

In Cinder, a request keeps its thread while it waits. Few threads are soon used up, and many would all
take memory and database connections at once. So uWSGI has many threads, and _request_queue.py lets few
of them run. This module tells it what a request waits for: its peer.

A request that waits for a peer must hold no lock that a running request can wait for. Otherwise it
could never run again. So a wait for such a lock counts as a wait for a peer.
"""

from __future__ import annotations

import contextlib
import functools
import os
import re
import sys
import threading
import time
import types
from contextvars import ContextVar
from typing import Any

from ._correction import API, Correction
from ._database import admin, database
from ._patch import Patch, Proceed, extension, load, setting
from ._request_body import Body
from ._request_queue import TRIAL_PAUSE, Queue, Refused, Request
from ._states import LOG
from ._targets import label_of

# The value of spec.api.uwsgi.threads.
THREADS = "CINDER_API_THREADS"
# These threads of uWSGI stay free for the health check and for refusals.
RESERVED_THREADS = 4
# Seconds, for clients without a timeout. Their lost connections would fill the room of a peer for ever.
HTTP_TIMEOUT = 60

# Other peers have the name of their service type, or of their topic on the bus.
BUS, GLANCE, KEYSTONE = "the message bus", "image", "identity"
NEW_VOLUME = "the new volume of a restore"

LISTS = re.compile(r"/(volumes|snapshots|backups|attachments)(/detail)?(\.json)?/?$")
# A list with one of these filters, or with at most this limit, is an ordinary request.
NARROW_FILTERS, SHORT_LIST = ("name", "volume_id", "instance_id"), 100

CURRENT: ContextVar[tuple[Queue, Request] | None] = ContextVar("request", default=None)
INITIALIZATION = threading.Lock()


def unavailable(request: Request) -> Any:
    LOG.warning("status 503: too many requests wait for %s", request.refusal)
    # Only administrators may know the names of backends.
    error = load("webob.exc").HTTPServiceUnavailable(
        explanation="Too many requests wait for a service that this request needs. "
        "Nothing has changed. Try again later.",
        headers={"Retry-After": str(TRIAL_PAUSE)},
    )
    return load("cinder.api.openstack.wsgi").Fault(error)


def client_of(environ: dict[str, Any]) -> str:
    """Each project is a peer, so that its slow bodies get no other project a refusal."""
    # A client can set the header itself where no token is checked.
    project = "keystone.token_info" in environ and environ.get("HTTP_X_PROJECT_ID")
    return f"bodies from project {project}" if project else "bodies without a project"


def loadapp(proceed: Proceed) -> Any:
    """Put the queue in front of the whole pipeline."""
    app = proceed()
    options = load("uwsgi").opt
    capacity = int(options["threads"]) - RESERVED_THREADS
    queue = Queue(capacity, int(os.environ[THREADS]), int(options["http-timeout"]))
    limit = int(options.get("harakiri") or options["http-timeout"])
    body_timeout = int(options["socket-timeout"])
    # After each system call, a request waits this long for a list that computes. The default is 5 ms.
    sys.setswitchinterval(0.001)

    def application(environ: dict[str, Any], start_response: Any) -> Any:
        if queue.longest_run() > limit:
            # Python cannot end a thread. uWSGI starts a new process.
            LOG.critical("this process ends, because a request hangs for %d s", limit)
            os._exit(1)
        if environ["PATH_INFO"] == "/healthcheck":
            return app(environ, start_response)
        request = Request()
        body = Body(environ, body_timeout, lambda: waiting(client_of(environ)))
        try:
            with queue.running(request), setting(CURRENT, (queue, request)):
                return app(environ, start_response)
        except Refused:
            body.discard()
            return unavailable(request)(environ, start_response)

    return application


def is_long_list(http: Any) -> bool:
    if not LISTS.search(http.path) or any(map(http.GET.get, NARROW_FILTERS)):
        return False
    try:
        return not 0 < int(http.GET.get("limit", 0)) <= SHORT_LIST
    except ValueError:
        return False


def _process_stack(proceed: Proceed, self: Any, request: Any) -> Any:
    """A refusal from here has a request ID, and is in the audit log."""
    if not (current := CURRENT.get()):
        return proceed()
    queue, own = current
    try:
        if request.method != "GET":
            # Most changes send a message after they have written to the database.
            queue.check(own, BUS)
        elif is_long_list(request):
            queue.become_list(own, request.environ["cinder.context"].project_id or "")
        return proceed()
    except Refused:
        return unavailable(own)


def waiting(peer: str, answers: bool = True) -> contextlib.AbstractContextManager[None]:
    """The outermost wait counts. An empty name is the peer that the request has announced."""
    if not (current := CURRENT.get()) or current[1].peer:
        return contextlib.nullcontext()
    queue, request = current
    return queue.waiting(request, peer or request.expected or "a lock", answers)


def note_write(*_: object) -> None:
    if current := CURRENT.get():
        current[1].has_written = True


def announce(peer: str) -> None:
    """Refuse a request before it writes or takes a lock, if it calls a peer afterwards."""
    if current := CURRENT.get():
        queue, request = current
        queue.check(request, peer)
        request.expected = peer


def backend_of(volume: Any) -> str:
    return "cinder-volume." + (volume.service_topic_queue or "").partition("#")[0]


def attachment_create(proceed: Proceed, *, volume_ref: Any, connector: Any) -> Any:
    if connector:
        announce(backend_of(volume_ref))
    return proceed()


def attachment_update(proceed: Proceed, *, attachment_ref: Any) -> Any:
    announce(backend_of(attachment_ref.volume))
    return proceed()


def attach(proceed: Proceed, *, volume: Any) -> Any:
    announce(backend_of(volume))
    return proceed()


def announce_glance(proceed: Proceed) -> Any:
    announce(GLANCE)
    return proceed()


def restore(proceed: Proceed, *, volume_id: str | None) -> Any:
    """Without a volume, Cinder creates one, and sleeps until it is ready."""
    if volume_id is None:
        announce(NEW_VOLUME)
    return proceed()


def sleep(seconds: float) -> None:
    with waiting(NEW_VOLUME):
        time.sleep(seconds)


def _send(proceed: Proceed, self: Any, target: Any, *, wait_for_reply: Any) -> Any:
    # All backup targets share one topic.
    peer = f"{target.topic} {label_of(target.server)}".rstrip()
    with waiting(peer if wait_for_reply else BUS):
        note_write()
        return proceed()


def http_request(proceed: Proceed, self: Any, *, method: str, **options: Any) -> Any:
    service = (options.get("endpoint_filter") or {}).get("service_type") or KEYSTONE
    with waiting(service):
        if method != "GET" and service != KEYSTONE:
            note_write()
        if self.timeout or options.get("timeout"):
            return proceed()
        return proceed(timeout=HTTP_TIMEOUT)


def get_lock(proceed: Proceed) -> Any:
    """Two threads that ask tooz for a new file lock at once could get two that do not exclude each other."""
    with INITIALIZATION:
        return proceed()


def init(proceed: Proceed) -> None:
    """Cinder publishes its enforcer of policies before that has its rules."""
    with INITIALIZATION:
        proceed()


@functools.cache
def has_attachment_specs() -> bool:
    """Only a very old Cinder has added rows to this table."""
    return bool(database().attachment_specs_exist(admin()))


def attachment_specs_get(proceed: Proceed) -> Any:
    """Cinder runs this query for each attachment, which takes half of the time of a list."""
    return proceed() if has_attachment_specs() else {}


def waits(patch: Patch, owner: Any, name: str, peer: str, answers: bool = True) -> None:
    def wrapper(proceed: Proceed) -> Any:
        with waiting(peer, answers):
            return proceed()

    patch.wrap(owner, wrapper, name=name)


def apply(patch: Patch) -> None:
    # These changes stay if the rest does not fit the image, because uWSGI has its threads anyway.
    lasting = Patch(patch.name, patch.service)
    lasting.wrap(load("paste.deploy"), loadapp)
    coordination = load("cinder.coordination")
    lasting.wrap(coordination.Coordinator, get_lock)
    lasting.wrap(load("cinder.policy"), init)

    patch.wrap(load("cinder.api.openstack.wsgi").Resource, _process_stack)
    patch.wrap(load("oslo_messaging.transport").Transport, _send)
    patch.wrap(load("keystoneauth1.session").Session, http_request, name="request")
    tokens = load("keystonemiddleware.auth_token._identity").IdentityServer
    waits(patch, tokens, "verify_token", KEYSTONE)
    waits(patch, load("cinder.image.glance").GlanceClientWrapper, "call", GLANCE)
    # A login holds a lock.
    login = load("keystoneauth1.identity.base").BaseIdentityPlugin
    waits(patch, login, "get_access", "a login")
    waits(patch, coordination, "__acquire", "", answers=False)

    # The controller of attachments ignores the option volume_api_class.
    api = load("cinder.volume.api").API
    patch.wrap(api, attachment_create)
    patch.wrap(api, attachment_update)
    patch.wrap(api, attach)
    for name in "reimage", "copy_volume_to_image":
        patch.wrap(extension("volume_api_class"), announce_glance, name=name)
    patch.wrap(extension("backup_api_class"), restore)
    backups = load("cinder.backup.api")
    clock = "greenthread" if hasattr(backups, "greenthread") else "time"
    functions = vars(getattr(backups, clock)) | {"sleep": sleep}
    patch.set(backups, clock, types.SimpleNamespace(**functions))
    sqlalchemy = load("sqlalchemy")
    sqlalchemy.event.listen(sqlalchemy.engine.Engine, "commit", note_write)

    if hasattr(database(), "attachment_specs_exist"):
        patch.wrap(load("cinder.objects.volume_attachment").db, attachment_specs_get)


CORRECTION = Correction(apply, services=(API,))
