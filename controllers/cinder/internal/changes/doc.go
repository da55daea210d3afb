// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package changes lets a change wait that restarts pods or migrates the schema. Reconciler.Run surrounds the steps
// of a pass:
//
//  1. It loads the record of what was applied last (record.go), which lies beside the children and so survives the hub.
//  2. If the specs on the hub would restart a service, decide in wait.go says whether they may. Otherwise the
//     steps get the stored specs (specs.go), so they still repair drift and apply rotated credentials.
//  3. Stored specs do not help against a new operator, which renders them in another way. So each Deployment keeps
//     its pod template until the update is released, or until its pods must restart anyway (templates.go).
//  4. It stores the record, and writes the status (status.go).
package changes
