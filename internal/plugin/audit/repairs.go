// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package audit

import (
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

const (
	gib = 1 << 30
	// afterIncrements ends the advice to delete a backup.
	afterIncrements = ", after the incremental backups that build on it"
	// otherName is the detail of unknown data that has the ID of a volume.
	otherName = "other-name"
	// halfDeleted is the detail of an image whose removal was interrupted. It is in Ceph's trash, and its path has its ID.
	halfDeleted = "half-deleted"
	// finishRemoval is the advice for a half-deleted image. The client that died can still hold its lock.
	// A user that may not blocklist that client cannot take the lock, and rbd then blames watchers.
	finishRemoval = "its removal has begun, so finish it; if rbd keeps reporting watchers, " +
		"give the Ceph user the capability mon 'profile rbd', which lets it blocklist a dead client"
	// kubectl begins each command that runs in a pod.
	kubectl = "kubectl "
)

// repairs words the facts of one part. Each method returns a message and a command, which may be empty.
type repairs struct {
	cinder *v1alpha1.Cinder
	part   *part
	// unsearched is true if a backend was not checked. It may have the data of a missing volume.
	unsearched bool
	// otherData has the volumes for which some backend has data under their ID, while their rows name other data.
	otherData map[string]bool
	// hasUnknownVolumes is true if some backend has data without a row. It may be that of a missing volume.
	hasUnknownVolumes bool
	// suspect has the locations that lack so much that the fault is probably theirs.
	suspect map[string]bool
}

func (r repairs) of(f fact) (message, next string) {
	object := f.Kind.noun() + " " + f.ID
	if r.suspect[f.Location] && slices.Contains([]Problem{Missing, Incomplete, Leaked}, f.Problem) {
		return fmt.Sprintf("%s does not match %s, which lacks much of its data; delete nothing, and check that this is the right storage, "+
			"that its server has mounted its disk, and that the database is the right one", object, f.Location), ""
	}
	switch f.Problem {
	case Missing:
		return r.missing(f)
	case Incomplete:
		message = fmt.Sprintf("%s lacks %s in %s", object, f.Detail, f.Location)
		if f.Kind == Backup {
			return message + "; it cannot be restored, so delete it" + afterIncrements, openstack(f, "delete", f.ID)
		}
		return message + "; bring that file back, or restore a backup into a new volume", ""
	case WrongSize:
		return r.wrongSize(f)
	case Unknown:
		return r.unknown(f)
	case Leaked:
		return r.leaked(f)
	case WrongUsage:
		return r.wrongUsage(f)
	case Contradiction:
		return contradiction(f)
	case UnknownServer:
		return fmt.Sprintf("%s of volume %s names server %s, which Nova does not know; unless another service uses the volume, delete the attachment", object, f.Volume, f.Name),
			attachment("delete", f.ID)
	case ForgottenServer:
		return fmt.Sprintf("server %s has %s, but Cinder lacks that attachment, so users can delete the volume or attach it again; reserve it for the server, "+
			"after the deletion of its former attachment, and after an extension that another finding asks for. Later, stop the server and run \"nova-manage volume_attachment refresh\"", f.Name, object), attachment("create", f.ID, f.Name)
	case Unfinished:
		return unfinished(f), ""
	default:
		return object, ""
	}
}

func (r repairs) missing(f fact) (message, next string) {
	message = fmt.Sprintf("%s %s has no data: %s lacks %s; ", f.Kind.noun(), f.ID, f.Location, f.Name)
	next = openstack(f, "delete", f.ID)
	switch {
	case f.Kind == Snapshot:
		return message + "if the data is gone for good, delete it", next
	case f.Kind == Backup:
		return message + "unless the backup target has changed, delete it" + afterIncrements, next
	case r.otherData[f.ID]:
		return message + "do not delete it, because another finding has data with its ID", ""
	case r.unsearched:
		return message + "do not delete it before you have searched the backends that were not checked", ""
	case f.Encrypted && r.hasUnknownVolumes:
		return message + "do not delete it: that deletes its key, and an Unknown volume may be its data after a move", ""
	case f.Attached:
		return message + "do not delete it while it is attached: its server may use data that has moved", ""
	}
	return message + "delete it, unless it has moved since the backup of the database and is an Unknown volume now", next
}

func unfinished(f fact) string {
	message := fmt.Sprintf("%s %s is in the state %s", f.Kind.noun(), f.ID, f.Detail)
	if f.Location != "" {
		message += fmt.Sprintf(", and has %s in %s", size(f.Actual), f.Location)
	}
	return message + "; its work may have succeeded after the backup of the database, so ask its owner before anybody deletes or resets it"
}

func (r repairs) wrongSize(f fact) (message, next string) {
	message = fmt.Sprintf("%s %s has %d GiB in the database, and %s in %s", f.Kind.noun(), f.ID, f.Expected, size(f.Actual), f.Location)
	wanted := fmt.Sprint(f.Expected, "G")
	switch {
	case f.Kind != Volume || len(f.Paths) == 0:
		return message + "; make a volume from it, and check the data", ""
	case f.Attached && !r.onCeph():
		return message + "; NFS cannot extend an attached volume, so detach it, and run the audit again", ""
	case f.Actual > f.Expected*gib:
		// Version 3.42 also extends an attached volume.
		return message + "; extend the volume to the size of its data",
			shell("openstack", "--os-volume-api-version", "3.42", "volume", "set", "--size", strconv.FormatInt(wholeGiB(f), 10), f.ID)
	case f.Encrypted:
		return message + "; its end may be lost, so extend the volume by 1 GiB and check the data", ""
	case r.onCeph():
		next = r.rbd("resize", "--size", wanted, f.Paths[0])
	default:
		next = r.inPod("qemu-img", "resize", "-f", f.Detail, f.Paths[0], wanted)
	}
	return message + "; its end may be lost, so extend the data and check it", next
}

// wholeGiB rounds the size of the data up, without the header of an encrypted volume.
func wholeGiB(f fact) int64 {
	const header = 16 << 20
	if f.Encrypted {
		f.Actual -= header
	}
	return (f.Actual + gib - 1) / gib
}

func (r repairs) unknown(f fact) (message, next string) {
	name := f.Name
	switch {
	case f.Kind == Snapshot:
		name += " of volume " + f.Volume
	case f.Actual > 0:
		name += " (" + size(f.Actual) + ")"
	}
	message = fmt.Sprintf("%s has %s %s, which no row names", f.Location, f.Kind.noun(), name)
	switch {
	case f.Detail == otherName:
		return message + "; if volume " + f.ID + " is Missing, this is its data: clear _name_id in its row, and correct host. Otherwise a migration has left it", ""
	case f.Detail == halfDeleted && len(f.Paths) > 0:
		return message + "; " + finishRemoval, r.rbd("trash", "rm", f.Paths[0])
	case f.Kind == Backup:
		return message + "; only an exported record brings it back, with \"openstack volume backup record import\"", ""
	case f.Kind == Snapshot && r.onCeph():
		return message + "; take it back in", openstack(f, "create", "--volume", f.Volume, "--remote-source", "source-name="+f.Name, f.Name)
	case f.Kind == Snapshot:
		return message + "; the NFS driver cannot take it back in, and the volume still needs its file", ""
	case r.onCeph() && r.part.backend != nil:
		return message + "; unless it is encrypted or belongs to another Cinder, stop any server that uses it, and take it back in under a new name and ID", r.manage(r.part.backend, f.Name)
	}
	return message + "; the NFS driver cannot take it back in, so copy its data into a new volume", ""
}

func (r repairs) leaked(f fact) (message, next string) {
	message = fmt.Sprintf("%s has %s, although %s %s is deleted; ", f.Location, f.Name, f.Kind.noun(), f.ID)
	snapshotOnNFS := f.Kind == Snapshot && !r.onCeph()
	if len(f.Paths) == 0 || snapshotOnNFS {
		return message + "it goes with volume " + f.Volume, ""
	}
	if f.Detail == halfDeleted {
		return message + finishRemoval, r.rbd("trash", "rm", f.Paths[0])
	}
	if f.Kind != Backup {
		// The row of an unmanaged volume or snapshot looks like that of a deleted one.
		message += "unless it was unmanaged, "
	}
	switch at := f.Paths[0]; {
	case f.Kind == Snapshot:
		at += "@" + f.Name
		next = r.inPod("sh", "-c", shell(r.rbdWords("snap", "unprotect", at)...)+"; "+shell(r.rbdWords("snap", "rm", at)...))
	case r.onCeph() && strings.Contains(at, "@"):
		next = r.rbd("snap", "rm", at)
	case r.onCeph():
		return message + "move it to the trash", r.rbd("trash", "mv", at)
	case f.Kind == Backup:
		next = r.inPod("find", path.Dir(at), "-maxdepth", "1", "-name", path.Base(at)+"[-_]*", "-delete")
	default:
		trash := path.Dir(at) + "/.trash"
		move := shell(slices.Concat([]string{"mv", "-n"}, f.Paths, []string{trash})...)
		return message + "move it to the folder .trash, and delete it there later", r.inPod("sh", "-c", shell("mkdir", "-p", trash)+" && "+move)
	}
	return message + "remove it", next
}

func (r repairs) misplaced(f fact, at place) (message, next string) {
	message = fmt.Sprintf("volume %s is not in %s, but in %s of backend %s; do not delete it", f.ID, f.Location, at.location, at.part.Backend)
	// Cinder unmanages no volume that is attached or encrypted.
	if at.part.backend.Spec.Type != v1alpha1.CinderBackendTypeRBD || f.Attached || f.Encrypted {
		return message + ": correct host and provider_location in its row", ""
	}
	return message + ": unmanage it, and take it back in there", openstack(f, "delete", "--remote", f.ID) + " && " + r.manage(at.part.backend, f.Name)
}

func (r repairs) wrongUsage(f fact) (message, next string) {
	message = fmt.Sprintf("quota %s of project %s has a usage of %d, and the real usage is %d", f.Name, f.ID, f.Actual, f.Expected)
	if f.Detail == "reserved" {
		message = fmt.Sprintf("quota %s of project %s has %d reserved, and no reservation", f.Name, f.ID, f.Actual)
	}
	if r.cinder.Status.InstalledRelease == "2025.1" {
		return message + "; correct its row in the table quota_usages, because \"cinder-manage quota sync\" of this release saves nothing", ""
	}
	if f.Stale != "" {
		message += "; the command fails until you remove the project's usages of deleted volume types, such as " + f.Stale + ", from the table quota_usages"
	}
	return message, r.inPod("cinder-manage", "--config-file", render.SharedConf, "--config-dir", render.SecretConfigDir, "quota", "sync", "--project-id", f.ID)
}

func contradiction(f fact) (message, next string) {
	switch f.Detail {
	case "no-attachment":
		return fmt.Sprintf("volume %s counts as attached, but has no attachment; do not reset its state while a server may use it", f.ID), ""
	case "detached":
		return fmt.Sprintf("attachment %s names server %s, which does not have volume %s; delete the attachment", f.ID, f.Name, f.Volume), attachment("delete", f.ID)
	case "no-server":
		return fmt.Sprintf("volume %s counts as attached, but has no attachment, and no server of Nova has it; reset its state", f.ID),
			shell("openstack", "volume", "set", "--state", "available", "--detached", f.ID)
	case "several-servers":
		return fmt.Sprintf("volume %s is attached to several servers without multiattach; detach it from all but one", f.ID),
			attachment("list", "--all-projects", "--volume-id", f.ID)
	case "attached":
		return fmt.Sprintf("volume %s is available, although attachment %s is attached; if a server uses it, reset its state", f.Volume, f.ID),
			shell("openstack", "volume", "set", "--state", "in-use", "--attached", f.Volume)
	case "reserved":
		return fmt.Sprintf("volume %s is available, although attachment %s reserves it; delete the attachment", f.Volume, f.ID), attachment("delete", f.ID)
	}
	return fmt.Sprintf("attachment %s belongs to the deleted volume %s; mark it as deleted in the table volume_attachment", f.ID, f.Volume), ""
}

// manage returns the command that makes a volume of an image.
func (r repairs) manage(b *v1alpha1.CinderBackend, image string) string {
	words := []string{"openstack", "volume", "create", "--remote-source", "source-name=" + image, "--host", b.ServiceHost() + "#" + b.EffectiveNames().VolumeBackendName}
	// The default type may ask for another backend.
	types := r.cinder.Spec.VolumeTypes
	if i := slices.IndexFunc(types, func(t v1alpha1.VolumeTypeSpec) bool { return t.Backend == b.Name && t.Encryption == nil }); i >= 0 {
		words = append(words, "--type", string(types[i].Name))
	}
	return shell(append(words, image)...)
}

func (r repairs) onCeph() bool { return len(r.part.report.RBDLogin) > 0 }

func (r repairs) rbd(arguments ...string) string { return r.inPod(r.rbdWords(arguments...)...) }

func (r repairs) rbdWords(arguments ...string) []string {
	return slices.Concat([]string{"rbd"}, r.part.report.RBDLogin, arguments)
}

// inPod returns a command that runs in the service of the part, which has the credentials and the mounts.
func (r repairs) inPod(command ...string) string {
	service := r.part.service
	container := workload.OwnContainer(&service.Spec.Template.Spec).Name
	return kubectl + shell("exec", "-n", service.Namespace, "deployment/"+service.Name, "-c", container) + " -- " + shell(command...)
}

// openstack returns a command of OpenStack's client for the kind of a fact.
func openstack(f fact, arguments ...string) string {
	words := []string{"openstack", "volume"}
	if f.Kind != Volume {
		words = append(words, f.Kind.noun())
	}
	return shell(append(words, arguments...)...)
}

func attachment(arguments ...string) string {
	return "openstack --os-volume-api-version 3.27 volume attachment " + shell(arguments...)
}

var shell = cli.Shell
