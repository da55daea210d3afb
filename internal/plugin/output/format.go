// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package output

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	"sigs.k8s.io/yaml"
)

// Format is the value of -o. An empty Format stands for text for people.
type Format string

// These formats are for programs.
const (
	JSON Format = "json"
	YAML Format = "yaml"
)

// AddFlag adds the flag -o. known are the formats that the command supports.
func (f *Format) AddFlag(flags *pflag.FlagSet, known ...Format) {
	names := make([]string, len(known))
	for i, name := range known {
		names[i] = string(name)
	}
	flags.VarP(&formatValue{f, names}, "output", "o", "Output format: "+strings.Join(names, ", ")+". Defaults to human-readable text")
}

type formatValue struct {
	format *Format
	known  []string
}

// String implements pflag.Value.
func (v *formatValue) String() string { return string(*v.format) }

// Type implements pflag.Value.
func (v *formatValue) Type() string { return "format" }

// Set implements pflag.Value.
func (v *formatValue) Set(s string) error {
	if !slices.Contains(v.known, s) {
		return fmt.Errorf("unknown format %q: use one of %s", s, strings.Join(v.known, ", "))
	}
	*v.format = Format(s)
	return nil
}

// Write writes value to w as JSON or YAML.
func (f Format) Write(w io.Writer, value any) error {
	if f == YAML {
		text, err := yaml.Marshal(value)
		if err == nil {
			_, err = w.Write(text)
		}
		return err
	}
	encoder := json.NewEncoder(w)
	encoder.SetIndent("", "  ")
	encoder.SetEscapeHTML(false)
	return encoder.Encode(value)
}

// Count returns a text such as "1 condition is" or "3 conditions are".
func Count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun + " is"
	}
	return fmt.Sprintf("%d %ss are", n, noun)
}
