# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The deletion of a backup whose objects cannot be listed, with Cinder's manager and drivers."""

import io
import json
import os
import shutil
import threading
import unittest
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any
from unittest import mock

from cinder import exception
from cinder.backup.drivers import s3, swift

from corrections import failed_backups
from corrections._correction import BACKUP
from corrections._patch import load_class
from tests.real_cinder import (
    CONF,
    CONTEXT,
    TOP,
    backup_row,
    change,
    correct,
    fresh,
    row,
)


class DeletionCase(unittest.TestCase):
    def start(self) -> None:
        self.manager = load_class(CONF.backup_manager)()
        self.manager.is_working = lambda: True
        correct(failed_backups, BACKUP)

    def delete(self, backup: Any) -> None:
        self.manager.delete_backup(CONTEXT, change(backup, status="deleting"))
        self.assertRaises(exception.BackupNotFound, fresh, backup)

    def expect_kept(self, backup: Any, reason: str) -> None:
        with self.assertRaisesRegex(Exception, reason):
            self.delete(backup)
        self.assertEqual(fresh(backup).status, "error")
        self.assertRegex(fresh(backup).fail_reason, reason)


class OnNFS(DeletionCase):
    def setUp(self) -> None:
        self.start()
        self.backup = fresh(backup_row(row(), service=CONF.backup_driver))
        self.manager.service(CONTEXT).backup(self.backup, io.BytesIO(b"1"))
        self.folder = f"{TOP}/backups/{self.backup.container}"

    def test_a_backup_stays_until_its_folder_can_be_read(self) -> None:
        for error in OSError(116, "Stale file handle"), PermissionError(13, "denied"):
            with mock.patch("os.listdir", side_effect=error):
                self.expect_kept(self.backup, error.strerror)
        self.delete(self.backup)
        self.assertFalse(os.path.exists(self.folder) and os.listdir(self.folder))

    def test_a_backup_without_a_folder_can_be_deleted(self) -> None:
        shutil.rmtree(self.folder)
        self.delete(self.backup)
        self.delete(backup_row(row(), service=CONF.backup_driver, container="never"))

    def test_a_failed_backup_in_a_forbidden_folder_can_be_deleted(self) -> None:
        with mock.patch("os.listdir", side_effect=PermissionError(13, "denied")):
            self.delete(change(self.backup, object_count=0))


class OnObjectStorage(DeletionCase):
    """A mock server gives one answer to each listing, and accepts each deletion."""

    def setUp(self) -> None:
        self.listing, self.account = (200, ""), 204
        self.deleted: list[str] = []
        case = self

        class Handler(BaseHTTPRequestHandler):
            def answer(self, status: int, text: str = "") -> None:
                self.send_response(status)
                self.send_header("Content-Length", str(len(text)))
                self.end_headers()
                self.wfile.write(text.encode())

            def do_GET(self) -> None:
                self.answer(*((204,) if "marker=" in self.path else case.listing))

            def do_HEAD(self) -> None:
                self.answer(case.account)

            def do_DELETE(self) -> None:
                case.deleted.append(self.path)
                self.answer(204)

        server = self.enterContext(HTTPServer(("127.0.0.1", 0), Handler))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        self.url = f"http://127.0.0.1:{server.server_port}"

    def use(self, driver: type, **options: object) -> None:
        options["backup_driver"] = f"{driver.__module__}.{driver.__name__}"
        load_class(CONF.backup_manager)
        for name, value in options.items():
            CONF.set_override(name, value)
        self.start()

    def backup(self) -> Any:
        place = {"container": "backups", "service_metadata": "prefix"}
        return backup_row(row(), service=CONF.backup_driver, **place)

    def test_s3(self) -> None:
        self.use(
            s3.S3BackupDriver,
            backup_s3_endpoint_url=self.url,
            backup_s3_store_access_key="made-up",
            backup_s3_store_secret_key="made-up",
            backup_s3_retry_max_attempts=0,
        )
        error = "<Error><Code>{}</Code></Error>".format
        found = "<ListBucketResult>{}</ListBucketResult>".format
        backup = self.backup()
        for status, code in (503, "SlowDown"), (403, "AccessDenied"), (404, "NoRoute"):
            self.listing = status, error(code)
            self.expect_kept(backup, code)
        self.listing = 200, found("<Contents><Key>prefix-1</Key></Contents>")
        self.delete(backup)
        for self.listing in (200, found("")), (404, error("NoSuchBucket")):
            self.delete(self.backup())
        self.assertEqual(self.deleted, ["/backups/prefix-1"])

    def test_swift(self) -> None:
        self.use(
            swift.SwiftBackupDriver,
            backup_swift_auth="single_user",
            backup_swift_user="backups",
            backup_swift_auth_url=self.url,
            backup_swift_retry_attempts=0,
        )
        login = self.url + "/v1/account", "token"
        self.enterContext(mock.patch("swiftclient.client.get_auth", return_value=login))
        backup = self.backup()
        for status in 503, 403, 404:
            self.listing, self.account = (status, ""), status
            self.expect_kept(backup, f"failed.* {status}")
        self.listing, self.account = (200, json.dumps([{"name": "prefix-1"}])), 204
        self.delete(backup)
        for self.listing in (200, "[]"), (404, ""):
            self.delete(self.backup())
        self.assertEqual(self.deleted, ["/v1/account/backups/prefix-1"])
