// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package redact

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/internal/render"
)

// sensitiveName matches the names of options whose value is a credential or may contain one.
var sensitiveName = regexp.MustCompile(`(?i)pass|secret|token|jwt|credential|private|(^|[_-])key(-data)?$|connection$|transport_url|chap`)

// Sensitive reports whether an option may have a credential, in any section. A report leaves the site,
// so it hides more than the credentials that the catalog knows.
func Sensitive(name, value string) bool {
	return sensitiveName.MatchString(name) || catalog.IsCredential("", name, value)
}

// UnknownOption reports whether no release has an option. It may be a misspelled password. section is empty
// for the options of a backend or a backup backend.
func UnknownOption(section, name string) bool {
	return !slices.ContainsFunc(catalog.Releases(), func(release string) bool {
		options, _ := catalog.For(release)
		_, known := options.Option(cmp.Or(section, catalog.DefaultSection), name)
		ofBackends := section == "" || section == "backend_defaults"
		ofDriver := ofBackends && options.BackendOption(name)
		return known || ofDriver
	})
}

// assignment matches a line "name = value" of an INI file.
var assignment = regexp.MustCompile(`^\s*([\w.-]+)\s*[=:]\s*(\S.*)?$`)

// file removes credentials from a configuration file. It hides the values of sensitive options,
// including indented continuation lines.
func (r *Redactor) file(content string) string {
	lines := strings.Split(content, "\n")
	inside := false
	for i, line := range lines {
		option := assignment.FindStringSubmatchIndex(line)
		switch {
		case inside && line != "" && strings.TrimLeft(line, " \t") != line:
			lines[i] = "  " + Hidden
		case len(option) > 4 && option[4] >= 0 && Sensitive(line[option[2]:option[3]], line[option[4]:]):
			lines[i], inside = line[:option[4]]+Hidden, true
		default:
			inside = false
		}
	}
	return r.Text(strings.Join(lines, "\n"))
}

// Object removes credentials from u and returns u. It deletes managedFields and the annotation
// last-applied-configuration completely, because the annotation contains a copy of the object with
// all values.
func (r *Redactor) Object(u map[string]any) map[string]any {
	if meta, ok := u["metadata"].(map[string]any); ok {
		delete(meta, "managedFields")
		if annotations, ok := meta["annotations"].(map[string]any); ok {
			delete(annotations, "kubectl.kubernetes.io/last-applied-configuration")
		}
	}
	switch u["kind"] {
	case "Secret":
		for _, field := range []string{"data", "stringData"} {
			if values, ok := u[field].(map[string]any); ok {
				for key := range values {
					values[key] = Hidden
				}
			}
		}
	case "ConfigMap":
		if values, ok := u["data"].(map[string]any); ok {
			for key, value := range values {
				if content, ok := value.(string); ok {
					values[key] = r.file(content)
				}
			}
		}
		delete(u, "binaryData")
	}
	out, _ := r.value("", u).(map[string]any)
	return out
}

// optionMaps are the fields that map option names to values.
var optionMaps = []string{"extraConfig", "extraOptions", "options"}

// namedValues are the other fields that map names of the user's choice to values.
var namedValues = []string{"annotations", "podAnnotations", "labels", "podLabels", "extraSpecs", "limits"}

// digests are annotations with the digest of a credential. Early versions of the operator wrote
// digests from which a short password can be guessed.
var digests = []string{render.AnnotationDBConnectionHash, render.AnnotationAuthtokenHash, render.AnnotationTransportURLHash}

func (r *Redactor) value(field string, in any) any {
	switch v := in.(type) {
	case string:
		if slices.Contains(digests, field) {
			return Hidden
		}
		return r.Text(v)
	case []any:
		for i := range v {
			if env, ok := v[i].(map[string]any); ok && field == "env" {
				if _, literal := env["value"]; literal {
					env["value"] = Hidden
				}
			}
			v[i] = r.value("", v[i])
		}
	case map[string]any:
		if slices.Contains(optionMaps, field) {
			for _, o := range secretOptions("", v) {
				o.in[o.name] = Hidden
			}
		}
		for key := range v {
			if isSensitiveEntry(field, key, v[key]) {
				v[key] = Hidden
			}
			v[key] = r.value(key, v[key])
		}
	}
	return in
}

// isSensitiveEntry reports whether an entry of namedValues may have a credential. It ignores the prefix of a key, which is
// a domain such as external-secrets.io.
func isSensitiveEntry(field, key string, value any) bool {
	if !slices.Contains(namedValues, field) || key == render.AnnotationRerunKey {
		return false
	}
	text, _ := value.(string)
	return lengthUnlessLiteral(text) > 0 && Sensitive(path.Base(key), text)
}

// option is an entry of a map of options.
type option struct {
	in          map[string]any
	name, value string
}

// secretOptions returns the options that are sensitive or unknown, also those in nested sections.
func secretOptions(section string, options map[string]any) (found []option) {
	for name, value := range options {
		text, _ := value.(string)
		if nested, ok := value.(map[string]any); ok {
			found = append(found, secretOptions(name, nested)...)
		} else if Sensitive(name, text) || UnknownOption(section, name) {
			found = append(found, option{options, name, text})
		}
	}
	return found
}
