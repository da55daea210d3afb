# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""When the checks of a probe run. The clock is a mock."""

from unittest import mock

from cinder_health import probes


def test_a_slow_check_does_not_lengthen_the_period():
    now, starts = [0], []

    def pause(seconds):
        now[0] += max(seconds, 0)
        return True

    def check(_):
        starts.append(now[0])
        now[0] += 6
        return "the API does not answer in time"

    series = probes.Series(check)
    with mock.patch.object(probes.time, "monotonic", lambda: now[0]):
        for _ in range(3):
            series.answer(mock.Mock(pause=pause), 10, [])
    assert starts == [0, 10, 20]
