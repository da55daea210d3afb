// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"os"
	"slices"
	"strings"
)

// labNetwork contains the addresses of real nodes, their API servers, pods and Services.
const labNetwork = "198.18.0.0/15"

// withoutProxy returns the environment without the proxy variables. The processes of a lab connect
// only to each other, and a proxy cannot reach them.
func withoutProxy() []string {
	return slices.DeleteFunc(os.Environ(), func(variable string) bool {
		name, _, _ := strings.Cut(variable, "=")
		return slices.Contains([]string{"HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY", "NO_PROXY"}, strings.ToUpper(name))
	})
}

// noProxyForLab returns the variable that exempts the lab from the proxy. kubectl keeps the proxy
// for other addresses, because it may download manifests.
func noProxyForLab() string {
	return "NO_PROXY=" + labNetwork + "," + cmp.Or(os.Getenv("NO_PROXY"), os.Getenv("no_proxy"))
}
