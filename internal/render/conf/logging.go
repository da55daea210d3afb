// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/ini"
)

// libraryLevels are the default levels of oslo.log. A custom default_log_levels replaces these
// defaults, and logging.ini has no defaults. So both must repeat them: otherwise sqlalchemy logs
// every statement with its parameters.
var libraryLevels = map[string]v1alpha1.LogLevel{
	"amqp":                   v1alpha1.LogLevelWarning,
	"amqplib":                v1alpha1.LogLevelWarning,
	"boto":                   v1alpha1.LogLevelWarning,
	"dogpile.core.dogpile":   v1alpha1.LogLevelInfo,
	"iso8601":                v1alpha1.LogLevelWarning,
	"keystoneauth":           v1alpha1.LogLevelWarning,
	"keystonemiddleware":     v1alpha1.LogLevelWarning,
	"oslo.cache":             v1alpha1.LogLevelInfo,
	"oslo.messaging":         v1alpha1.LogLevelInfo,
	"oslo_messaging":         v1alpha1.LogLevelInfo,
	"oslo_policy":            v1alpha1.LogLevelInfo,
	"qpid":                   v1alpha1.LogLevelWarning,
	"routes.middleware":      v1alpha1.LogLevelWarning,
	"sqlalchemy":             v1alpha1.LogLevelWarning,
	"stevedore":              v1alpha1.LogLevelWarning,
	"suds":                   v1alpha1.LogLevelInfo,
	"taskflow":               v1alpha1.LogLevelWarning,
	"urllib3.connectionpool": v1alpha1.LogLevelWarning,
	"urllib3.util.retry":     v1alpha1.LogLevelWarning,
	"websocket":              v1alpha1.LogLevelWarning,
	"requests.packages.urllib3.connectionpool": v1alpha1.LogLevelWarning,
	"requests.packages.urllib3.util.retry":     v1alpha1.LogLevelWarning,
}

// bySeverity has the levels in ascending order.
var bySeverity = []v1alpha1.LogLevel{v1alpha1.LogLevelDebug, v1alpha1.LogLevelInfo, v1alpha1.LogLevelWarning, v1alpha1.LogLevelError, v1alpha1.LogLevelCritical}

// levels returns the level of the root logger and the levels of all other loggers. The others are
// the loggers from the spec, and the libraries that log less than the root logger.
func levels(logging v1alpha1.LoggingSettings) (root v1alpha1.LogLevel, others map[string]v1alpha1.LogLevel) {
	root = logging.Level
	if logging.Debug {
		root = v1alpha1.LogLevelDebug
	}
	if level, set := logging.PerLoggerLevels["root"]; set {
		root = level
	}
	others = map[string]v1alpha1.LogLevel{}
	for name, level := range libraryLevels {
		if slices.Index(bySeverity, level) > slices.Index(bySeverity, root) {
			others[name] = level
		}
	}
	maps.Copy(others, logging.PerLoggerLevels)
	delete(others, "root")
	return root, others
}

// textLevels returns the value of default_log_levels, or an empty string if the defaults of
// oslo.log are correct. oslo.log sets the root logger to INFO, or to DEBUG if the option debug is
// set. For any other level, the value contains an entry for root.
func textLevels(logging v1alpha1.LoggingSettings) string {
	byOption := v1alpha1.LogLevelInfo
	if logging.Debug {
		byOption = v1alpha1.LogLevelDebug
	}
	root, others := levels(logging)
	if root == byOption && len(logging.PerLoggerLevels) == 0 {
		return ""
	}
	var pairs []string
	if root != byOption {
		pairs = append(pairs, "root="+string(root))
	}
	for _, name := range slices.Sorted(maps.Keys(others)) {
		pairs = append(pairs, name+"="+string(others[name]))
	}
	return strings.Join(pairs, ",")
}

// checkLoggers refuses a logger name that would break the comma-separated list of levels, or that
// the configparser of Python would interpolate.
func checkLoggers(logging v1alpha1.LoggingSettings) error {
	for _, name := range slices.Sorted(maps.Keys(logging.PerLoggerLevels)) {
		if name == "" || strings.ContainsAny(name, ",=%\"' ") || ini.HasControl(name) {
			return &ini.Error{
				Section: ini.DefaultSection, Key: "default_log_levels",
				Reason: "logger name " + strconv.Quote(name) + ` is empty or carries white space, a quote, a control character or one of ",=%"`,
			}
		}
	}
	return nil
}

// Logging renders logging.ini for JSON logging, and returns an empty string for other formats. With
// this file every process writes one JSON object per line to stderr. The configparser of Python
// reads the file, not oslo.config.
func Logging(c *v1alpha1.Cinder) (string, error) {
	logging := c.Spec.EffectiveLogging()
	if err := checkLoggers(logging); err != nil || logging.Format != v1alpha1.LogFormatJSON {
		return "", err
	}
	root, others := levels(logging)
	doc := ini.New()
	set := doc.SetVerbatim
	set("formatters", "keys", "json")
	set("formatter_json", "class", "oslo_log.formatters.JSONFormatter")
	set("handlers", "keys", "stderr")
	set("handler_stderr", "class", "StreamHandler")
	set("handler_stderr", "args", "(sys.stderr,)")
	set("handler_stderr", "formatter", "json")
	set("logger_root", "handlers", "stderr")
	set("logger_root", "level", string(root))
	keys := []string{"root"}
	for _, name := range slices.Sorted(maps.Keys(others)) {
		section := "logger_" + name
		set(section, "handlers", "")
		set(section, "level", string(others[name]))
		set(section, "qualname", name)
		keys = append(keys, name)
	}
	set("loggers", "keys", strings.Join(keys, ","))
	return doc.Render()
}
