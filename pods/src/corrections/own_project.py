# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""A user finds only the objects of the own project. Administrators are not affected.

Cinder leaves the project out of some lookups:

- The list of messages has those of all projects (Launchpad 2160671).
- The ID of an attachment gives its connection to any project (2173158).
- The name of a private volume type gives its ID, and any project can create a group of that type.
- A token for a domain or for the system has no project, and lists the group snapshots of all.

The guard only adds conditions, so it changes no answer of a Cinder that has them already.
"""

from __future__ import annotations

from typing import Any

from ._correction import API, Correction
from ._database import database
from ._patch import Missing, Patch, Proceed, extension, load, need

# What a missing guard refuses: the module and the class of a controller, and its methods.
AT_RISK = (
    ("v3.messages", "MessagesController", "index"),
    ("v3.attachments", "AttachmentsController", "show"),
    ("v3.groups", "GroupsController", "create"),
    ("contrib.consistencygroups", "ConsistencyGroupsController", "create"),
    ("v3.group_snapshots", "GroupSnapshotsController", "index detail"),
    ("contrib.cgsnapshots", "CgsnapshotsController", "index detail"),
)


def types() -> Any:
    return load("cinder.volume.volume_types")


def model_query(proceed: Proceed, context: Any, model: Any) -> Any:
    """The condition must be in the query, because the database makes the pages of a list."""
    if not context.is_admin and model is database().models.Message:
        return proceed().filter_by(project_id=context.project_id)
    return proceed()


def _attachment_get(proceed: Proceed, context: Any, attachment_id: str) -> Any:
    """An attachment belongs to the project of its volume."""
    found = proceed()
    if context.is_admin:
        return found
    if not found.volume or found.volume.project_id != context.project_id:
        not_found = load("cinder.exception").VolumeAttachmentNotFound
        raise not_found(filter=f"attachment_id = {attachment_id}")
    return found


def get_by_name_or_id(proceed: Proceed, context: Any, identity: str) -> Any:
    """Cinder checks the access to a type only in a lookup by its ID."""
    found = proceed()
    if not context.is_admin and not found["is_public"]:
        not_found = load("cinder.exception").VolumeTypeNotFound
        try:
            types().get_volume_type(context, found["id"])
        except not_found:
            raise not_found(volume_type_id=identity) from None
    return found


def retype(proceed: Proceed, *, context: Any, new_type: str) -> Any:
    """Cinder looks the type up as an administrator, here and for a group."""
    types().get_by_name_or_id(context, new_type)
    return proceed()


def create_group(proceed: Proceed, *, context: Any, volume_types: list[str]) -> Any:
    for identity in volume_types:
        types().get_by_name_or_id(context, identity)
    return proceed()


def get_all_group_snapshots(proceed: Proceed, *, context: Any) -> Any:
    """The other lists refuse such a token too."""
    if not context.is_admin and not context.project_id:
        raise load("cinder.exception").NotAuthorized()
    return proceed()


def apply(patch: Patch) -> None:
    if not hasattr(database().models.Message, "project_id"):
        raise Missing("the column project_id of messages")
    patch.wrap(database(), model_query)
    patch.wrap(database(), _attachment_get)
    need(types(), "get_volume_type")
    patch.wrap(types(), get_by_name_or_id)
    patch.wrap(extension("volume_api_class"), retype)
    groups = load("cinder.group.api").API
    patch.wrap(groups, create_group, name="create")
    patch.wrap(groups, get_all_group_snapshots)


def refuse_without(patch: Patch) -> None:
    at_risk = [
        (need(load(f"cinder.api.{module}"), controller), methods.split())
        for module, controller, methods in AT_RISK
    ]
    from_service = need(load("cinder.volume.api").API, "is_service_request")

    def dispatch(proceed: Proceed, self: Any, *, request: Any) -> Any:
        called = request.urlvars.get("action")
        if any(isinstance(self.controller, c) and called in m for c, m in at_risk):
            context = request.environ["cinder.context"]
            # Nova reads the attachments of a server with the token of its user.
            if not context.is_admin and not from_service(context):
                raise load("cinder.exception").NotAuthorized(
                    f"the correction {patch.name} does not fit this Cinder, so the request "
                    "could reach other projects; ask the administrator"
                )
        return proceed()

    patch.wrap(load("cinder.api.openstack.wsgi").Resource, dispatch)


CORRECTION = Correction(apply, refuse_without, services=(API,))
