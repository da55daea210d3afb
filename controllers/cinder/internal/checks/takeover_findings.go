// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package checks

import (
	"fmt"
	"regexp"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// line is a Line of takeover.py.
type line struct{ kind, number, value string }

var linePattern = regexp.MustCompile(`(?m)^([A-Za-z]+) (\d{1,9})(?: ([ -~]{0,255}))?$`)

// parseLines drops other text, which could have a credential.
func parseLines(output string) (lines []line) {
	for _, match := range linePattern.FindAllStringSubmatch(output, -1) {
		if _, known := wordings[match[1]]; known {
			lines = append(lines, line{match[1], match[2], match[3]})
		}
	}
	return lines
}

// coversHost reports whether the value is another host whose volumes are on the storage of the backend.
func (l line) coversHost() bool { return l.kind == "OwnHost" || l.kind == "SharedHost" }

// wording is the message for a kind of line, with {number} and {value}.
type wording struct {
	text string
	// ofCinder says that the field belongs to the Cinder, although the Job of a backend may find it.
	ofCinder bool
}

const sameRelease = "use its release in spec.openStackRelease and spec.image, or upgrade it first"

var wordings = map[string]wording{
	"Host":             {text: "set spec.names.host to {value}, as in {number} of the old volumes"},
	"Section":          {text: "set spec.names.section to {value}, as in {number} of the old volumes"},
	"Cluster":          {text: "set spec.names.cluster to {value}, as in {number} of the old volumes"},
	"BackendName":      {text: "set spec.names.volumeBackendName to {value}, as in the type or pool of {number} of the old volumes"},
	"Zone":             {text: "set spec.availabilityZone to {value}, as in {number} of the old volumes"},
	"Pool":             {text: "set spec.rbd.pool to {value}, as in the newest attachment"},
	"User":             {text: "set spec.rbd.user to {value}, as in the newest attachment"},
	"SecretUUID":       {text: "set spec.rbd.secretUUID to {value}, as in the newest attachment"},
	"DataPool":         {text: "set rbd_default_data_pool in spec.rbd.clientOptions to {value}, as in the newest volumes"},
	"Export":           {text: "name the export {value} in spec.nfs, letter by letter, as in {number} of the old volumes"},
	"Missing":          {text: "the storage lacks {number} of its volumes and snapshots, such as {value}: check the pool or export in its spec"},
	"Unreadable":       {text: "{number} of its volumes and snapshots cannot be read: check the permissions on the storage"},
	"CinderZone":       {text: "set spec.availabilityZone to {value}, as in the old scheduler", ofCinder: true},
	"VolumeTemplate":   {text: "set spec.nameTemplates.volume to {value}, as on the storage", ofCinder: true},
	"SnapshotTemplate": {text: "set spec.nameTemplates.snapshot to {value}, as on the storage", ofCinder: true},
	"Unserved":         {text: "no backend serves {number} of the old volumes: give a CinderBackend the spec.names.host and spec.names.section of {value}"},
	"Schema":           {text: "the schema of the old Cinder is {value} than that of the image: " + sameRelease},
	"RPC":              {text: "the old Cinder has another RPC version than the image ({value}): " + sameRelease},

	"Empty":      {},
	"OwnHost":    {},
	"Found":      {text: "its storage has {number} of {number} volumes"},
	"Unsearched": {text: "it serves {number} of the old volumes, but the operator cannot check the storage and the templates of this driver"},
	"SharedHost": {text: "its storage also has {number} of the volumes of {value}: after the start, give them to this backend with cinder-manage volume update_host"},
}

// nameLimit repeats a rule of api/v1alpha1/names_types.go, so that no message suggests a name that the API server refuses.
type nameLimit struct {
	name    string
	pattern *regexp.Regexp
	length  int
	remedy  string
}

func (n nameLimit) allows(value string) bool {
	return len(value) <= n.length && n.pattern.MatchString(value)
}

const (
	hostPattern    = `[A-Za-z0-9][\w.:-]{0,126}`
	sectionPattern = `[\w.-]{1,63}`

	byUpdateHost = "start anyway, and then give its volumes to a backend on the same storage with cinder-manage volume update_host"
	byType       = "change volume_backend_name in the old Cinder and its volume types, and the pool of its volumes with cinder-manage volume update_host"
	byDatabase   = "first rename it in the old Cinder and its database"
)

func whole(pattern string) *regexp.Regexp { return regexp.MustCompile("^" + pattern + "$") }

var (
	zoneLimit     = nameLimit{"zone", whole(`[\w.-]+( [\w.-]+)*`), 255, byDatabase}
	templateLimit = nameLimit{"name template", whole(`[\w.-]*%s[\w.-]*`), 64, "first change it in the old Cinder, and rename the objects on the storage"}

	limits = map[string]nameLimit{
		"Host":             {"host", whole(hostPattern), 127, byUpdateHost},
		"Section":          {"section", whole(sectionPattern), 63, byUpdateHost},
		"Unserved":         {"host", whole(hostPattern + "@" + sectionPattern), 255, byUpdateHost},
		"Cluster":          {"cluster", whole(hostPattern), 127, byDatabase},
		"BackendName":      {"backend name", whole(`[\w.:-]+( [\w.:-]+)*`), 63, byType},
		"Zone":             zoneLimit,
		"CinderZone":       zoneLimit,
		"VolumeTemplate":   templateLimit,
		"SnapshotTemplate": templateLimit,
	}
)

// driverFields has the fields of a backend of type Driver whose class is that of Ceph or NFS.
var driverFields = strings.NewReplacer(
	"spec.rbd.pool", "spec.extraOptions.rbd_pool", "spec.rbd.user", "spec.extraOptions.rbd_user",
	"spec.rbd.secretUUID", "spec.extraOptions.rbd_secret_uuid", "spec.rbd.clientOptions", "its ceph.conf", "spec.nfs", "spec.driver",
)

// message returns an empty string for a line that users need not see. b is nil for the Job of the Cinder.
func (l line) message(cr *v1alpha1.Cinder, b *v1alpha1.CinderBackend) string {
	w := wordings[l.kind]
	if w.ofCinder {
		b = nil
	}
	switch limit, limited := limits[l.kind]; {
	case w.text == "":
		return ""
	case l.kind == "Cluster" && l.value == "":
		w.text = "remove spec.names.cluster, or the option cluster of the Cinder: the cluster is empty in {number} of the old volumes"
	case limited && !limit.allows(l.value):
		w.text = "the old Cinder uses the " + limit.name + " {value}, which no spec can have: " + limit.remedy
	case b != nil && b.Spec.Driver != nil:
		w.text = driverFields.Replace(w.text)
	}
	return objectName(cr, b) + ": " + strings.NewReplacer("{number}", l.number, "{value}", fmt.Sprintf("%q", l.value)).Replace(w.text)
}

func objectName(cr *v1alpha1.Cinder, b *v1alpha1.CinderBackend) string {
	if b == nil {
		return v1alpha1.KindCinder + " " + cr.Name
	}
	return v1alpha1.KindCinderBackend + " " + b.Name
}
