# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""As much of oslo.messaging as the health script uses: the messages go to a file."""

import os
import types

import amqp


class MessagingException(Exception):
    pass


def declare_topic_consumer(exchange_name, topic):
    """Refuse a queue for which a test has created a path. The text is that of RabbitMQ 4.3."""
    del exchange_name
    try:
        if os.path.exists(os.path.join(os.environ["TMPDIR"], "classic-" + topic)):
            raise amqp.PreconditionFailed(
                f"PRECONDITION_FAILED - inequivalent arg 'durable' for queue '{topic}' in vhost '/': "
                "received 'true' but current is 'false'"
            )
    except amqp.PreconditionFailed as error:
        raise MessagingException from error


def Target(topic, version=None, server=None):
    """Return the name of the queue."""
    del version
    return topic + "." + server if server else topic


def get_rpc_transport(options):
    connection = types.SimpleNamespace(declare_topic_consumer=declare_topic_consumer)
    driver = types.SimpleNamespace(_get_connection=lambda _: connection)
    return types.SimpleNamespace(arguments=options.arguments, _driver=driver)


def get_rpc_client(transport, target):
    def cast(context, method):
        if os.environ.get("BROKEN_MESSAGING") or os.path.exists(os.environ["TMPDIR"] + "/broker-alarm"):
            raise OSError
        with open(os.path.join(os.environ["TMPDIR"], "messages"), "a", encoding="utf-8") as file:
            print(target, method, context, *transport.arguments, file=file)

    return types.SimpleNamespace(cast=cast)
