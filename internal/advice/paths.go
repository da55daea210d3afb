// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"os"
	"path"
	"regexp"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// Cinder declares paths as plain strings, so the name of an option must tell its use.
var (
	// notLocal are paths on a server or in a URL, and files whose absence is normal.
	notLocal = regexp.MustCompile(`^(path|auth_path|kv_path|disable_by_file_paths?)$|(share_path|_folder|_tpath)$`)
	logDir   = regexp.MustCompile(`^log_?dir$`)
	logFile  = regexp.MustCompile(`^log_?file$`)
	// created are the paths that a service creates itself.
	created = regexp.MustCompile(`^(state_path|lock_path|backend_url|volumes_dir|image_conversion_dir|backup_posix_path)$|_(mount_point(_base)?|tmp_dir|socket(_file)?)$`)
	read    = regexp.MustCompile(`(file|dirs?|paths?|conf|config|config_append|cert|location|(private_|priv|client_|cert_)key)$`)
	// trusted are the options that spec.caBundle replaces.
	trusted = regexp.MustCompile(`^(cafile|glance_ca_certificates_file|verify_ssl_path)$`)
)

// localDirs tell a path in the value of any other option.
var localDirs = []string{"/etc", "/home", "/opt", "/root", "/run", "/usr", "/var"}

// check returns the notes about the options of one section. It skips those that are not rendered.
func (p *podFiles) check(field string, options map[string]string, notRendered func(name string) bool) (notes []string) {
	for _, name := range sortedKeys(options) {
		if notRendered(name) {
			continue
		}
		at := field + "[" + name + "]"
		notes = append(notes, StrayCharacters(at, strings.TrimSpace(options[name]))...)
		for _, file := range pathsIn(name, p.expand(options[name], options)) {
			if problem := p.problem(name, file, options); problem != "" {
				notes = append(notes, at+": "+problem)
				break
			}
		}
	}
	return notes
}

// expand replaces references to other options. An unknown reference leaves a dollar sign.
func (p *podFiles) expand(value string, section map[string]string) string {
	return os.Expand(v1alpha1.Unquote(value), func(name string) string {
		fallback := "$"
		if name == "state_path" {
			fallback = render.StateDir
		}
		// The limit keeps many references to a long value from filling the memory.
		const longestPath = 256
		if other := cmp.Or(section[name], p.defaults[name], fallback); len(other) <= longestPath {
			return v1alpha1.Unquote(other)
		}
		return "$"
	})
}

// pathsIn returns the local paths in the value of an option.
func pathsIn(name, value string) (paths []string) {
	if notLocal.MatchString(name) || strings.Contains(strings.TrimPrefix(value, "file://"), "://") {
		return nil
	}
	written := logDir.MatchString(name) || logFile.MatchString(name) || created.MatchString(name)
	reads := read.MatchString(name)
	for item := range strings.SplitSeq(value, ",") {
		// replication_device names the ceph.conf of another cluster in its entry conf.
		item = strings.TrimPrefix(strings.TrimSpace(item), "conf:")
		item, isURL := strings.CutPrefix(item, "file://")
		if item == "" || strings.HasPrefix(item, "$") {
			continue
		}
		// Some switches have names like paths, such as watch_log_file.
		isRead := reads && strings.ContainsAny(item, "./")
		looksLocal := isURL || within(item, localDirs)
		if written || isRead || looksLocal {
			paths = append(paths, path.Clean(item))
		}
	}
	return paths
}

// problem says why the pod cannot use the path of an option, and what to do; empty if it can.
func (p *podFiles) problem(name, file string, section map[string]string) string {
	const noLog = "the pods cannot write a log there, which can stop their start; remove the option, and read the logs with kubectl logs"
	unless := func(usable bool, problem string) string {
		if usable {
			return ""
		}
		return problem
	}
	switch {
	case logDir.MatchString(name):
		return unless(p.canWriteIn(file), noLog)
	case logFile.MatchString(name):
		if !path.IsAbs(file) {
			file = path.Join(p.expand(cmp.Or(section["log_dir"], section["logdir"]), section), file)
		}
		return unless(p.canWriteIn(path.Dir(file)), noLog)
	case created.MatchString(name):
		return unless(p.canCreate(file), "the pods cannot write to this path; remove the option, or use a path below "+render.StateDir)
	case file == render.StateDir+"/ssh_known_hosts":
		return "" // Cinder creates this file
	}
	remedy := cmp.Or(p.remedy, "remove the option")
	switch {
	case strings.HasPrefix(name, "policy_"):
		remedy = "use spec.policyOverrides instead"
		if !path.IsAbs(file) {
			file = path.Join(render.ConfigDir, file)
		}
	case strings.HasPrefix(name, "log_config"):
		remedy = "use spec.logging instead"
	case trusted.MatchString(name):
		remedy = cmp.Or(p.remedy, "use spec.caBundle instead")
	}
	return unless(p.canRead(file), "the pods do not have this path, unless your image adds it; "+remedy)
}
