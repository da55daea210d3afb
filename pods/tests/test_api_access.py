# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Who may call an API without Keystone, and with which prefix. The tests with a real Cinder have uWSGI and a Service."""

import pytest
import webob

from api_access import protect, with_own_prefix

POD = "192.0.2.7"


def status(address, path="/v3/volumes", strategy="noauth", headers=None):
    request = webob.Request.blank(path, remote_addr=address, headers=headers)
    return request.get_response(protect(webob.Response("ok"), strategy)).status_int


@pytest.mark.parametrize(
    ("address", "path", "key", "want"),
    [
        (POD, "/v3/volumes", None, 403),
        (POD, "/v3/volumes", "the key", 200),
        (POD, "/v3/volumes", "another kéy", 403),
        (POD, "/healthcheck", None, 200),
        (POD, "/healthcheck/../v3/volumes", None, 403),
        ("::ffff:127.0.0.1", "/v3/volumes", None, 200),
        ("127.0.0.6", "/v3/volumes", None, 403),
    ],
)
def test_other_pods_need_the_key(monkeypatch, address, path, key, want):
    monkeypatch.setenv("CINDER_API_KEY", "the key")
    headers = {"X-Forwarded-For": "127.0.0.1", "X-Cinder-API-Key": key or ""}
    assert status(address, path, headers=headers) == want


def test_only_keystone_or_the_variable_opens_a_pod_without_a_key(monkeypatch):
    assert status(POD, headers={"X-Cinder-API-Key": ""}) == 403
    assert status(POD, strategy="keystone") == 200
    monkeypatch.setenv("CINDER_API_OPEN", "allowUnauthenticated")
    assert status(POD) == 200


@pytest.mark.parametrize(
    ("own", "sent", "want"),
    [
        ("/volume", "/volume", "/volume"),
        ("/volume", "/volume/v3/types/x", None),
        ("/volume", "/v3/types/x", None),
        ("/volume", None, None),
        ("", "/of-another-proxy", "/of-another-proxy"),
    ],
)
def test_only_the_prefix_of_the_route_counts(monkeypatch, own, sent, want):
    monkeypatch.setenv("CINDER_API_PREFIX", own)
    header = "HTTP_X_FORWARDED_PREFIX"
    application = with_own_prefix(lambda environ, _: [environ.get(header)])
    assert application({header: sent} if sent else {}, None) == [want]
