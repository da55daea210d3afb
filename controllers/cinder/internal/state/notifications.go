// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"context"
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/livepods"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/report"
)

// RunUsageAudit applies or deletes the CronJob of the usage audit. Like RunReporter, it returns only errors that
// concern the whole pass.
func (r *Steps) RunUsageAudit(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	var err error
	if p.Cinder.Spec.UsageAudit() == "" {
		err = p.DeleteChild(ctx, &batchv1.CronJob{Name: render.UsageAuditName(p.Cinder.Name)})
	} else {
		_, err = pass.Apply(ctx, p, workload.UsageAudit(p.Cinder, p.Facts.Facts))
	}
	if err == nil || pass.EndsPass(err) {
		return ctrl.Result{}, err
	}
	r.usageAuditError = err.Error()
	p.PollAfter(p.Intervals.Resync)
	return ctrl.Result{}, nil
}

// usageAuditProblem says why the usage of the last period was not sent, or is empty.
func (r *Steps) usageAuditProblem(ctx context.Context, p *pass.Pass) (string, error) {
	cron := &batchv1.CronJob{}
	if err := p.Scope.GetShared(ctx, render.UsageAuditName(p.Cinder.Name), cron); err != nil {
		return r.usageAuditError, client.IgnoreNotFound(err)
	}
	s := cron.Status
	if s.LastScheduleTime == nil {
		return r.usageAuditError, nil
	}
	succeeded := s.LastSuccessfulTime != nil && !s.LastSuccessfulTime.Before(s.LastScheduleTime)
	failedBefore := p.HadReason(v1alpha1.ConditionNotificationsReady, v1alpha1.ReasonUsageAuditFailed)
	// The next run hides no failure before its end.
	undecided := len(s.Active) > 0 && !failedBefore
	if succeeded || undecided {
		return r.usageAuditError, nil
	}
	if !failedBefore {
		// No step reads the pods of this Job. The list notes a kill for memory.
		_, err := livepods.ListRaw(ctx, p, render.Labels(p.Cinder.Name, render.ComponentJob))
		pass.LogUnread(ctx, err)
	}
	return fmt.Sprintf("the last run of CronJob %s/%s on %s has failed, so the usage of the period that ended before %s is missing; "+
		"look at its Job, and send that period again as the guide to notifications says", cron.Namespace, cron.Name, p.Target, s.LastScheduleTime.UTC().Format(time.RFC3339)), nil
}

var busFailures = map[report.Failure]string{
	report.BrokerFailed: "the bus of spec.notifications does not answer, or takes no messages; check the broker, the address in the Secret, and spec.notifications.tls",
	report.LoginFailed:  "the bus of spec.notifications refuses the user or the virtual host; check the URL in the Secret, and the permissions of that user",
	report.QueueFailed:  "the bus of spec.notifications has the queue or the exchange with other settings; correct spec.notifications.queueType",
}

// notificationsReady returns the condition NotificationsReady.
func (v view) notificationsReady(usageAuditProblem string) metav1.Condition {
	const typ = v1alpha1.ConditionNotificationsReady
	switch part := v.report.Notifications; {
	case busFailures[part.Error] != "" && v.problem == nil:
		return isFalse(typ, v1alpha1.ReasonBusUnavailable, busFailures[part.Error])
	case !part.Fresh(v.now), part.Error != "":
		return v.unknown(typ, part.Part)
	case usageAuditProblem != "":
		return isFalse(typ, v1alpha1.ReasonUsageAuditFailed, usageAuditProblem)
	case !part.Consumed:
		return isFalse(typ, v1alpha1.ReasonNoConsumer, "no consumer reads the notifications, so their queue grows; start the consumer, or correct the virtual host in the Secret of spec.notifications")
	}
	return isTrue(typ, v1alpha1.ReasonBusAvailable, "the bus takes notifications, and a consumer reads them")
}
