// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package urls

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// DefaultBrokerPort is the port that oslo.messaging uses if the URL has none. It is the same with
// TLS.
const DefaultBrokerPort int32 = 5672

// EndsWithLineBreak reports whether a text ends with a line feed or a carriage return.
func EndsWithLineBreak(text string) bool {
	return strings.HasSuffix(text, "\n") || strings.HasSuffix(text, "\r")
}

// ErrSlash means that a user name or password of the broker contains a `/`. oslo.messaging decodes
// `%2F` and puts the plain `/` into a second URL. The host part of that URL then ends at the `/`.
var ErrSlash = errors.New(`a "/" in a RabbitMQ user name or password cannot be used, not even as %2F: oslo.messaging takes it for the end of the host`)

// Broker contains the parts of a transport URL with one RabbitMQ host.
type Broker struct {
	Host string
	// Port defaults to 5672.
	Port               int32
	Username, Password string
	// VirtualHost defaults to `/`.
	VirtualHost string
}

// URL returns `rabbit://user:password@host:port/vhost`. For the virtual host `/`, the URL ends with
// the slash after the port. The error is ErrSlash, or it names the part that is missing or invalid.
func (b Broker) URL() (string, error) {
	switch {
	case b.Username == "":
		return "", fmt.Errorf("the broker's user name is empty")
	case b.Password == "":
		return "", fmt.Errorf("the broker's password is empty")
	case strings.Contains(b.Username, "/"), strings.Contains(b.Password, "/"):
		return "", ErrSlash
	}
	host, err := hostText(b.Host)
	if err != nil {
		return "", err
	}
	port := b.Port
	if port == 0 {
		port = DefaultBrokerPort
	}
	vhost := b.VirtualHost
	if vhost == "/" {
		vhost = ""
	}
	return "rabbit://" + Encode(b.Username) + ":" + Encode(b.Password) + "@" + host + ":" +
		strconv.Itoa(int(port)) + "/" + Encode(vhost), nil
}

// Transport contains the parts of a transport URL without the credentials.
type Transport struct {
	// Hosts are the hosts as `host:port`, in the order of the URL. Names are in lower case, and
	// IPv6 addresses are in brackets.
	Hosts []string
	// Port is the port of the first host. Ports are the ports of all hosts, sorted and without
	// duplicates.
	Port  int32
	Ports []int32
	// VirtualHost is the decoded virtual host, or `/` if the URL has none.
	VirtualHost string
}

// transportForm explains how to write a transport URL. Every error of ParseTransport ends with it.
// The text is constant, so it contains no part of the URL.
const transportForm = `write it as rabbit://USER:PASSWORD@HOST:PORT/VIRTUAL-HOST, and percent-encode everything in USER, PASSWORD and VIRTUAL-HOST ` +
	`but letters, digits and -._~ ("#" is %23); USER and PASSWORD must not contain "/", not even as %2F`

// Errors in a transport URL. They never quote the URL: one wrong character can move a part of the
// password to another place in the URL.
const (
	wrongScheme      = `it does not start with rabbit://`
	wrongBlank       = `it contains white space or a control character, such as a line break after the password`
	wrongCharacters  = `the user name, the password or the virtual host contains a character that is not allowed there`
	wrongFragment    = `a "#" follows the host`
	wrongMix         = `some hosts have a user name and a password, and others have none (or a password contains a ",")`
	wrongCredentials = `a host has a user name without a password, or a password without a user name`
	wrongHost        = `a host is missing, or is neither a host name nor an IP address (an IPv6 address stands in brackets)`
	wrongPort        = `a port is not a number from 1 to 65535`
)

// ParseTransport parses a transport URL by the rules of oslo.messaging. It refuses a URL that
// oslo.messaging would misread: a URL with an unescaped character that ends the host part early,
// with credentials for only some of the hosts, or with a `/` in the credentials. The error lists
// everything that is wrong and explains how to write the URL.
func ParseTransport(raw string) (Transport, error) {
	if raw == "" {
		return Transport{}, fmt.Errorf("the transport URL is empty; %s", transportForm)
	}
	t := Transport{}
	if wrong := t.read(raw); len(wrong) > 0 {
		return Transport{}, fmt.Errorf("the transport URL cannot be used: %s; %s", strings.Join(wrong, "; "), transportForm)
	}
	return t, nil
}

// read parses the URL and returns all errors in it. After an error it continues with the most
// likely meaning of the URL, so the user sees all errors at once.
func (t *Transport) read(raw string) (wrong []string) {
	if isBlank := func(r rune) bool { return r == ' ' || unicode.IsControl(r) }; strings.ContainsFunc(raw, isBlank) {
		wrong = append(wrong, wrongBlank)
		raw = strings.Join(strings.FieldsFunc(raw, isBlank), "")
	}
	scheme, rest, ok := strings.Cut(raw, "://")
	if !ok {
		rest = raw
	}
	if scheme != "rabbit" || !ok {
		wrong = append(wrong, wrongScheme)
	}
	netloc, tail := cutHosts(rest)
	if strings.Contains(tail, "@") {
		// An unescaped character in the credentials looked like the end of the host part.
		wrong = append(wrong, wrongCharacters)
		netloc, tail = cutHosts(rest[strings.LastIndex(rest, "@")+1:])
	}
	if strings.Contains(tail, "#") {
		wrong = append(wrong, wrongFragment)
	}
	path, _, _ := strings.Cut(tail, "?")
	t.VirtualHost = decode(strings.TrimPrefix(path, "/"))
	if t.VirtualHost == "" {
		t.VirtualHost = "/"
	}
	for _, fault := range t.readHosts(netloc) {
		if !slices.Contains(wrong, fault) {
			wrong = append(wrong, fault)
		}
	}
	return wrong
}

// TransportPasswords returns the decoded passwords of a URL that ParseTransport accepts.
func TransportPasswords(raw string) []string {
	_, rest, _ := strings.Cut(raw, "://")
	netloc, _ := cutHosts(rest)
	var passwords []string
	for part := range strings.SplitSeq(netloc, ",") {
		credentials, _, hasLogin := strings.CutLast(part, "@")
		if _, password, ok := strings.Cut(credentials, ":"); hasLogin && ok {
			passwords = append(passwords, decode(password))
		}
	}
	return passwords
}

// cutHosts splits a URL after its host part, at the same character as oslo.messaging.
func cutHosts(rest string) (netloc, tail string) {
	if i := strings.IndexAny(rest, "/?#"); i >= 0 {
		return rest[:i], rest[i:]
	}
	return rest, ""
}

func (t *Transport) readHosts(netloc string) (wrong []string) {
	parts := strings.Split(netloc, ",")
	with := 0
	for _, part := range parts {
		if strings.Contains(part, "@") {
			with++
		}
	}
	mixed := with != 0 && with != len(parts)
	if mixed {
		wrong = append(wrong, wrongMix)
	}
	for i, part := range parts {
		credentials, address, ok := strings.CutLast(part, "@")
		switch {
		case ok && !mixed:
			wrong = append(wrong, credentialFaults(credentials)...)
		case !ok && mixed:
			continue // this part may belong to a password that contains a comma
		case !ok:
			address = part
		}
		host, port, faults := readAddress(address)
		wrong = append(wrong, faults...)
		if i == 0 {
			t.Port = port
		}
		t.Hosts = append(t.Hosts, strings.ToLower(host)+":"+strconv.Itoa(int(port)))
		if !slices.Contains(t.Ports, port) {
			t.Ports = append(t.Ports, port)
		}
	}
	slices.Sort(t.Ports)
	return wrong
}

// credentialFaults returns the errors in `user:password`. The user name ends at the first `:`, as
// in oslo.messaging.
func credentialFaults(text string) (wrong []string) {
	user, password, _ := strings.Cut(text, ":")
	if user == "" || password == "" {
		wrong = append(wrong, wrongCredentials)
	}
	if strings.ContainsAny(text, "@[]") || strings.Contains(decode(user), "/") || strings.Contains(decode(password), "/") {
		wrong = append(wrong, wrongCharacters)
	}
	return wrong
}

// readAddress parses `host[:port]`.
func readAddress(text string) (host string, port int32, wrong []string) {
	name, portText := text, ""
	if end := strings.IndexByte(text, ']'); end >= 0 {
		name, portText = text[:end+1], text[end+1:]
		if portText != "" && !strings.HasPrefix(portText, ":") {
			wrong = append(wrong, wrongPort)
		}
		portText = strings.TrimPrefix(portText, ":")
	} else if before, after, ok := strings.Cut(text, ":"); ok && !strings.HasPrefix(text, "[") {
		name, portText = before, after
	}
	host, err := hostText(name)
	if err != nil {
		wrong = append(wrong, wrongHost)
	}
	port = DefaultBrokerPort
	if portText != "" {
		n, err := strconv.ParseUint(portText, 10, 16)
		if err != nil || n == 0 {
			wrong = append(wrong, wrongPort)
		}
		port = int32(n)
	}
	return host, port, wrong
}
