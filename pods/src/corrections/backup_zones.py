# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Sends each request to the right backup target. The one without a zone serves all zones that have none.

Cinder would look for a backup service in the zone of the volume or of the backup. The zone of a backup
does not say where its data is, and two targets can report the same zone. Cinder also takes the parent of
an incremental backup from any target, and imports a record into any target of its type.
"""

from __future__ import annotations

from contextvars import ContextVar
from typing import Any

from ._correction import API, SCHEDULER, VOLUME, Correction
from ._database import wrap_database
from ._patch import Patch, Proceed, extension, load, need, setting
from ._targets import Targets, label_of

# The label of the target that gets the backup that the API creates.
CHOSEN: ContextVar[str | None] = ContextVar("chosen", default=None)
# The backup that the API restores, and the record that it imports.
RESTORED: ContextVar[Any] = ContextVar("restored", default=None)
RECORD: ContextVar[str] = ContextVar("record", default="")


def running_host(targets: Targets, label: str, if_absent: str) -> str:
    """Raise an error that the API shows to the user. No other target may take the work."""
    if host := targets.host(label):
        return host
    errors = load("cinder.exception")
    if label not in targets.services:
        raise errors.InvalidBackup(reason=if_absent)
    zone = targets.zone(label)
    name = f"of the zone {zone}" if zone else "for the other zones"
    error = errors.ServiceUnavailable(
        f"The backup service {name} is down or disabled; try again later."
    )
    error.code = 503
    raise error


def host_of_backup(targets: Targets, host: str | None) -> str:
    gone = (
        "the target of the backup has been removed, or is not attached yet; an "
        "administrator can add it, or delete the backup with --force"
    )
    return running_host(targets, label_of(host), gone)


def _get_available_backup_service_host(
    proceed: Proceed, self: Any, host: Any, az: Any
) -> Any:
    """Cinder passes the host and the zone of an existing backup."""
    targets = Targets()
    if not targets.matter_for(label_of(host)):
        return proceed(az=None)
    return host_of_backup(targets, host)


def schedule(proceed: Proceed, self: Any, host: Any, az: Any) -> Any:
    """Cinder passes the zone that the user has named, or else that of the volume."""
    targets = Targets()
    if not targets.have_zones:
        return proceed(az=None)
    if chosen := targets.host(targets.for_zone(az)):
        return chosen
    raise load("cinder.exception").ServiceNotFound(service_id="cinder-backup")


def create(
    proceed: Proceed, self: Any, context: Any, *, volume_id: str, availability_zone: Any
) -> Any:
    targets = Targets()
    if not targets.have_zones:
        return proceed()
    volume = self.volume_api.get(context, volume_id)
    context.authorize("backup:create", target_obj=volume)
    zone = availability_zone or volume.availability_zone
    label = targets.for_zone(zone)
    running_host(targets, label, f"the zone {zone} has no backup target; name another")
    with setting(CHOSEN, label):
        return proceed()


def backup_get_all_by_volume(proceed: Proceed) -> Any:
    """Return the candidates for a parent. With one of another target, backup-storage makes a full backup."""
    rows = proceed()
    if (label := CHOSEN.get()) is None:
        return rows
    return [
        row
        for row in rows
        if label_of(row.host) == label and row.status in ("available", "restoring")
    ] or rows


def delete(proceed: Proceed, self: Any, context: Any, backup: Any, force: bool) -> Any:
    """Any target removes the row of a failed backup whose own target is gone, or with force of any such backup."""
    targets = Targets()
    label = label_of(backup.host)
    if not targets.matter_for(label):
        return proceed()
    context.authorize("backup:delete", target_obj=backup)
    has_target = backup.host and label in targets.services
    dispensable = force or backup.status == "error"
    other = next(filter(None, map(targets.host, targets.services)), None)
    if dispensable and other and not has_target:
        # Without the name of a driver, a backup service deletes no data.
        backup.update({"host": other, "service": None, "status": "error"})
        return proceed(force=False)
    # With force, Cinder first calls this host, and would wait for a replica that is down.
    backup.host = host_of_backup(targets, backup.host)
    return proceed()


def restore(proceed: Proceed, self: Any, context: Any, backup_id: str) -> Any:
    with setting(RESTORED, self.get(context, backup_id)):
        return proceed()


def create_volume(
    proceed: Proceed,
    self: Any,
    context: Any,
    *,
    backup: Any,
    volume_type: Any,
    availability_zone: Any,
) -> Any:
    """A volume for a backup begins in the zone of its target, which may not reach the default zone."""
    if not (backup := backup or RESTORED.get()):
        return proceed()
    targets = Targets()
    label = label_of(backup.host)
    if not targets.matter_for(label):
        return proceed()
    host_of_backup(targets, backup.host)
    types = load("cinder.volume.volume_types")
    volume_type = volume_type or types.get_default_volume_type(context)
    specs = volume_type.get("extra_specs") or {}
    if availability_zone or "RESKEY:availability_zones" in specs:
        return proceed()
    # A zone can have a target and no volume service.
    own = {"name": targets.zone(label), "available": True}
    has_volumes = own in self.list_availability_zones()
    return proceed(availability_zone=own["name"] if has_volumes else None)


def import_record(proceed: Proceed, *, backup_url: str) -> Any:
    with setting(RECORD, backup_url):
        return proceed()


def _list_backup_hosts(proceed: Proceed) -> Any:
    """Only an import calls this. Its record may come from a Cinder with other targets."""
    targets = Targets()
    if not targets.have_zones or not RECORD.get():
        return proceed()
    record = load("cinder.objects").Backup.decode_record(RECORD.get())
    fields = record if isinstance(record, dict) else {}
    zone = fields.get("availability_zone")
    label = label_of(str(fields.get("host")))
    if label not in targets.services:
        label = "" if "" in targets.services else targets.for_zone(zone)
    return [running_host(targets, label, f"the zone {zone} has no backup target")]


def correct_api(patch: Patch) -> None:
    backups = extension("backup_api_class")
    need(backups, "get", "backup_id")
    patch.wrap(backups, _get_available_backup_service_host)
    for wrapper in create, delete, restore, import_record, _list_backup_hosts:
        patch.wrap(backups, wrapper)
    wrap_database(patch, backup_get_all_by_volume)
    patch.wrap(extension("volume_api_class"), create_volume, name="create")


def apply(patch: Patch) -> None:
    if patch.service == API:
        correct_api(patch)
    elif patch.service == SCHEDULER:
        # This module registers the option.
        load("cinder.scheduler.driver")
        hosts = extension("scheduler_host_manager")
        patch.wrap(hosts, schedule, name="_get_available_backup_service_host")
    else:
        # For a volume from a backup, the volume service ignores backup_api_class.
        patch.wrap(load("cinder.backup.api").API, _get_available_backup_service_host)


CORRECTION = Correction(apply, services=(API, SCHEDULER, VOLUME))
