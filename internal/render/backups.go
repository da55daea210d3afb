// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package render

import (
	"regexp"
	"slices"
	"strings"
)

// BackupReplica returns the first replica of the backup service of a zone. The zone is empty for the target without one.
func BackupReplica(cinder, zone string) Replica { return Replica{Cinder: cinder, Zone: zone} }

// BackupName returns the name of the first backup Deployment of the target without a zone.
func BackupName(cinder string) string { return BackupReplica(cinder, "").Name() }

// zoneMark precedes the zone in the host name of a backup service. The correction backup-zones and the audit know it too.
const zoneMark = "_zone_"

// BackupHost returns the host name of a backup service in Cinder. Each backup belongs to a target by this name. It does
// not contain the name of the target, so existing backups stay usable when the target is replaced.
func BackupHost(cinder, zone string) string {
	if zone == "" {
		return cinder + "-backup"
	}
	return cinder + "-backup" + zoneMark + ZoneLabel(zone)
}

// BackupZoneOfHost is the reverse of BackupHost. It returns the label of the zone.
func BackupZoneOfHost(cinder, host string) (zone string, isBackup bool) {
	_, zone, _ = strings.Cut(host, zoneMark)
	return zone, host == BackupHost(cinder, zone)
}

var backupComponent = regexp.MustCompile(`^backup[2-9]?(?:-(.+))?$`)

// BackupZoneOf returns the label of the zone in a value of LabelComponent.
func BackupZoneOf(component string) (zone string, isBackup bool) {
	match := backupComponent.FindStringSubmatch(component)
	if match == nil {
		return "", false
	}
	return match[1], true
}

// maxZoneLabel keeps the component of a backup service from being shortened.
const maxZoneLabel = 40

var notInLabel = regexp.MustCompile(`[^a-z0-9]+`)

// ZoneLabel returns a zone as a part of a name. A zone that needs another spelling gets a digest, so different zones stay
// different. A label is its own label, so it gives the same names as its zone.
func ZoneLabel(zone string) string {
	label := strings.Trim(notInLabel.ReplaceAllString(strings.ToLower(zone), "-"), "-")
	if label == zone && len(label) <= maxZoneLabel {
		return label
	}
	label = strings.TrimRight(label[:min(len(label), maxZoneLabel-1-hashLength)], "-")
	return strings.TrimLeft(label+"-"+Digest(zone)[:hashLength], "-")
}

// Reaches reports whether the pod of a backup target gets the keys and the mounts of a backend.
func (b Backend) Reaches(volumes Backend) bool {
	return b.Zone == "" || b.Zone == volumes.Zone || slices.Contains(b.AdditionalBackends, volumes.Name)
}

// ReachedBy returns the backends that a backup target reaches, sorted by name.
func (f Facts) ReachedBy(target Backend) []Backend {
	return slices.DeleteFunc(f.SortedBackends(), func(b Backend) bool { return !target.Reaches(b) })
}

// BackupOf returns the backup target of a zone.
func (f Facts) BackupOf(zone string) (_ Backend, found bool) {
	if i := slices.IndexFunc(f.Backups, func(b Backend) bool { return b.Zone == zone }); i >= 0 {
		return f.Backups[i], true
	}
	return Backend{}, false
}
