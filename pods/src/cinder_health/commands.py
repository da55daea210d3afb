# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The command line. A pod has only the modules that it runs, so each is imported when it is called."""

from __future__ import annotations

import importlib
import importlib.util

# The module and the function of each command. The function returns an exit code, or why it fails.
COMMANDS = {
    "run": ("supervisor", "run"),
    "ready": ("readiness", "problem"),
    "api": ("api", "serve"),
    # The helper processes.
    "test-storage": ("storage", "serve"),
    "test-queues": ("servers", "test_queues"),
    "test-servers": ("servers", "test_writes"),
    "first-report": ("servers", "first_report"),
    "request-capabilities": ("servers", "request_capabilities"),
    "log-in": ("keystone", "main"),
}


def main(command: str = "", *arguments: str) -> object:
    wrong_arguments = {"run": not arguments, "ready": arguments, "api": arguments}
    if command not in COMMANDS or wrong_arguments.get(command):
        return "usage: health run COMMAND... | api | ready"
    module, function = COMMANDS[command]
    module = "cinder_health." + module
    if not importlib.util.find_spec(module):
        return f"this pod does not run `health {command}`; `kubectl describe pod` shows its failed probes"
    return getattr(importlib.import_module(module), function)(*arguments)
