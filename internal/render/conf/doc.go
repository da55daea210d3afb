// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package conf renders the files that Cinder, oslo.log and oslo.policy read: the shared
// configuration, and the configuration of each backend and of the backup target.
//
// cinder.conf has no options of a backup target. Backup renders them into backup.conf, which only
// cinder-backup reads.
//
// The package escapes the values of typed fields. It writes the values of extraConfig and
// extraOptions unchanged, because they are in the syntax of oslo.config. It refuses control
// characters. Its errors name the section and the key, and never contain a value.
package conf
