# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Lets a service start with the same memory for any number of volumes, snapshots and backups.

init_host_max_objects_retrieval makes a volume service read its rows in pages. But it still loads the
metadata of all volumes to count them, sorts the table for each page, and builds objects that most
drivers do not read. A backup service has no such option.
"""

from __future__ import annotations

import contextlib
import functools
import time
from collections.abc import Iterator
from contextvars import ContextVar
from typing import Any

from cinder_health import heartbeat

from ._correction import BACKUP, VOLUME, Correction
from ._database import admin, database, utc_now
from ._patch import Patch, Proceed, derive, extension, load, need, setting
from ._replicas import set_heartbeat
from ._states import LOG

# A service that starts moves only this key to Barbican.
FIXED_KEY = "00000000-0000-0000-0000-000000000000"
# The manager and these methods of Cinder's drivers read only FIELDS of a volume.
SIMPLE_EXPORTS = ("RBDDriver.ensure_export", "RemoteFSDriver.ensure_export")
FIELDS = ("id", "host", "size", "status", "encryption_key_id", "provider_location")


class Start:
    """One attempt to start a volume driver."""

    def __init__(self, manager: Any, service_id: int | None) -> None:
        self.filters = manager._get_cluster_or_host_filters()
        self.service_id, self.reported = service_id, time.monotonic()
        driver = type(manager.driver)
        self.reads_snapshots = (
            driver.update_provider_info.__qualname__ != "BaseVD.update_provider_info"
        )
        self.reads_all_fields = (
            self.reads_snapshots
            or driver.ensure_export.__qualname__ not in SIMPLE_EXPORTS
        )
        self.count, self.last_id = 0, ""

    @contextlib.contextmanager
    def unread_volumes(self) -> Iterator[Any]:
        """Give a query for the FIELDS of the backend's volumes after the last page."""
        db = database()
        model = db.models.Volume
        own = [db._filter_host(getattr(model, k), v) for k, v in self.filters.items()]
        # "+ 0" keeps the server on the primary key, in which it needs no sort.
        live = load("sqlalchemy").text("deleted + 0 = 0")
        with db.main_context_manager.reader.using(admin()) as session:
            query = session.query(*(getattr(model, name) for name in FIELDS))
            yield query.filter(live, model.id > self.last_id, *own).order_by(model.id)

    def next_page(self, limit: int, offset: int) -> Any:
        # Another replica may have added volumes since the count.
        is_last = offset + limit >= self.count
        with self.unread_volumes() as query:
            rows = query.limit(None if is_last else limit).all()
        if rows:
            self.last_id = rows[-1].id
        return rows

    def report_progress(self) -> None:
        """The service stays up, so that the scheduler leaves new requests in its queue."""
        interval = load("oslo_config.cfg").CONF.report_interval
        if not interval or time.monotonic() < self.reported + interval:
            return
        self.reported = time.monotonic()
        heartbeat.update(progress=self.reported)
        try:
            set_heartbeat(self.service_id, utc_now())
        except Exception as error:  # noqa: BLE001 - the start can go on without it
            LOG.warning("cannot send a heartbeat: %s", type(error).__name__)


START: ContextVar[Start | None] = ContextVar("start", default=None)


@functools.cache
def partial_volume() -> Any:
    """Return a class that loads the other fields on demand. An error would set the volume to error."""
    whole = load("cinder.objects").Volume

    def obj_load_attr(self: Any, name: str) -> None:
        setattr(self, name, getattr(whole.get_by_id(admin("yes"), self.id), name))
        self.obj_reset_changes([name])

    partial = derive(whole)
    partial.obj_load_attr = obj_load_attr
    return partial


def _init_host(proceed: Proceed, self: Any, **arguments: Any) -> None:
    start, once = Start(self, arguments.get("service_id")), Patch("", VOLUME)
    if not start.reads_all_fields and hasattr(self.driver, "_ensure_share_mounted"):
        mount = functools.cache(self.driver._ensure_share_mounted)
        once.set(self.driver, "_ensure_share_mounted", mount)
    try:
        with setting(START, start):
            proceed()
    finally:
        once.undo()
        heartbeat.update(progress=None)


def _get_my_volumes_summary(proceed: Proceed, self: Any) -> Any:
    if not (start := START.get()):
        return proceed()
    with start.unread_volumes() as query:
        start.count = query.count()
    return start.count, None, None


def _get_my_snapshots_summary(proceed: Proceed, self: Any) -> Any:
    start = START.get()
    return (0, None) if start and not start.reads_snapshots else proceed()


def _get_my_volumes(
    proceed: Proceed, self: Any, ctxt: Any, limit: int | None, offset: int
) -> Any:
    if not limit or not (start := START.get()):
        return proceed()
    rows = start.next_page(limit, offset)
    volumes = load("cinder.objects").VolumeList
    if start.reads_all_fields:
        return volumes.get_all(ctxt, filters={"id": [row.id for row in rows]})
    page = [partial_volume()(ctxt, **row._asdict()) for row in rows]
    for volume in page:
        volume.obj_reset_changes()
    return volumes(ctxt, objects=page)


def _count_allocated_capacity(proceed: Proceed, self: Any) -> None:
    proceed()
    if start := START.get():
        start.report_progress()


def append(proceed: Proceed, self: Any, volumes: Any) -> None:
    """Cinder keeps an entry for each volume, in case it has the fixed key."""
    wanted = [volume for volume in volumes if volume.encryption_key_id == FIXED_KEY]
    proceed(volumes=load("cinder.objects").VolumeList(objects=wanted))


def init_host(proceed: Proceed, self: Any) -> None:
    """A backup service loads all its backups, in case they have the fixed key."""
    backups, meanwhile = load("cinder.objects").BackupList, Patch("", BACKUP)

    def with_fixed_key(context: Any, host: str) -> Any:
        filters = {"host": host, "encryption_key_id": FIXED_KEY}
        return backups.get_all(context, filters=filters)

    meanwhile.set(backups, "get_all_by_host", with_fixed_key)
    try:
        proceed()
    finally:
        meanwhile.undo()


def apply(patch: Patch) -> None:
    if patch.service == BACKUP:
        need(load("cinder.objects").BackupList, "get_all_by_host", "context", "host")
        patch.wrap(extension("backup_manager"), init_host)
        return
    manager = extension("volume_manager")
    need(manager, "_get_cluster_or_host_filters")
    need(database(), "_filter_host", "field", "value")
    need(database().models, "Volume")
    patch.wrap(load("cinder.volume.volume_migration").VolumeMigrationList, append)
    for step in (
        _init_host,
        _get_my_volumes_summary,
        _get_my_snapshots_summary,
        _get_my_volumes,
        _count_allocated_capacity,
    ):
        patch.wrap(manager, step)


CORRECTION = Correction(apply, services=(VOLUME, BACKUP))
