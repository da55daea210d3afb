# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"volume:extend": "role:admin"
"volume:get": ""
