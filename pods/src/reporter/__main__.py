# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""python3 -m reporter --config-file FILE --config-dir DIR: the arguments of a Cinder service.

REPORT_PORT is the port. REPORT_TOKEN_SHA256 is the digest of the hub's token; without it, nobody
gets the report.
"""

import importlib
import os
import signal
import sys
import warnings

# The kernel drops a signal that the first process of a container does not handle, so this comes
# before the slow imports. There is nothing to save, and an orderly exit would wait for a call that
# hangs.
signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
# oslo.messaging imports eventlet, which warns that it is deprecated.
warnings.simplefilter("ignore")

sys.exit(importlib.import_module("reporter.main").main())
