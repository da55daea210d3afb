// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package config embeds the manifests of this folder for programs that apply
// them. The files stay the only source.
package config

import "embed"

// TargetAccess holds the folder target-access: the account that a target cluster
// gives to the operator, its roles, and the policy for inline NFS volumes.
//
//go:embed target-access/*.yaml
var TargetAccess embed.FS

// InlineNFS holds the policy for inline NFS volumes that needs no list of namespaces.
//
//go:embed inline-nfs/policy.yaml
var InlineNFS embed.FS

// CRDs holds the CustomResourceDefinitions in the folder crd.
//
//go:embed crd/*.yaml
var CRDs embed.FS
