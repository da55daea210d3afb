// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package catalog

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// valueRule describes the values that oslo.config accepts for an option.
type valueRule struct {
	Type    string   `json:"type"`
	Min     *float64 `json:"min"`
	Max     *float64 `json:"max"`
	Choices []string `json:"choices"`
}

var (
	booleans = []string{"true", "false", "yes", "no", "on", "off", "1", "0"}
	// integer is the syntax of Python's int.
	integer = regexp.MustCompile(`^[+-]?\d+(_\d+)*$`)
)

// Default returns the default of an option in the syntax of a file. The catalog knows only the fixed defaults of
// Cinder's own options, and not those of its libraries and of vendors' drivers.
func (c *Catalog) Default(section, name string) (value string, known bool) {
	value, known = c.defaults[[2]string{SectionName(section), name}]
	return value, known
}

// Repeats reports whether Cinder reads all values of a repeated option. Otherwise the last one wins.
func (c *Catalog) Repeats(section, name string) bool {
	return c.repeats[[2]string{SectionName(section), name}]
}

// CheckValue returns an error if Cinder cannot read the value of a switch, a number or a choice. It accepts all
// values of other options. The value must have no quotes and no references. The error does not contain it.
func (c *Catalog) CheckValue(section, name, value string) error {
	rule := c.values[[2]string{SectionName(section), name}]
	if rule == nil {
		return nil
	}
	inAnyCase := func(choice string) bool { return strings.EqualFold(choice, value) }
	var valid bool
	switch rule.Type {
	case "integer", "number":
		return rule.checkNumber(strings.TrimSpace(value))
	case "boolean":
		if !slices.ContainsFunc(booleans, inAnyCase) {
			return errors.New("the value must be true or false")
		}
		return nil
	case "choice-any-case":
		valid = slices.ContainsFunc(rule.Choices, inAnyCase)
	default:
		valid = slices.Contains(rule.Choices, value)
	}
	if !valid {
		return fmt.Errorf("the value must be one of %q", rule.Choices)
	}
	return nil
}

func (r *valueRule) checkNumber(value string) error {
	if value == "" {
		return nil // oslo.config reads it as None
	}
	number, err := strconv.ParseFloat(value, 64)
	switch {
	case r.Type == "integer" && !integer.MatchString(value):
		return errors.New("the value must be an integer without a unit")
	case err != nil:
		return errors.New("the value must be a number without a unit")
	case r.Min != nil && number < *r.Min:
		return fmt.Errorf("the value must be at least %.16g", *r.Min)
	case r.Max != nil && number > *r.Max:
		return fmt.Errorf("the value must be at most %.16g", *r.Max)
	}
	return nil
}
