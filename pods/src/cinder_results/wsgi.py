# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Cinder's API behind the middleware that counts."""

from __future__ import annotations

import os
import threading

from api_access import protect, with_own_prefix
from corrections._patch import load

from .requests import Recorder
from .store import Writer

# Seconds that the last write may delay the end of the process.
LAST_WRITE = 3

recorder = Recorder(load(os.environ["CINDER_API_MODULE"]).application)
auth_strategy = load("oslo_config.cfg").CONF.auth_strategy
application = protect(with_own_prefix(recorder), auth_strategy)

ending = threading.Event()
writer = threading.Thread(target=Writer(recorder).run, args=(ending,), daemon=True)
writer.start()


def finish() -> None:
    ending.set()
    writer.join(LAST_WRITE)


load("uwsgi").atexit = finish
