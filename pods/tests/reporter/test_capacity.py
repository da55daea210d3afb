# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Each expectation is what CapacityFilter of Cinder 28 and 29 answers for 1 GiB."""

import unittest

from reporter import capacity
from tests.reporter.support import RBD

THICK = {"thin_provisioning_support": False}
AUTO = {"max_over_subscription_ratio": "auto"}
TOTAL, FREE = "total_capacity_gb", "free_capacity_gb"
ALLOCATED, RESERVED = "allocated_capacity_gb", "reserved_percentage"

# What differs from RBD, the limit, and whether the pool is full.
CASES = {
    "thin": ({}, 2000, False),
    "thin, 1 GiB left": ({ALLOCATED: 1999}, 2000, False),
    "over-subscribed": ({TOTAL: 94.97, FREE: 94.97, ALLOCATED: 1899}, 1899.4, True),
    "thin, no free space": ({FREE: 0}, 2000, False),
    "the driver's count wins": ({"provisioned_capacity_gb": 1999.5}, 2000, True),
    "reserved is rounded down": ({TOTAL: 95, RESERVED: 10}, 1720, False),
    "all reserved": ({RESERVED: 100}, 0, True),
    "the ratio of cinder.conf": ({"max_over_subscription_ratio": None}, 300, False),
    "a ratio below 1": ({"max_over_subscription_ratio": 0.5, ALLOCATED: 0}, 0, True),
    "auto, empty": ({**AUTO, ALLOCATED: 0}, 2000, False),
    "auto": ({**AUTO, ALLOCATED: 82}, 300, False),
    "thick": ({**THICK, ALLOCATED: 40}, 100, False),
    "thick, no free space": ({**THICK, ALLOCATED: 40, FREE: 0.5}, 100, True),
    "thick, the rest is reserved": ({**THICK, ALLOCATED: 40, RESERVED: 60}, 40, True),
    "a number in a string": ({TOTAL: "100"}, 2000, False),
    "infinite free space": ({FREE: "infinite", RESERVED: 5}, None, False),
    "unknown size": ({TOTAL: "unknown"}, None, False),
    "unknown size, reserved": ({TOTAL: "unknown", RESERVED: 5}, None, True),
    "no free space reported": ({FREE: None}, None, True),
}


class Pools(unittest.TestCase):
    def test_full_and_limit_follow_the_capacity_filter(self):
        for name, (stats, limit, full) in CASES.items():
            with self.subTest(name):
                got = capacity.pool({**RBD, **stats}, "3.0")
                self.assertEqual((got["provisionLimitGiB"], got["full"]), (limit, full))

    def test_unknown_is_not_zero(self):
        for size in ("unknown", "infinite", None, 0, "nan"):
            with self.subTest(size):
                got = capacity.pool({TOTAL: size, FREE: size}, "20.0")
                figures = [v for name, v in got.items() if name.endswith("GiB")]
                self.assertEqual(figures, [None] * 4)
