# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Lets a volume service work in the cluster of its replicas, which has the name of the first host.

Cinder has no way out of a cluster, so the last replica stays in it without the option. A new member
would ignore that its cluster has failed over to other storage.
"""

from __future__ import annotations

from typing import Any

from ._correction import VOLUME, Correction
from ._patch import Patch, Proceed, load


def row_of(host: str) -> Any:
    admin = load("cinder.context").get_admin_context()
    try:
        return load("cinder.objects").Service.get_by_args(admin, host, VOLUME)
    except load("cinder.exception").ServiceNotFound:
        return None


def __init__(proceed: Proceed, self: Any, host: str, *, cluster: str | None) -> None:
    row = row_of(host)
    if not cluster and row and row.cluster_name == host:
        cluster = host
    proceed(cluster=cluster)
    if cluster and not row and row_of(host).active_backend_id:
        # The driver reads that from the row, which did not exist yet.
        proceed()
        self.added_to_cluster = True


def start(proceed: Proceed, self: Any) -> None:
    """The cluster has the queue of the first host, which would get twice the work with two consumers."""
    cluster = self.cluster
    if cluster == self.host:
        self.cluster = None
    try:
        proceed()
    finally:
        self.cluster = cluster


def apply(patch: Patch) -> None:
    service = load("cinder.service").Service
    patch.wrap(service, __init__)
    patch.wrap(service, start)


CORRECTION = Correction(apply, services=(VOLUME,))
