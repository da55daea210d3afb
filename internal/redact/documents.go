// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package redact

import (
	"encoding/base64"
	"fmt"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/catalog"
)

// maxSecret is the maximum length of a value that the redaction searches for as a whole. A longer
// value is a document, and logs do not quote a complete document.
const maxSecret = 16 << 10

// number matches a port or a count.
var number = regexp.MustCompile(`^\d{1,5}$`)

// InAnySecret returns all values of Secrets with unknown content, and the credentials inside these
// values. It omits short values, numbers, and the common words in plain: hiding the user name
// "cinder" would hide half of a report.
func InAnySecret(list []corev1.Secret, plain []string) []string {
	var out []string
	for i := range list {
		for key, value := range list[i].Data {
			text := strings.TrimSpace(string(value))
			if len(text) <= maxSecret {
				out = append(out, text, strings.ReplaceAll(text, `\$`, "$"))
			}
			out = append(out, passwordsOf(text)...)
			out = append(out, fieldsOf(text)...)
			out = append(out, inFile(key, text)...)
			// Certificates are public, and the CA bundles of other components contain the same
			// lines.
			if strings.Contains(text, "PRIVATE KEY") || strings.HasSuffix(key, ".key") {
				out = append(out, longLines(text)...)
			}
		}
	}
	slices.Sort(out)
	return slices.DeleteFunc(slices.Compact(out), func(s string) bool {
		return len(s) < Shortest || number.MatchString(s) || slices.Contains(plain, s)
	})
}

// InObject returns the credentials in the options, environment variables and configuration files of
// an object that is not a Secret.
func InObject(object map[string]any) []string {
	// A manifest names these keys of Secrets in fields such as "key: password".
	keys := []string{"username", "password", "userkey", "token", "transport_url", "kubeconfig"}
	ignored := slices.Concat(keys, literals)
	return slices.DeleteFunc(inField("", object), func(s string) bool { return slices.Contains(ignored, strings.ToLower(s)) })
}

func inField(field string, in any) []string {
	var out []string
	switch v := in.(type) {
	case string:
		out = append(passwordsOf(v), fieldsOf(v)...)
	case []any:
		for _, item := range v {
			if env, ok := item.(map[string]any); ok && field == "env" {
				out = append(out, leaves(fmt.Sprint(env["name"]), env["value"])...)
			}
			out = append(out, inField("", item)...)
		}
	case map[string]any:
		if slices.Contains(optionMaps, field) {
			for _, o := range secretOptions("", v) {
				out = append(out, o.texts()...)
			}
		}
		for key, item := range v {
			out = append(out, inField(key, item)...)
			if field == "extraSpecs" {
				out = append(out, leaves(key, item)...)
			}
			// A name such as "serving-cert-secret-name" is only sensitive. Its value must stay readable in other places.
			if isSensitiveEntry(field, key, item) && catalog.IsCredentialName(path.Base(key)) {
				out = append(out, leaves(path.Base(key), item)...)
			}
			// People paste user:password@host into the address of a server.
			if address := field + "." + key; address == "database.host" || address == "cache.servers" {
				for server := range strings.FieldsSeq(strings.Trim(fmt.Sprint(item), "[]")) {
					out = append(out, passwordsOf("tcp://"+server)...)
				}
			}
		}
	}
	return slices.DeleteFunc(out, func(s string) bool { return len(s) < Shortest })
}

// minUnknown is the length from which the value of an unknown option is hidden also without its name. Most shorter
// values are switches and numbers.
const minUnknown = 8

// texts returns the texts that reveal the value in other files.
func (o option) texts() []string {
	switch {
	case Sensitive(o.name, o.value):
		return leaves(o.name, o.value)
	case len(o.value) >= minUnknown && !ordinary.MatchString(o.value):
		return inOption(o.name, o.value)
	}
	return []string{o.name + " = " + o.value}
}

// passwordsOf returns the passwords of all URLs in the text, both as written and decoded.
func passwordsOf(text string) []string {
	var written, out []string
	for _, part := range strings.Split(text, "://")[1:] {
		authority, _, _ := strings.Cut(part, "/")
		for host := range strings.SplitSeq(authority, ",") {
			end := strings.LastIndex(host, "@")
			if end < 0 {
				continue
			}
			if _, password, ok := strings.Cut(host[:end], ":"); ok {
				written = append(written, password)
			}
		}
	}
	// People leave a slash or a comma in a password unescaped. Such a password ends only at an "@", so the search must stay within one URL.
	for _, found := range urls.FindAllString(text, -1) {
		if isImage := strings.Contains(found, "@sha256:"); !isImage {
			written = append(written, catalog.Passwords("", found)...)
		}
	}
	for _, password := range written {
		password = strings.ReplaceAll(password, `\$`, "$")
		out = append(out, password)
		if decoded, err := url.PathUnescape(password); err == nil {
			out = append(out, decoded)
		}
	}
	return out
}

// urls matches a text that is one URL as a whole, or else each URL in the text without its scheme.
var urls = regexp.MustCompile(`^[\w+.-]+://.*$|://[^\s"]*`)

// fieldsOf returns the credentials in a document, such as a kubeconfig, another YAML or JSON file,
// or an INI file.
func fieldsOf(text string) []string {
	if !strings.Contains(text, "\n") && !strings.HasPrefix(text, "{") {
		return nil
	}
	var document any
	var out []string
	if err := yaml.Unmarshal([]byte(text), &document); err == nil {
		out = leaves("", document)
	}
	for line := range strings.SplitSeq(text, "\n") {
		if option := assignment.FindStringSubmatch(line); len(option) > 2 && Sensitive(option[1], option[2]) {
			out = append(out, strings.Trim(option[2], `"' `))
		}
	}
	return out
}

func leaves(name string, value any) []string {
	var out []string
	switch v := value.(type) {
	case string:
		if !Sensitive(name, v) {
			return nil
		}
		out = append(append(out, v), inOption(name, v)...)
		if decoded, err := base64.StdEncoding.DecodeString(v); err == nil && strings.Contains(string(decoded), "PRIVATE KEY") {
			out = append(out, longLines(string(decoded))...)
		}
	case []any:
		for _, item := range v {
			out = append(out, leaves(name, item)...)
		}
	case map[string]any:
		for key, item := range v {
			out = append(out, leaves(key, item)...)
		}
	}
	return out
}

// longLines returns the content lines of a PEM block, because a log may quote a single line.
func longLines(text string) []string {
	return slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool {
		return len(line) < 16 || strings.HasPrefix(line, "-----")
	})
}
