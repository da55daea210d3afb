# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The part of the guard restore that finds out whether a backup can be restored into a volume.

Cinder compares the encryption only after it has written the data, and only for an encrypted backup.
It empties a volume on NFS before it looks for the backup. If a backup on Ceph has lost its RBD snapshot,
it restores the newest data of the same chain instead.
"""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

from ._budget import Budget
from ._ceph import connect, open_image
from ._database import admin
from ._patch import load, load_class, need
from ._states import LOG

# Each read has its own connection to the storage, and the API can ask for many restores at once.
READS = Budget(lambda: 2)


def backup_driver() -> Any:
    # This module registers the option.
    load("cinder.backup.manager")
    return load_class(load("oslo_config.cfg").CONF.backup_driver)


def from_ceph() -> bool:
    """The other drivers, for NFS, S3 and Swift, store each backup as a list of chunks."""
    return any(base.__name__ == "CephBackupDriver" for base in backup_driver().__mro__)


def read_backup(backup_id: str) -> Any:
    return load("cinder.objects").Backup.get_by_id(admin(), backup_id)


def chain_of(backup: Any) -> list[Any]:
    """Return the backups that a restore reads, the full one last. On Ceph, each has all its data."""
    chain = [backup]
    while chain[-1].parent_id and not from_ceph():
        chain.append(read_backup(chain[-1].parent_id))
    return chain


def stored_type(driver: Any, backup: Any) -> str | None:
    """Return the ID of the volume's type at the time of its backup. The database does not have it."""
    if from_ceph():
        with connect(driver, backup.container) as client:
            ceph = load("cinder.backup.drivers.ceph")
            text = ceph.VolumeMetadataBackup(client, backup.id).get()
    else:
        text = driver._read_metadata(backup).get("volume_meta")
    volume = json.loads(text or "{}").get("volume-base-metadata", {})
    type_id: str | None = volume.get("volume_type_id")
    return type_id


def obstacle(new_driver: Callable[[], Any], backup: Any, volume: Any) -> str | None:
    """Return why a backup does not fit a volume. Only an encrypted backup needs the storage for that."""
    if volume.encryption_key_id and not backup.encryption_key_id:
        return "the backup is not encrypted; use a volume type without encryption"
    try:
        chain = chain_of(backup)
    except load("cinder.exception").BackupNotFound:
        return "the backup is incremental, and a backup on which it builds is deleted"
    for part in chain:
        if part.encryption_key_id:
            with READS.share():
                type_id = stored_type(new_driver(), part)
            if type_id == volume.volume_type_id:
                continue
            if part is backup:
                return f"the backup is encrypted; use a volume of its type {type_id}"
            return (
                "the backup is incremental, and builds on one with another encryption"
            )
    return None


def has_chunks(driver: Any, backup: Any) -> bool:
    entries = driver._read_metadata(backup)["objects"]
    stored = set(driver._generate_object_names(backup))
    return all(name in stored for entry in entries for name in entry)


def backups_in(driver: Any, backup: Any, name: str) -> list[str] | None:
    """Return the IDs of the backups that have a snapshot in an image, or None without that image."""
    try:
        with (
            connect(driver, backup.container) as client,
            open_image(driver, client, name) as image,
        ):
            return [item["backup_id"] for item in driver.get_backup_snaps(image)]
    except driver.rbd.ImageNotFound:
        return None


def has_image(driver: Any, backup: Any) -> bool:
    """Only a backup that records the name of its image, or a very old one, has a snapshot there."""
    name = driver._get_backup_base_name(backup.volume_id, backup)
    own = backups_in(driver, backup, name)
    if backup.service_metadata:
        return backup.id in (own or ())
    if own is not None:
        return True
    shared = backups_in(driver, backup, driver._get_backup_base_name(backup.volume_id))
    if backup.snapshot_id:
        return shared is not None
    return backup.id in (shared or ())


def has_data(driver: Any, backup: Any) -> bool:
    if from_ceph():
        return has_image(driver, backup)
    return all(has_chunks(driver, part) for part in chain_of(backup))


def has_key(context: Any, backup: Any) -> bool:
    """Cinder reads this key only after it has deleted that of the volume."""
    if backup.encryption_key_id:
        keys = load("castellan.key_manager").API(load("oslo_config.cfg").CONF)
        try:
            keys.get(context, backup.encryption_key_id)
        except Exception:  # noqa: BLE001 - each key manager has its own errors
            LOG.exception("cannot read the key of the backup %s", backup.id)
            return False
    return True


def need_driver() -> None:
    """Check that the driver has the methods that this module calls."""
    driver = backup_driver()
    if from_ceph():
        need(load("cinder.backup.drivers.ceph").VolumeMetadataBackup, "get")
        need(driver, "_get_backup_base_name", "volume_id", "backup")
        need(driver, "get_backup_snaps", "rbd_image")
    else:
        need(driver, "_read_metadata", "backup")
        need(driver, "_generate_object_names", "backup")
