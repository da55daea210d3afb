# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""When the parts are read, and what a failure leaves."""

import json
import threading
import unittest

from reporter import queries
from reporter.readers import DatabaseReader, PoolReader
from reporter.report import ReadError, Report
from tests.reporter.support import DOWN_TIME, Clock, Database


class Readers(unittest.TestCase):
    def setUp(self):
        self.clock, self.db = Clock(), Database()
        self.report = Report(self.clock)
        self.reader = DatabaseReader(self.report, self.db, DOWN_TIME, self.clock)

    def part(self, name):
        return json.loads(self.report.render())[name]

    def run_for(self, seconds, durations):
        """Step as the process does. Return the time that the reads of work took."""
        spent = []

        def take_time(sql):
            if sql == queries.HOSTS:
                spent.append(durations(len(spent)))
                self.clock.now += spent[-1]

        self.db.before = take_time
        while self.clock.now < seconds:
            self.reader.step()
            self.clock.now += Report.INTERVAL
        return spent

    def test_a_large_cloud_costs_less_than_one_percent(self):
        self.assertLess(sum(self.run_for(36000, lambda _: 2.0)), 360)
        self.assertEqual(self.part("work")["intervalSeconds"], 300)

    def test_a_small_cloud_is_read_every_30_seconds_despite_slow_reads(self):
        spent = self.run_for(300, lambda n: 10.0 if n in (0, 4) else 0.0)
        self.assertEqual(len(spent), 10)

    def test_a_failure_keeps_the_data_and_logs_no_text_of_a_library(self):
        def refuse(_):
            raise OSError(111, "mysql://cinder:secret@db")

        self.db.add("services", binary="cinder-volume", host="c@a")
        self.reader.step()
        before = {name: self.part(name) for name in ("services", "corrections", "work")}
        self.db.before, self.clock.now = refuse, 40
        with self.assertLogs("reporter") as log:
            self.reader.step()
            self.reader.step()
        for name, part in before.items():
            want = {**part, "ageSeconds": 40, "error": "database"}
            self.assertEqual(self.part(name), want)
        self.assertEqual(len(log.output), len(before))
        self.assertNotIn("secret", str(log.output))

        self.db.before = lambda _: None
        self.reader.step()
        self.assertEqual({name: self.part(name) for name in before}, before)

    def test_unreadable_corrections_hide_no_other_part(self):
        def fail_corrections(sql):
            if "cinder-operator.corrections" in sql:
                raise OSError

        self.db.before = fail_corrections
        with self.assertLogs("reporter"):
            self.reader.step()
        self.assertEqual(self.part("corrections")["error"], "database")
        for name in ("services", "work"):
            part = self.part(name)
            self.assertEqual((part["ageSeconds"], part["error"]), (0, None))

    def test_a_read_only_server_is_left_for_a_new_connection(self):
        self.reader.step()
        self.assertEqual(self.db.closed, 0)
        self.db.refuses_writes = True
        self.reader.step()
        self.assertEqual(self.db.closed, 1)

    def test_a_replica_is_no_fault_while_heartbeats_arrive(self):
        self.db.refuses_writes = True
        self.db.add("services", binary="cinder-volume", host="c@a", age=60)
        self.reader.step()
        self.assertTrue(self.part("services")["readOnly"])
        self.db.add("services", binary="cinder-volume", host="c@b", cluster_name="x@b")
        self.reader.step()
        self.assertFalse(self.part("services")["readOnly"])
        self.assertEqual(self.part("services")["items"][0]["cluster"], "x@b")

    def test_the_first_failure_of_an_optional_part_raises_no_alarm(self):
        locks = self.report.add("locks")
        errors = []
        for _ in range(2):
            locks.fail(ReadError("locks", "no connection"), 10)
            errors.append(self.part("locks")["error"])
        self.assertEqual(errors, [None, "locks"])

    def test_a_call_that_hangs_blames_the_broker_and_is_not_repeated(self):
        connected, calls = threading.Event(), []
        self.addCleanup(connected.set)

        def get_pools():
            connected.wait()
            calls.append(1)
            return []

        pools = PoolReader(self.report, get_pools, "20.0", 0)
        for _ in range(3):
            pools.step()
        self.assertEqual(self.part("pools")["error"], "broker")
        connected.set()
        pools._get_pools._caller.shutdown()
        self.assertEqual(calls, [1])

    def test_no_call_waits_for_a_scheduler_without_a_heartbeat(self):
        calls = []

        def get_pools():
            calls.append(1)
            raise ReadError("scheduler", "no answer")

        pools = PoolReader(self.report, get_pools, "20.0", 60)
        self.db.add("services", binary="cinder-scheduler", host="s", age=600)
        self.reader.step()
        for _ in range(3):
            pools.step()
        self.assertEqual((len(calls), self.part("pools")["error"]), (1, "scheduler"))

        self.db.add("services", binary="cinder-scheduler", host="s")
        self.reader.step()
        pools.step()
        self.assertEqual(len(calls), 2)

    def test_the_scheduler_is_asked_while_the_database_fails(self):
        self.reader.step()
        self.report.services.fail(ReadError("database", "no answer"), 10)
        self.report.pools.fail(ReadError("scheduler", "no answer"), 10)
        PoolReader(self.report, list, "20.0", 60).step()
        self.assertIsNone(self.part("pools")["error"])
