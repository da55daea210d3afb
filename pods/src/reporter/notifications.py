# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Checks the bus for notifications in the way in which the services use it."""

from __future__ import annotations

from typing import Any

import amqp.exceptions
import oslo_messaging

from .report import Data, ReadError, Source, describe

# A broker with a full disk never confirms a message.
DEADLINE = 30
# No queue has this routing key, so the broker drops the message.
NOWHERE = "cinder-operator.check"

SOURCES: dict[type, Source] = {
    amqp.exceptions.AccessRefused: "login",
    amqp.exceptions.NotAllowed: "login",
    amqp.exceptions.PreconditionFailed: "queue",
}


def check(conf: Any) -> Data:
    """Return the part notifications. Each check has a new connection, so it also tries the login."""
    transport = oslo_messaging.get_notification_transport(conf)
    options = conf.oslo_messaging_notifications
    try:
        with transport._driver._get_connection("send", 2) as context:
            counts = [
                consumers(context.connection, conf.control_exchange, topic + ".info")
                for topic in options.topics
            ]
    except Exception as error:
        raise ReadError(source_of(error), describe(error)) from error
    finally:
        transport.cleanup()
    return {"consumed": all(counts)}


def consumers(connection: Any, exchange: str, queue: str) -> int:
    """Declare the exchange and the queue as a notification does, and count the consumers."""

    def publish(to: Any, message: Any, **_: Any) -> None:
        type(connection)._publish(connection, to, message, NOWHERE, DEADLINE)

    connection._publish = publish
    connection.notify_send(exchange, queue, {}, retry=0)
    return int(connection.channel.queue_declare(queue, passive=True).consumer_count)


def source_of(error: BaseException | None) -> Source:
    while error:
        if type(error) in SOURCES:
            return SOURCES[type(error)]
        error = error.__cause__ or error.__context__
    return "broker"
