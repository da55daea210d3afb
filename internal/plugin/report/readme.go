// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"fmt"
	"strings"

	"c5c3.io/cinder-operator/internal/redact"
)

const readmeText = `This archive describes the Cinder %s/%s. "kubectl cinder report" wrote it.

  status.txt    what "kubectl cinder status" shows; begin here
  versions.txt  the plugin, the clusters, the operator and Cinder
  hub/          custom resources, their events, the operator's pods and logs
  target/       what runs for the Cinder on its cluster (%s), with events and logs

What was removed, and shows as ***:
  - every value of a Secret; Secrets are listed by their keys
  - these values wherever else they stand, also in base64 and URL encoding
  - the values of environment variables
  - the values of options that hold a password, a token or a key
  - user names and passwords in URLs, private keys, tokens

What may still be there: a value of a Secret that has fewer than %d characters, is a number
of up to 5 digits, or is a common word such as "cinder", "admin" or the name of the
Cinder. If such a password is in use, change it before you send this archive to anybody.
Names of hosts, networks and people are still there, too. The end of each log is taken:
%d lines, and no more than %d KiB.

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
		text += "What could not be read:\n  - " + strings.Join(c.unread, "\n  - ") + "\n"
	}
	c.addText("README.txt", text)
}
