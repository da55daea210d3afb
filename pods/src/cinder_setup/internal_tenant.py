# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Finds the IDs of the internal tenant, and removes its limits.

Each backend limits its own image cache. With Cinder's default quota, all caches together would
stop at 10 images.
"""

from __future__ import annotations

from cinder import exception
from cinder.db import api as db

from . import Object, identity, local_api

UNLIMITED = -1
RESOURCES = ("volumes", "snapshots", "gigabytes", "per_volume_gigabytes")


def apply(item: Object) -> str:
    """Return the IDs of the project and of the user."""
    keystone = identity.service_user()
    project = keystone.project_id(item["name"], identity.settings().project_domain_name)
    for resource in RESOURCES:
        try:
            db.quota_update(local_api.admin(), project, resource, UNLIMITED)
        except exception.ProjectQuotaNotFound:
            db.quota_create(local_api.admin(), project, resource, UNLIMITED)
    return f"{project} {keystone.access.user_id}"
