// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package podstatus says why a pod does not run, as a typed Cause. It only reads the objects that it is
// given. Its entry point is Explain, which takes the first cause that it finds:
//
//  1. an old pod that must end first;
//  2. the status of the newest unready pod: no node, no image, a crash;
//  3. the events of that pod: a failed probe or mount, a node that is not ready.
//
// The scheduler, the kubelet and Python report some causes only as text. This package parses such texts,
// so that its callers decide on the Kind.
package podstatus
