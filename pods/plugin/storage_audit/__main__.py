# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""python3 -m storage_audit --config-file FILE --config-dir DIR: the arguments of a Cinder service.

AUDIT_REQUEST has the task, in JSON. See main.Request.
"""

import importlib
import os
import signal
import sys
import warnings

# The kernel drops a signal that the first process of a container does not handle.
signal.signal(signal.SIGTERM, lambda *_: os._exit(1))
warnings.simplefilter("ignore")

code = importlib.import_module("storage_audit.main").main(sys.argv[1:])
# An orderly exit would wait for a call to the storage that hangs.
os._exit(code)
