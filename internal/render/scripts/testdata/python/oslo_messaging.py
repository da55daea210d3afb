# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""As much of oslo.messaging as the health script uses: the messages go to a file."""

import os
import types


def Target(topic, version, server=None):
    """Return the name of the queue."""
    del version
    return topic + "." + server if server else topic


def get_rpc_transport(options):
    return options


def get_rpc_client(transport, target):
    def cast(context, method):
        if os.environ.get("BROKEN_MESSAGING"):
            raise OSError
        with open(os.path.join(os.environ["TMPDIR"], "messages"), "a", encoding="utf-8") as file:
            print(target, method, context, *transport.arguments, file=file)

    return types.SimpleNamespace(cast=cast)
