# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Calls each route and each action of the API, with the policy that the operator renders."""

import json
import re
import unittest
from unittest import mock

from cinder import context
from cinder.group import api as group_api

from corrections import _states
from tests.corrections.api_calls import Call, calls, path_of
from tests.corrections.projects import Cloud
from tests.faults import shows_fault

# Keystone adds the implied roles to a token.
MEMBER = ("member", "reader")

# The router has these operations, but Cinder fails at them for every caller.
BROKEN = re.compile(
    r"""DELETE\ /(consistency)?groups/.*
    | POST\ /groups/action\ (?!create-from-src).*
    | POST\ /groups/{id}/action\ create-from-src
    | POST\ /types/{id}/action\ delete
    | (POST|DELETE)\ /extensions.*
    | PUT\ /os-hosts""",
    re.VERBOSE,
)
# The last part of these paths names nothing that exists.
UNKNOWN_KEY = re.compile(r"GET /(extensions|.*/extra_specs|.*/encryption)/{id}")

FOR_ADMINS = re.compile("Policy doesn't allow|authorized to perform|admin privileges")

DELETE = Call("DELETE", "/volumes/<volume>")
REVERT = Call(
    "POST", "/volumes/<origin>/action", '{"revert": {"snapshot_id": "<snapshot>"}}'
)
SHOW = Call("GET", "/volumes/<volume>")
MESSAGES = Call("GET", "/messages")
ATTACHMENT = Call("GET", "/attachments/<attachment>")


def plain_calls(operation):
    """Return the requests of an operation, without the filters of a list."""
    return calls(operation)[: 1 if operation.startswith("GET") else None]


def leaks(cloud, caller, requests):
    """Return the requests that show or touch an object of the other project."""
    found = []
    for call in requests:
        for sent in cloud.mixed(call):
            result = cloud.send(caller, sent)
            # An error may repeat the request. The links of a list repeat its query.
            known = str(sent) if result.status >= 400 else sent.path.partition("?")[2]
            shown = cloud.other.named_in(result.text) - cloud.other.named_in(known)
            if shown or cloud.other.named_in(str(result.effects)):
                found.append(f"{call} gets {result.status}")
    return found


class OtherProject(unittest.TestCase):
    maxDiff = None

    def check(self, cloud, caller, requests=calls):
        everything = [c for name in cloud.operations() for c in requests(name)]
        self.assertEqual(leaks(cloud, caller, everything), [])

    def test_a_member_reaches_nothing(self):
        cloud = Cloud()
        self.check(cloud, cloud.own.caller(*MEMBER))

    def test_a_reader_reaches_nothing(self):
        cloud = Cloud()
        self.check(cloud, cloud.own.caller("reader"), plain_calls)

    def test_a_token_without_a_project_reaches_nothing(self):
        caller = {"domain_id": "default", "roles": list(MEMBER)}
        self.check(Cloud(), context.RequestContext("caller", **caller), plain_calls)

    def test_no_path_may_name_it(self):
        cloud = Cloud()
        caller, answers = cloud.own.caller(*MEMBER), set()
        for method, route, actions in cloud.routes():
            if route.startswith("/{project_id}/") and actions:
                path = "/<project>" + path_of(route.removeprefix("/{project_id}"))
                body = json.dumps({actions[0]: {}}) if actions[0] else ""
                call = Call(method, path, body).of(cloud.shared | cloud.other.ids)
                answers.add(cloud.send(caller, call).text)
        error = {"badRequest": {"code": 400, "message": "Malformed request url"}}
        self.assertEqual(answers, {json.dumps(error)})

    @shows_fault("own-project", "(?s)GET /attachments/.*POST /groups.*GET /group_snap")
    def test_the_known_leaks_are_closed(self):
        cloud = Cloud()
        requests = [MESSAGES, ATTACHMENT, *calls("POST /groups")]
        found = leaks(cloud, cloud.own.caller(*MEMBER), requests)
        caller = context.RequestContext("caller", roles=["reader"], system_scope="all")
        found += leaks(cloud, caller, [Call("GET", "/group_snapshots")])
        self.assertFalse(found)


class OwnProject(unittest.TestCase):
    maxDiff = None

    def statuses(self, cloud, caller, *requests):
        return [cloud.send(caller, cloud.at_home(call)).status for call in requests]

    def test_each_request_is_valid(self):
        """Otherwise the other tests would pass because of a wrong body, or of a guard that refuses everything."""
        cloud = Cloud()
        caller, failed = cloud.own.caller(*MEMBER), []
        for operation in cloud.operations():
            if not BROKEN.fullmatch(operation) and not UNKNOWN_KEY.fullmatch(operation):
                for call in plain_calls(operation):
                    result = cloud.send(caller, cloud.at_home(call))
                    if result.status >= 400 and not FOR_ADMINS.search(result.text):
                        failed.append(f"{call} gets {result.text}")
        self.assertEqual(failed, [])

    def test_a_reader_changes_nothing(self):
        cloud = Cloud()
        caller = cloud.own.caller("reader")
        changes = [
            str(call)
            for operation in cloud.operations()
            for call in plain_calls(operation)
            if cloud.send(caller, cloud.at_home(call)).effects
        ]
        self.assertEqual(changes, [])

    def test_what_each_role_may_do(self):
        cloud = Cloud()
        for roles, expected in {
            ("admin",): [200, 202, 202],
            MEMBER: [200, 202, 202],
            ("reader",): [200, 403, 403],
            # Without the implied role reader, Cinder does not find the volume.
            ("member",): [404, 404, 403],
            ("service",): [404, 404, 403],
            ("_member_",): [404, 404, 403],
        }.items():
            got = self.statuses(cloud, cloud.own.caller(*roles), SHOW, DELETE, REVERT)
            self.assertEqual(got, expected, roles)

    def test_a_site_can_keep_the_deprecated_rules(self):
        cloud = Cloud(enforce_new_defaults=False)
        for role in "reader", "_member_":
            got = self.statuses(cloud, cloud.own.caller(role), SHOW, DELETE, REVERT)
            self.assertEqual(got, [200, 202, 202], role)

    def test_a_site_can_name_its_own_role(self):
        """docs/openstack/use-keystone.md has these rules."""
        own = "role:admin or ((role:{} or role:_member_) and project_id:%(project_id)s)"
        cloud = Cloud(
            {
                f"xena_system_admin_or_project_{role}": own.format(role)
                for role in MEMBER
            }
        )
        caller = cloud.own.caller("_member_")
        self.assertEqual(leaks(cloud, caller, [SHOW, DELETE, REVERT]), [])
        self.assertEqual(
            self.statuses(cloud, caller, SHOW, DELETE, REVERT), [200, 202, 202]
        )
        self.assertEqual(
            self.statuses(cloud, cloud.own.caller("reader"), SHOW, DELETE), [200, 403]
        )

    def test_users_and_administrators_keep_their_view(self):
        cloud = Cloud()

        def check(caller, project):
            for call, shown in (MESSAGES, "message"), (ATTACHMENT, "attached"):
                text = cloud.send(caller, call.of(project.ids)).text
                self.assertIn(project.ids[shown], text)

        check(cloud.own.caller("reader"), cloud.own)
        # Without Keystone, a context has is_admin and no role.
        for caller in cloud.own.caller("admin"), cloud.own.caller(is_admin=True):
            check(caller, cloud.other)
            self.assertEqual(self.statuses(cloud, caller, DELETE), [202])


class MissingGuard(unittest.TestCase):
    def test_it_refuses_only_what_could_reach_another_project(self):
        with mock.patch.object(group_api.API, "create", lambda self, renamed: None):
            cloud = Cloud()
        self.assertEqual(_states.STATES["own-project"], "missing")
        member = cloud.own.caller(*MEMBER)
        nova = cloud.own.caller(*MEMBER, service_roles=["service"])
        at_risk = [MESSAGES, ATTACHMENT, Call("GET", "/cgsnapshots/detail")]
        for call in *at_risk, *calls("POST /groups"), *calls("POST /consistencygroups"):
            result = cloud.send(member, cloud.at_home(call))
            self.assertEqual(result.status, 403, call)
            self.assertIn("own-project does not fit", result.text)
        for caller, call in (
            (member, SHOW),
            (nova, ATTACHMENT),
            (cloud.own.caller("admin"), MESSAGES),
        ):
            self.assertEqual(cloud.send(caller, cloud.at_home(call)).status, 200, call)
