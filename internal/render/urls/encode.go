// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package urls

import (
	"fmt"
	"net/netip"
	"net/url"
	"strconv"
	"strings"
)

// Encode percent-encodes every byte except `A-Z a-z 0-9 - _ . ~`. Alone, no function of net/url is
// safe for these URLs: url.UserPassword does not escape `$ & + , ; =`, url.PathEscape does not
// escape `@ : $ & + =`, and url.QueryEscape writes a space as `+`.
func Encode(s string) string {
	return strings.ReplaceAll(url.QueryEscape(s), "+", "%20")
}

// decode decodes percent-encoding in the same way as unquote of Python. It keeps a `%` that starts
// no valid escape, because Cinder accepts such a URL too.
func decode(s string) string {
	var b strings.Builder
	for i := 0; i < len(s); i++ {
		if s[i] == '%' && i+2 < len(s) {
			if n, err := strconv.ParseUint(s[i+1:i+3], 16, 8); err == nil {
				b.WriteByte(byte(n))
				i += 2
				continue
			}
		}
		b.WriteByte(s[i])
	}
	return b.String()
}

// EscapeEnv escapes a value for an environment variable `OS_<GROUP>__<OPTION>`. oslo.config
// replaces `$name` in such a variable, so EscapeEnv writes `\$` for every `$`.
func EscapeEnv(value string) string {
	return strings.ReplaceAll(value, "$", `\$`)
}

// UnescapeEnv is the inverse of EscapeEnv.
func UnescapeEnv(value string) string {
	return strings.ReplaceAll(value, `\$`, "$")
}

// hostText returns a host in the form that a URL needs, with an IPv6 address in brackets.
func hostText(host string) (string, error) {
	if host == "" {
		return "", fmt.Errorf("the host is empty")
	}
	bare := strings.TrimSuffix(strings.TrimPrefix(host, "["), "]")
	if bare == "" || strings.HasPrefix(host, "[") != strings.HasSuffix(host, "]") {
		return "", fmt.Errorf("the host %q carries a bracket that encloses nothing", host)
	}
	if strings.Contains(bare, ":") {
		addr, err := netip.ParseAddr(bare)
		if err != nil || addr.Zone() != "" {
			return "", fmt.Errorf("the host %q carries a colon but is no IPv6 address", host)
		}
		return "[" + addr.String() + "]", nil
	}
	for _, c := range bare {
		if !strings.ContainsRune("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.", c) {
			return "", fmt.Errorf("the host %q carries a character that no host name has", host)
		}
	}
	return bare, nil
}
