# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Valid requests for each operation of Cinder's API."""

import json
import re
from dataclasses import dataclass

from cinder.api.openstack import api_version_request

NEWEST = api_version_request.max_api_version().get_string()
# Up to this version, each list has its own rules for filters.
OLD_FILTERS = "3.30"
HOST = "host@nfs#pool"
IMAGE = "00000000-0000-4000-8000-000000000000"

# What an ID in a path stands for, by the part before it.
KINDS = {
    "attachments": "attachment",
    "backups": "backup",
    "cgsnapshots": "group_snapshot",
    "consistencygroups": "group",
    "default-types": "project",
    "group_snapshots": "group_snapshot",
    "group_types": "group_type",
    "groups": "group",
    "messages": "message",
    "os-quota-sets": "project",
    "os-volume-transfer": "transfer",
    "qos-specs": "qos",
    "snapshots": "snapshot",
    "types": "type",
    "volume-transfers": "transfer",
    "volumes": "volume",
}
# Lists get each of these.
QUERIES = [
    "all_tenants=1&with_count=true&list_volume=true&is_public=none&usage=true",
    "all_tenants=1&project_id=<project>",
    "project_id=<project>",
    "volume_id=<attached>",
    "group_id=<group>",
]

NAME = {"name": "new"}
PAIR = {"key": "new"}
CONNECTOR = {"connector": {"host": "server"}}
SERVICE = {"host": "host@nfs", "binary": "cinder-volume"}
ENCRYPTION = {"encryption": {"provider": "luks", "control_location": "front-end"}}
TYPES = ("<public_type>", "<type>", "<type_name>")
MANAGE_VOLUME = [
    {"volume": {"host": HOST, "ref": PAIR, "volume_type": name}} for name in TYPES
]
MANAGE_SNAPSHOT = [{"snapshot": {"volume_id": "<volume>", "ref": PAIR}}]
MEMBERS = [NAME, {"add_volumes": "<volume>"}, {"remove_volumes": "<grouped>"}]

# The bodies of each route for POST and PUT.
BODIES = {
    "/attachments": [{"attachment": {"volume_uuid": "<volume>"}}],
    "/attachments/{id}": [{"attachment": CONNECTOR}],
    "/backups": [
        {"backup": {"volume_id": "<volume>"}},
        {"backup": {"volume_id": "<origin>", "snapshot_id": "<snapshot>"}},
        {"backup": {"volume_id": "<origin>", "incremental": True}},
    ],
    "/backups/import_record": [
        {"backup-record": {"backup_service": "driver", "backup_url": "e30="}}
    ],
    "/backups/{id}": [{"backup": NAME}],
    "/backups/{id}/restore": [{"restore": {"volume_id": "<volume>"}}],
    "/cgsnapshots": [{"cgsnapshot": {"consistencygroup_id": "<group>"}}],
    "/clusters/disable": [{"name": "cluster"}],
    "/clusters/enable": [{"name": "cluster"}],
    "/clusters/{id}": [{"name": "cluster"}],
    "/consistencygroups": [{"consistencygroup": {"volume_types": t}} for t in TYPES],
    "/consistencygroups/create_from_src": [
        {"consistencygroup-from-src": {"source_cgid": "<group>"}},
        {"consistencygroup-from-src": {"cgsnapshot_id": "<group_snapshot>"}},
    ],
    "/consistencygroups/{id}": [{"consistencygroup": b} for b in MEMBERS],
    "/consistencygroups/{id}/delete": [{"consistencygroup": {"force": True}}],
    "/consistencygroups/{id}/update": [{"consistencygroup": b} for b in MEMBERS],
    "/default-types/{id}": [{"default_type": {"volume_type": "<type>"}}],
    "/extensions": [{}],
    "/group_snapshots": [{"group_snapshot": {"group_id": "<group>"}}],
    "/group_types": [{"group_type": NAME}],
    "/group_types/{group_type_id}/group_specs": [{"group_specs": PAIR}],
    "/group_types/{group_type_id}/group_specs/{id}": [PAIR],
    "/group_types/{id}": [{"group_type": NAME}],
    "/groups": [
        {"group": {"group_type": "<group_type>", "volume_types": [t]}} for t in TYPES
    ],
    "/groups/{id}": [{"group": body} for body in MEMBERS],
    "/manageable_snapshots": MANAGE_SNAPSHOT,
    "/manageable_volumes": MANAGE_VOLUME,
    "/os-hosts": [{}],
    "/os-hosts/{id}": [{"status": "disable"}],
    "/os-quota-class-sets/{id}": [{"quota_class_set": {"volumes": 50}}],
    "/os-quota-sets/{id}": [{"quota_set": {"volumes": 50}}],
    "/os-services/disable": [SERVICE],
    "/os-services/disable-log-reason": [SERVICE | {"disabled_reason": "new"}],
    "/os-services/enable": [SERVICE],
    "/os-services/failover_host": [{"host": "host@nfs"}],
    "/os-services/freeze": [{"host": "host@nfs"}],
    "/os-services/get-log": [{"binary": "cinder-api", "prefix": "none"}],
    "/os-services/set-log": [{"binary": "cinder-volume", "level": "info"}],
    "/os-services/thaw": [{"host": "host@nfs"}],
    "/os-services/{id}": [SERVICE],
    "/os-snapshot-manage": MANAGE_SNAPSHOT,
    "/os-volume-manage": MANAGE_VOLUME,
    "/os-volume-transfer": [{"transfer": {"volume_id": "<volume>"}}],
    "/os-volume-transfer/{id}/accept": [{"accept": {"auth_key": "<key>"}}],
    "/qos-specs": [{"qos_specs": NAME}],
    "/qos-specs/{id}": [{"qos_specs": PAIR}],
    "/qos-specs/{id}/delete_keys": [{"keys": ["key"]}],
    "/snapshots": [{"snapshot": {"volume_id": "<volume>"}}],
    "/snapshots/{id}": [{"snapshot": NAME}],
    "/snapshots/{snapshot_id}/metadata": [{"metadata": PAIR}],
    "/snapshots/{snapshot_id}/metadata/{id}": [{"meta": PAIR}],
    "/types": [{"volume_type": NAME}],
    "/types/{id}": [{"volume_type": NAME}],
    "/types/{type_id}/encryption": [ENCRYPTION],
    "/types/{type_id}/encryption/{id}": [ENCRYPTION],
    "/types/{type_id}/extra_specs": [{"extra_specs": PAIR}],
    "/types/{type_id}/extra_specs/{id}": [PAIR],
    "/volume-transfers": [{"transfer": {"volume_id": "<volume>"}}],
    "/volume-transfers/{id}/accept": [{"accept": {"auth_key": "<key>"}}],
    "/volumes": [
        {"volume": {"size": 1} | source}
        for source in (
            {},
            {"volume_type": "<type>"},
            {"volume_type": "<type_name>"},
            {"source_volid": "<volume>"},
            {"snapshot_id": "<snapshot>"},
            {"backup_id": "<backup>"},
            {"group_id": "<group>", "volume_type": "<public_type>"},
            {"consistencygroup_id": "<group>", "volume_type": "<public_type>"},
        )
    ],
    "/volumes/{id}": [{"volume": NAME}],
    "/volumes/{volume_id}/metadata": [{"metadata": PAIR}],
    "/volumes/{volume_id}/metadata/{id}": [{"meta": PAIR}],
    "/workers/cleanup": [{"resource_id": "<volume>", "resource_type": "Volume"}],
}
# The arguments of each action.
ACTIONS = {
    "addProjectAccess": [{"project": "new"}],
    "create-from-src": [
        {"source_group_id": "<group>"},
        {"group_snapshot_id": "<group_snapshot>"},
    ],
    "delete": [{"delete-volumes": True}],
    "os-attach": [{"host_name": "server", "mountpoint": "/dev/vdb"}],
    "os-detach": [{"attachment_id": "<attachment>"}],
    "os-extend": [{"new_size": 2}],
    "os-force_detach": [{"attachment_id": "<attachment>"}],
    "os-initialize_connection": [CONNECTOR],
    "os-migrate_volume": [{"host": "second@nfs#pool"}],
    "os-migrate_volume_completion": [{"new_volume": "<origin>"}],
    "os-reimage": [{"image_id": IMAGE}],
    "os-reset_status": [{"status": "error"}],
    "os-retype": [{"new_type": "<type>"}, {"new_type": "<type_name>"}],
    "os-set_bootable": [{"bootable": True}],
    "os-set_image_metadata": [{"metadata": PAIR}],
    "os-terminate_connection": [CONNECTOR],
    "os-unset_image_metadata": [{"key": "key"}],
    "os-update_readonly_flag": [{"readonly": True}],
    "os-update_snapshot_status": [{"status": "error"}],
    "os-volume_upload_image": [{"image_name": "new"}],
    "removeProjectAccess": [{"project": "<project>"}],
    "reset_status": [{"status": "error"}],
    "revert": [{"snapshot_id": "<snapshot>"}],
} | {
    name: [{}]
    for name in (
        "disable_replication",
        "enable_replication",
        "failover_replication",
        "list_replication_targets",
        "os-begin_detaching",
        "os-complete",
        "os-extend_volume_completion",
        "os-force_delete",
        "os-reserve",
        "os-roll_detaching",
        "os-show_image_metadata",
        "os-unmanage",
        "os-unreserve",
    )
}
# These need an object in another state than KINDS names.
OBJECTS = {
    "/consistencygroups/{id}/delete": "empty_group",
    "/groups/{id}/action delete": "empty_group",
    "os-begin_detaching": "attached",
    "os-detach": "attached",
    "os-force_detach": "attached",
    "os-roll_detaching": "detaching",
    "os-terminate_connection": "attached",
    "os-update_snapshot_status": "new_snapshot",
    "revert": "origin",
}


@dataclass(frozen=True)
class Call:
    """A request. <kind> in its path and its body stands for an object of a project."""

    method: str
    path: str
    body: str = ""
    version: str = NEWEST

    def kinds(self):
        return sorted(set(re.findall(r"<(\w+)>", self.path + self.body)))

    def of(self, ids):
        def fill(text):
            return re.sub(r"<(\w+)>", lambda match: ids[match[1]], text)

        path, body = fill(self.path), fill(self.body)
        return Call(self.method, path, body, self.version)

    def __str__(self):
        return f"{self.method} {self.path} {self.body} ({self.version})"


def path_of(route, first=""):
    """Replace the IDs of a route with kinds. Only the first one can be that of an object."""
    parts = route.split("/")
    for index, part in enumerate(parts):
        if part.startswith("{"):
            kind = first or KINDS.get(parts[index - 1]) if index == 2 else None
            parts[index] = f"<{kind}>" if kind else "key"
    return "/".join(parts)


def calls(operation):
    """Return the requests for an operation. A KeyError means that the tables above lack a new one."""
    method, route, action = [*operation.split(), ""][:3]
    path = path_of(
        route, OBJECTS.get(action) or OBJECTS.get(operation.partition(" ")[2])
    )
    if action:
        bodies = [{action: arguments} for arguments in ACTIONS[action]]
    elif method in ("POST", "PUT"):
        bodies = BODIES[route]
    elif route.endswith("associate"):
        return [Call(method, f"{path}?vol_type_id=<type>")]
    elif method == "GET" and "<" not in path:
        kind = KINDS.get(route.split("/")[1])
        queries = ["", *QUERIES, *[f"marker=<{kind}>"] * bool(kind)]
        return [
            Call(method, f"{path}?{query}", version=version)
            for query in queries
            for version in (NEWEST, OLD_FILTERS)
        ]
    else:
        return [Call(method, path)]
    return [Call(method, path, json.dumps(body)) for body in bodies]
