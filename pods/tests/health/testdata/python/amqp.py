# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""As much of py-amqp as the health script uses."""


class PreconditionFailed(Exception):
    def __init__(self, reply_text):
        super().__init__(reply_text)
        self.reply_text = reply_text
