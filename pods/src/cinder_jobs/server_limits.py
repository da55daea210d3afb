#!/usr/bin/env python3
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Prints how many connections the database allows. ServerLimitsFormat in Go reads the line."""

import os
import signal

import sqlalchemy

QUERY = "SELECT @@max_connections, @@max_user_connections"

if __name__ == "__main__":
    signal.alarm(20)
    engine = sqlalchemy.create_engine(os.environ["OS_DATABASE__CONNECTION"])
    with engine.connect() as connection:
        server, account = connection.execute(sqlalchemy.text(QUERY)).one()
    print(f"max_connections={server} max_user_connections={account}")
