// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package inspect

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// ReportConditions returns those conditions from the reporter, a takeover, the setup Jobs and the backups of the database that have the
// given status, the most urgent first. They are not part of Ready.
func ReportConditions(c *v1alpha1.Cinder, status metav1.ConditionStatus) []metav1.Condition {
	var found []metav1.Condition
	types := []string{v1alpha1.ConditionServicesUp, v1alpha1.ConditionVolumesHealthy, v1alpha1.ConditionUpgradeable, v1alpha1.ConditionDBBackupReady, v1alpha1.ConditionTakeoverReady}
	for _, typ := range append(types, v1alpha1.CinderOptionalConditions()...) {
		if condition := meta.FindStatusCondition(c.Status.Conditions, typ); condition != nil && condition.Status == status {
			found = append(found, *condition)
		}
	}
	return found
}

// Works reports whether nothing is known to be wrong with a service in this state.
func Works(state v1alpha1.ServiceState) bool {
	return state == v1alpha1.ServiceUp || state == v1alpha1.ServiceRunning
}

// nearlyFullPercent is also the threshold of the alert.
const nearlyFullPercent = 85

// MakeRoom is the next step for a backend that is full or nearly full.
const MakeRoom = "add storage, or delete or move volumes"

// NearlyFull reports whether a backend needs more space soon. It is false for an unknown capacity.
func NearlyFull(capacity *v1alpha1.CapacityStatus) bool {
	return capacity != nil && capacity.FullPercent != nil && *capacity.FullPercent >= nearlyFullPercent
}

// Capacity returns the known figures of a backend, such as "40% full, size 2Ti".
func Capacity(capacity *v1alpha1.CapacityStatus) string {
	var figures []string
	if capacity != nil && capacity.FullPercent != nil {
		figures = append(figures, fmt.Sprintf("%d%% full", *capacity.FullPercent))
	}
	if capacity != nil && capacity.Size != nil {
		figures = append(figures, "size "+capacity.Size.String())
	}
	return strings.Join(figures, ", ")
}

// NextFor returns the command that shows more about the first service that does not work, and the target
// cluster that it reads. The command is empty if all services work.
func NextFor(c *v1alpha1.Cinder) (command, on string) {
	for _, s := range c.Status.Services {
		switch s.State {
		case v1alpha1.ServiceFull:
			return "kubectl get cinderbackends -n " + c.Namespace, ""
		case v1alpha1.ServiceDown, v1alpha1.ServiceUnknownToScheduler:
			service := strings.ToLower(string(s.Type))
			if s.Type == v1alpha1.ServiceBackup {
				service = render.BackupReplica(c.Name, c.Status.BackupZoneOf(s.Backend)).Component()
			} else if s.Backend != "" {
				service = render.VolumeComponent(s.Backend)
			}
			return fmt.Sprintf("kubectl cinder logs %s %s -n %s", c.Name, service, c.Namespace), c.TargetClusterName()
		default:
		}
	}
	return "", ""
}
