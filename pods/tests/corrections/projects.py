# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Cinder's API with two projects. The other services, Glance and Keystone are mocks."""

import configparser
import itertools
import json
import logging
import re
import sqlite3
import uuid
from dataclasses import dataclass
from unittest import mock

from cinder import context, objects, policy
from cinder.api import api_utils
from cinder.api.middleware.fault import FaultWrapper
from cinder.api.openstack import wsgi
from cinder.api.v3.router import APIRouter
from cinder.db import api as db
from cinder.image import glance
from cinder.volume import group_types, qos_specs, volume_types
from oslo_messaging.rpc.client import _BaseCallContext

from corrections import _loader
from corrections._correction import API
from corrections._database import utc_now
from tests.corrections.api_calls import HOST, IMAGE
from tests.pod_files import SRC
from tests.real_cinder import CONF, CONTEXT, TOP, TYPE, service_row

RENDERED = SRC.parent.parent / "internal/render/conf/testdata/keystone/cinder.conf"
# The hash of the key "right" with the salt "salt".
KEY_HASH = "f8386061d6d4e0a02796f5b0d8dc2972fadb04f3"


def create(cls, **fields):
    stored = cls(CONTEXT, **fields)
    stored.create()
    return stored.id


class Project:
    """A project with objects of each kind. ids has them by the names that a request uses."""

    def __init__(self, group_type):
        self.id, self.word = uuid.uuid4().hex, uuid.uuid4().hex[:12]
        self.ids = ids = {"project": self.id, "type_name": f"type-{self.word}"}
        owner = {"project_id": self.id, "user_id": f"user-{self.word}"}
        usual = owner | {"status": "available"}
        text = {"display_name": self.word, "metadata": {"key": self.word}}
        place = {"host": HOST, "availability_zone": "nova"}
        grouped = usual | {"name": self.word, "group_type_id": group_type}

        def volume(**fields):
            plain = {"size": 1, "attach_status": "detached", "volume_type_id": TYPE}
            return create(objects.Volume, **(usual | text | place | plain | fields))

        def snapshot(**fields):
            plain = {"volume_size": 1, "volume_type_id": TYPE}
            return create(objects.Snapshot, **(usual | text | plain | fields))

        def group(**fields):
            return create(
                objects.Group, volume_type_ids=[TYPE], **grouped, **place, **fields
            )

        ids["type"] = volume_types.create(
            CONTEXT, ids["type_name"], {"key": self.word}, False, [self.id], self.word
        )["id"]
        ids["qos"] = qos_specs.create(CONTEXT, self.word, {"key": self.word})["id"]
        ids["volume"], ids["origin"] = volume(), volume()
        db.volume_glance_metadata_create(CONTEXT, ids["volume"], "key", self.word)
        ids["snapshot"] = snapshot(volume_id=ids["origin"])
        ids["new_snapshot"] = snapshot(volume_id=volume(), status="creating")
        ids["attached"] = volume(status="in-use", attach_status="attached")
        ids["attachment"] = db.volume_attach(
            CONTEXT,
            {
                "volume_id": ids["attached"],
                "attach_status": "attached",
                "attach_mode": "rw",
                "connection_info": json.dumps({"password": self.word}),
            },
        )["id"]
        ids["detaching"] = volume(status="detaching", attach_status="attached")
        ids["offered"] = volume()
        ids["transfer"] = db.transfer_create(
            CONTEXT,
            {"volume_id": ids["offered"], "display_name": self.word}
            | {"salt": "salt", "crypt_hash": KEY_HASH, "source_project_id": self.id},
        )["id"]
        ids["backup"] = create(
            objects.Backup,
            **usual | text | {"host": "host", "availability_zone": "nova"},
            volume_id=ids["origin"],
            size=1,
            data_timestamp=utc_now(),
            service="driver",
        )
        ids["empty_group"] = group(replication_status="enabled")
        ids["group"] = group(replication_status="enabled")
        ids["grouped"] = volume(group_id=ids["group"], replication_status="enabled")
        ids["group_snapshot"] = create(
            objects.GroupSnapshot, group_id=ids["group"], **grouped
        )
        snapshot(volume_id=ids["grouped"], group_snapshot_id=ids["group_snapshot"])
        ids["message"] = str(uuid.uuid4())
        db.message_create(
            CONTEXT,
            {"id": ids["message"], "project_id": self.id, "event_id": "VOLUME_000002"}
            | {"resource_uuid": ids["volume"], "message_level": "ERROR"},
        )
        db.quota_create(CONTEXT, self.id, "volumes", 100)
        db.project_default_volume_type_set(CONTEXT, TYPE, self.id)

    def caller(self, *roles, **more):
        return context.RequestContext("caller", self.id, roles=list(roles), **more)

    def named_in(self, text):
        """Return the IDs and names of this project that a text contains."""
        return {word for word in (self.word, *self.ids.values()) if word in text}


@dataclass
class Result:
    status: int
    text: str
    # The messages to other services, and the rows before and after each change.
    effects: list


class Cloud:
    """The API with all its corrections. Each call begins with the same database."""

    def __init__(self, rules=None, **options):
        """rules is spec.policyOverrides.rules, and options is the section oslo_policy of spec.extraConfig."""
        logging.disable(logging.ERROR)
        rendered = configparser.ConfigParser(interpolation=None)
        rendered.read(RENDERED)
        with open(f"{TOP}/policy.yaml", "w") as file:
            json.dump(rules or {}, file)
        files = {"policy_file": file.name, "policy_dirs": []}
        for name, value in (dict(rendered["oslo_policy"]) | files | options).items():
            if name not in rendered.defaults():
                CONF.set_override(name, value, "oslo_policy")
        policy.reset()
        policy.init(suppress_deprecation_warnings=True)
        _loader.correct_service(API)
        self.sent = []
        self.mock_other_services()
        self.router = APIRouter()
        self.app = FaultWrapper(self.router)

        # The services send no heartbeats.
        CONF.set_override("service_down_time", 24 * 3600)
        service_row("host@nfs", "cinder-volume", availability_zone="nova")
        service_row("host", "cinder-backup", availability_zone="nova")
        db.volume_type_extra_specs_update_or_create(
            CONTEXT, TYPE, {"replication_enabled": "<is> True"}
        )
        replicated = {"group_replication_enabled": "<is> True", "key": "value"}
        self.shared = {
            "group_type": group_types.create(CONTEXT, "public", replicated)["id"],
            "public_type": TYPE,
            # With the right key, any project may accept a transfer.
            "key": "wrong",
        }
        if not group_types.get_default_cgsnapshot_type():
            group_types.create(CONTEXT, group_types.DEFAULT_CGSNAPSHOT_TYPE)
        self.own = Project(self.shared["group_type"])
        self.other = Project(self.shared["group_type"])
        self.database = sqlite3.connect(f"{TOP}/database")
        self.database.execute("PRAGMA synchronous = OFF")
        self.start = sqlite3.connect(":memory:")
        self.database.backup(self.start)
        self.first_rows = self.rows()

    def mock_other_services(self):
        def send(_client, _context, method, **arguments):
            # The question of early-refusals changes nothing.
            if method == "why_refused":
                return None
            self.sent.append(f"message {method} {arguments}")
            return {"validate_host_capacity": True}.get(method, {})

        def upload(_context, image):
            self.sent.append(f"image {image}")
            return image | {"id": IMAGE}

        images = mock.Mock(create=upload)
        images.show.return_value = {"id": IMAGE, "status": "active", "size": 1}
        glance.GlanceImageService = lambda *_, **__: images
        glance.GlanceClientWrapper = mock.Mock()
        api_utils.get_project = lambda _, project: mock.Mock(id=project)
        _BaseCallContext.cast = _BaseCallContext.call = send

    def rows(self):
        tables = "SELECT name FROM sqlite_master WHERE type = 'table'"
        return {
            f"row of {table} {row}"
            for (table,) in self.database.execute(tables).fetchall()
            for row in self.database.execute(f"SELECT * FROM `{table}`")
        }

    def send(self, caller, call):
        def version():
            return self.database.execute("PRAGMA data_version").fetchone()

        request = wsgi.Request.blank(
            call.path, method=call.method, base_url="http://localhost/v3"
        )
        request.headers["OpenStack-API-Version"] = f"volume {call.version}"
        request.environ["cinder.context"] = caller.deepcopy()
        if call.body:
            request.content_type, request.text = "application/json", call.body
        self.sent.clear()
        before = version()
        response = request.get_response(self.app)
        effects = list(self.sent)
        if version() != before:
            effects += sorted(self.rows() ^ self.first_rows)
            self.start.backup(self.database)
        return Result(response.status_int, response.body.decode(), effects)

    def at_home(self, call):
        """Return the call with the objects of the own project."""
        return call.of(self.shared | self.own.ids | {"key": "right"})

    def mixed(self, call):
        """Yield the call with each choice of own and foreign objects that has a foreign one."""
        kinds = [kind for kind in call.kinds() if kind not in self.shared]
        for owners in itertools.product((self.other, self.own), repeat=len(kinds)):
            if self.other in owners or not kinds:
                chosen = {k: owner.ids[k] for k, owner in zip(kinds, owners)}
                yield call.of(self.shared | chosen)

    def routes(self):
        """Yield the method, the path and the functions of each route. A suffix such as .json is left out."""
        for route in self.router.map.matchlist:
            resource = route.defaults.get("controller")
            if route.redirect or "format" in route.routepath:
                continue
            path = re.sub(
                r"\{(\w+)(:[^}]*)?\}|:\(?(\w+)\)?", r"{\1\3}", route.routepath
            )
            path = "/" + path.lstrip("/")
            action = route.defaults["action"]
            if hasattr(resource.controller or resource, action):
                actions = [""]
            elif action == "action":
                actions = set(resource.wsgi_actions) - {"create", "update"}
            else:
                actions = [""] * (action in resource.wsgi_actions)
            for method in (route.conditions or {}).get("method", ["GET"]):
                yield method, path, sorted(actions)

    def operations(self):
        """Return each route that Cinder implements, and each action, such as "POST /volumes/{id}/action revert"."""
        return sorted(
            {
                f"{method} {path.removeprefix('/{project_id}')} {action}".strip()
                for method, path, actions in self.routes()
                for action in actions
            }
        )
