// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"fmt"
	"strings"

	"c5c3.io/cinder-operator/internal/redact"
)

const readmeText = `This archive describes the Cinder %s/%s. "kubectl cinder report" wrote it.

  status.txt    the output of "kubectl cinder status"; begin here
  versions.txt  the plugin, the clusters, the operator and Cinder
  hub/          custom resources, their events, the operator's pods and logs
  target/       the objects of the Cinder on its cluster (%s), with events and logs

This data is replaced with ***:
  - every value of a Secret; Secrets are listed by their keys
  - these values in all other files, also in base64 and URL encoding
  - the values of environment variables
  - the values of options that hold a password, a token or a key, and of unknown options
  - user names and passwords in URLs, private keys, tokens

The archive may still contain a value of a Secret that has fewer than %d characters, is a
number of up to 5 digits, or is a common word such as "cinder", "admin" or the name of the
Cinder. If you use such a password, change it before you share this archive.
Names of hosts, networks and people are not removed. Each log is limited to its last
%d lines and %d KiB. Of the operator's log, the archive has only those of these lines
that are about this Cinder, its backends or its cluster.

`

func (c *collector) readme() {
	where := "the hub"
	if name := c.s.ClusterName(); name != "" {
		where = name
	}
	text := fmt.Sprintf(readmeText, c.s.Cinder.Namespace, c.s.Cinder.Name, where, redact.Shortest, maxLogLines, maxLogBytes>>10)
	if len(c.unread) == 0 {
		text += "Everything could be read.\n"
	} else {
		text += "These could not be read:\n  - " + strings.Join(c.unread, "\n  - ") + "\n"
	}
	c.addText("README.txt", text)
}
