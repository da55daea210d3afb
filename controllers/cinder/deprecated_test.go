// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"

var _ func(mcmanager.Manager, Deps) error = SetupWithManager
