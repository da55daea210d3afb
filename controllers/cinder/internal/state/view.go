// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/report"
)

// view is all that is known of a Cinder. Its methods are pure.
type view struct {
	cinder, namespace string
	now               time.Time
	services          []service
	// apiReady says that the API has a ready pod.
	apiReady bool
	// lostNodes describes each node that is not ready and has pods of the Cinder.
	lostNodes []string
	// hasLockServer says that the Cinder has spec.coordination.
	hasLockServer bool
	// report is never nil. Only its fresh parts count.
	report *report.Report
	// reporter names the Deployment of the reporter.
	reporter string
	// problem says why the hub gets no report; nil if it gets one. It may read the reporter's pods.
	problem func() string
}

// service is a service that the Cinder should run.
type service struct {
	typ           v1alpha1.ServiceType
	backend, host string
	// zone is that of a backup service.
	zone string
	// ready says that it has a ready pod. detaching says that its backend is being deleted.
	ready, detaching bool
}

// newService returns a service. backends has the hosts of the volume services.
func newService(cr *v1alpha1.Cinder, typ v1alpha1.ServiceType, backend string, backends []v1alpha1.VolumeServiceStatus) service {
	s := service{typ: typ, backend: backend, host: render.SchedulerHost(cr.Name)}
	switch typ {
	case v1alpha1.ServiceVolume:
		s.host = ""
		if i := slices.IndexFunc(backends, func(b v1alpha1.VolumeServiceStatus) bool { return b.Backend == backend }); i >= 0 {
			s.host = backends[i].Host
		}
	case v1alpha1.ServiceBackup:
		s.zone = cr.Status.BackupZoneOf(backend)
		s.host = render.BackupHost(cr.Name, s.zone)
	}
	return s
}

// firstReplica returns the first replica of a volume service or of a backup service.
func (s service) firstReplica(cinder string) render.Replica {
	if s.typ == v1alpha1.ServiceBackup {
		return render.BackupReplica(cinder, s.zone)
	}
	return render.Replica{Cinder: cinder, Backend: s.backend}
}

// types has the binary of each type of service, and the condition of its Deployment.
var types = map[v1alpha1.ServiceType]struct{ binary, condition string }{
	v1alpha1.ServiceScheduler: {report.BinaryScheduler, v1alpha1.ConditionSchedulerReady},
	v1alpha1.ServiceVolume:    {report.BinaryVolume, v1alpha1.ConditionVolumeServicesReady},
	v1alpha1.ServiceBackup:    {report.BinaryBackup, v1alpha1.ConditionBackupServiceReady},
}

// has reports whether a host name is that of a replica of the service.
func (s service) has(host string) bool { return host == s.host || render.FirstHost(host) == s.host }

func (s service) String() string {
	switch s.typ {
	case v1alpha1.ServiceVolume:
		return "CinderBackend " + s.backend
	case v1alpha1.ServiceBackup:
		if s.zone != "" {
			return "the backup service of zone " + s.zone
		}
		return "the backup service"
	default:
		return "the scheduler"
	}
}

// unknown returns a condition that lacks a fresh part of the report.
func (v view) unknown(typ string, part report.Part) metav1.Condition {
	message := map[report.Failure]string{
		report.DatabaseFailed:  "the reporter cannot read the database",
		report.BrokerFailed:    "the reporter cannot connect to the message broker",
		report.SchedulerFailed: "the reporter gets no answer from the scheduler",
	}[part.Error]
	message = cmp.Or(message, "the reporter has no recent data") + "; read the log of " + v.reporter
	if v.problem != nil {
		message = v.problem()
	}
	return metav1.Condition{Type: typ, Status: metav1.ConditionUnknown, Reason: v1alpha1.ReasonReportUnavailable, Message: message}
}

func isTrue(typ, reason, message string) metav1.Condition {
	return metav1.Condition{Type: typ, Status: metav1.ConditionTrue, Reason: reason, Message: message}
}

func isFalse(typ, reason, message string) metav1.Condition {
	return metav1.Condition{Type: typ, Status: metav1.ConditionFalse, Reason: reason, Message: message}
}

// maxListed limits a list in a message.
const maxListed = 5

func list(items []string, separator string) string {
	if len(items) <= maxListed {
		return strings.Join(items, separator)
	}
	return fmt.Sprintf("%s%sand %d more", strings.Join(items[:maxListed], separator), separator, len(items)-maxListed)
}

// count returns "1 volume" or "2 volumes".
func count(n uint32, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
