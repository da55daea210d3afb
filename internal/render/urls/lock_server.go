// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package urls

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

// The schemes of the drivers of tooz whose locks hold across nodes, and expire when their holder dies.
const (
	SchemeEtcd    = "etcd3+http"
	SchemeEtcdTLS = "etcd3+https"
	SchemeValkey  = "redis"
)

var lockServerPorts = map[string]string{SchemeEtcd: "2379", SchemeEtcdTLS: "2379", SchemeValkey: "6379"}

// LockServer is the URL of a lock server.
type LockServer struct {
	Scheme string
	// Base is the URL without its parameters, and may have a password.
	Base       string
	Parameters url.Values
	// Address is equal for two URLs that are known to lead to the same locks. It has no credential.
	Address string
	Ports   []int32
}

// ParseLockServer reads a URL as tooz does. The error quotes no part of it.
func ParseLockServer(text string) (LockServer, error) {
	base, query, _ := strings.Cut(text, "?")
	scheme, rest, _ := strings.Cut(base, "://")
	defaultPort, known := lockServerPorts[scheme]
	if !known {
		return LockServer{}, errors.New("the URL must start with etcd3+https:// or etcd3+http:// for etcd, or with redis:// for Valkey, which gets TLS from spec.coordination.tls")
	}
	// tooz does not decode the password, so it need not be valid in a URL.
	login := rest[:strings.LastIndex(rest, "@")+1]
	server, err := url.Parse("//" + rest[len(login):])
	parameters, queryErr := url.ParseQuery(query)
	switch {
	case strings.ContainsAny(login, "/[]"), strings.ContainsAny(text, "# \t\r\n"), err != nil, queryErr != nil, server.Hostname() == "", strings.Contains(server.Host, ","):
		return LockServer{}, errors.New("the URL must have the form SCHEME://[:PASSWORD@]HOST[:PORT][?PARAMETERS] with one host, and a password without spaces and without / ? # [ ]")
	case login != "" && scheme != SchemeValkey:
		return LockServer{}, errors.New("the driver for etcd sends no password; use tls.clientCertSecretRef")
	case !slices.Contains([]string{"", "/", "/0"}, server.Path):
		return LockServer{}, errors.New("the driver ignores the path of the URL; remove it, and write ?db=NUMBER for a database of Valkey")
	}
	port := cmp.Or(server.Port(), defaultPort)
	ports := []string{port}
	if parameters.Has("sentinel") {
		ports = append(ports, defaultPort)
	}
	for _, fallback := range parameters["sentinel_fallback"] {
		ports = append(ports, fallback[strings.LastIndex(fallback, ":")+1:])
	}
	s := LockServer{Scheme: scheme, Base: base, Parameters: parameters}
	s.Address = fmt.Sprintln(server.Hostname(), port, parameters["db"], parameters["namespace"], parameters["sentinel"])
	for _, port := range ports {
		number, err := strconv.ParseUint(port, 10, 16)
		if err != nil || number == 0 {
			return LockServer{}, errors.New("each port in the URL must be between 1 and 65535, and each sentinel_fallback needs one")
		}
		s.Ports = append(s.Ports, int32(number))
	}
	return s, nil
}
