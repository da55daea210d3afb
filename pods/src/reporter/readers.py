# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""When each part is read. A reader's step reads once, and the caller pauses between steps."""

from __future__ import annotations

import math
import statistics
import time
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import Future, ThreadPoolExecutor, wait
from datetime import datetime, timedelta, timezone
from typing import Any, Generic, Protocol, TypeVar

from . import capacity, queries
from .report import Clock, Data, Part, ReadError, Report, Source, describe

# The pause after reading work is this many times the duration of the read. That is 0.67 % of one
# database thread, and leaves room below 1 % for the services and for reads that vary.
PAUSE_FACTOR = 150
# The hub ignores a part that is older than an hour.
MAX_PAUSE = 3300

Pools = Sequence[Mapping[str, Any]]
T = TypeVar("T")


class Database(Protocol):
    """The connection to Cinder's database."""

    def query(
        self, sql: str, parameters: Mapping[str, object], /
    ) -> Sequence[Sequence[Any]]: ...

    def read_only(self) -> bool: ...

    def close(self) -> None: ...


def utc_now() -> datetime:
    """Return the time as Cinder stores it."""
    return datetime.now(timezone.utc).replace(tzinfo=None)


def as_read_error(error: Exception, source: Source) -> ReadError:
    """Return error, or blame source for an answer that the reporter does not understand."""
    return error if isinstance(error, ReadError) else ReadError(source, describe(error))


def read_part(part: Part, read: Callable[[], Data], source: Source) -> None:
    """Store the result of one read, or its failure."""
    try:
        data = read()
    except Exception as error:  # noqa: BLE001 - the report shows every failure
        part.fail(as_read_error(error, source), Report.INTERVAL)
    else:
        part.succeed(data, Report.INTERVAL)


class BusCall(Generic[T]):
    """Gives a function a deadline, with at most one call under way.

    oslo.messaging connects without a deadline, whatever the timeout of a call is.
    """

    def __init__(
        self, function: Callable[[], T], deadline: float, source: Source = "broker"
    ) -> None:
        self._source = source
        self._function = function
        self._deadline = deadline
        self._caller = ThreadPoolExecutor(max_workers=1)
        self._call: Future[T] | None = None

    def __call__(self) -> T:
        if self._call is None or self._call.done():
            self._call = self._caller.submit(self._function)
        if not wait([self._call], self._deadline).done:
            raise ReadError(self._source, "no connection")
        return self._call.result()


class DatabaseReader:
    """Reads services and corrections in each step, and work when it is due, on one connection."""

    def __init__(
        self,
        report: Report,
        database: Database,
        down_time: timedelta,
        clock: Clock = time.monotonic,
    ) -> None:
        self._report = report
        self._database = database
        self._down_time = down_time
        self._clock = clock
        self._work_due = clock()
        # The pause follows the median, so that one slow read does not hide work for long. The
        # zero does the same for the first read, which finds the server's cache cold.
        self._durations = deque([0.0], maxlen=3)

    def step(self) -> None:
        """Read what is due."""
        report, database = self._report, self._database
        try:
            # A proxy may send this question to a replica, while Cinder writes to the primary.
            read_only = database.read_only() and not queries.heartbeats_since(
                database.query, utc_now() - self._down_time / 3
            )
            items = queries.services(database.query, utc_now(), self._down_time)
        except Exception as error:  # noqa: BLE001 - the report shows every failure
            failure = as_read_error(error, "database")
            report.services.fail(failure, report.INTERVAL)
            report.corrections.fail(failure, report.INTERVAL)
            if self._clock() >= self._work_due:
                report.work.fail(failure, report.work.state.interval)
            return
        report.services.succeed(
            {"readOnly": read_only, "items": items}, report.INTERVAL
        )
        self._read_corrections()
        if self._clock() >= self._work_due:
            self._read_work()
        if read_only:
            # After a switchover, this connection stays on the former primary.
            database.close()

    def _read_corrections(self) -> None:
        read_part(
            self._report.corrections,
            lambda: {"items": queries.corrections(self._database.query, utc_now())},
            "database",
        )

    def _read_work(self) -> None:
        began = self._clock()
        try:
            data = queries.work(self._database.query, utc_now())
        except Exception as error:  # noqa: BLE001 - the report shows every failure
            # A statement that ran into its deadline has also cost its time.
            self._report.work.fail(as_read_error(error, "database"), self._plan(began))
        else:
            self._report.work.succeed(data, self._plan(began))

    def _plan(self, began: float) -> int:
        """Set the time of the next read of work, and return the pause."""
        now = self._clock()
        self._durations.append(now - began)
        pause = math.ceil(PAUSE_FACTOR * statistics.median_low(self._durations))
        pause = min(max(pause, Report.WORK_INTERVAL), MAX_PAUSE)
        self._work_due = now + pause
        return pause


class PoolReader:
    """Asks the scheduler for its pools."""

    def __init__(
        self,
        report: Report,
        get_pools: Callable[[], Pools],
        default_ratio: str,
        deadline: float,
    ) -> None:
        self._report = report
        self._get_pools = BusCall(get_pools, deadline)
        self._default_ratio = default_ratio
        # The last answer of the scheduler.
        self.last: Pools = []

    def step(self) -> None:
        """Ask once."""
        if self._scheduler_is_away():
            return
        read_part(self._report.pools, self._read, "scheduler")

    def _read(self) -> Data:
        self.last = self._get_pools()
        return capacity.pools(self.last, self._default_ratio)

    def _scheduler_is_away(self) -> bool:
        """Return whether the last call got no answer, and no scheduler has a heartbeat.

        A call expires in the scheduler's queue, but RabbitMQ removes it only at the head. Behind
        a user's request, calls would pile up until a scheduler returns.
        """
        services = self._report.services.state
        return (
            self._report.pools.state.error == "scheduler"
            and services.read_at is not None
            and services.error is None
            and not any(
                item["binary"] == "cinder-scheduler" and item["up"]
                for item in services.data["items"]
            )
        )
