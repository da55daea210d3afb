// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package podstatus

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

var noon = time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)

func waiting(reason, message string) corev1.ContainerState {
	return corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: message}}
}

func ended(code int32, reason, message string, ago time.Duration) corev1.ContainerState {
	return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
		ExitCode: code, Reason: reason, Message: message, FinishedAt: metav1.NewTime(noon.Add(-ago)),
	}}
}

func TestPodReason(t *testing.T) {
	t.Parallel()
	const login = "; if the registry needs a login, check spec.imagePullSecrets"
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
	for name, c := range map[string]struct {
		scheduler   string
		state, last corev1.ContainerState
		want        string
	}{
		"no node is large enough": {
			scheduler: "0/5 nodes are available: 5 Insufficient cpu. no new claims to deallocate, preemption: 0/5 nodes are available: 5 No preemption victims found for incoming pod.",
			want:      "a pod cannot be scheduled on any node: all have too little cpu",
		},
		"the image is pulled in vain": {
			state: waiting("ErrImagePull", `rpc error: code = NotFound desc = failed to pull and unpack image "r:1": not found`),
			want:  `image r:1 cannot be pulled: rpc error: code = NotFound desc = failed to pull and unpack image "r:1": not found` + login,
		},
		"the pause before the next attempt reads the same": {
			state: waiting("ImagePullBackOff", `Back-off pulling image "r:1": ErrImagePull: rpc error: code = NotFound desc = failed to pull and unpack image "r:1": not found`),
			want:  `image r:1 cannot be pulled: rpc error: code = NotFound desc = failed to pull and unpack image "r:1": not found` + login,
		},
		"a Secret is missing": {
			state: waiting("CreateContainerConfigError", `secret "cinder-db-connection" not found`),
			want:  `container c cannot be started: secret "cinder-db-connection" not found`,
		},
		"a container crashes, and pauses": {
			state: waiting("CrashLoopBackOff", "back-off 2m40s restarting failed container"),
			last: ended(1, "Error", "2026-01-01 11:58:03.114 1 CRITICAL cinder [-] Unhandled error: it failed\n"+
				`sqlalchemy.exc.OperationalError: (pymysql.err.OperationalError) (1045, "Access denied for user 'cinder'@'10.1.2.3'")`+
				"\n(Background on this error at: https://sqlalche.me/e/20/e3q8)\n", time.Minute),
			want: `container c exited with code 1: sqlalchemy.exc.OperationalError: (pymysql.err.OperationalError) (1045, "Access denied for user 'cinder'@'POD-IP'")`,
		},
		"it crashed a moment ago and runs again": {
			state: running, last: ended(1, "Error", "2026-01-01 11:58:03.114 1 ERROR cinder.volume.manager [None req-0a5cdd2c-0d7a-4a4e-9f6e-4a6c2f0c1d2e - -] no driver", time.Minute),
			want: "container c exited with code 1: no driver",
		},
		"a traceback ends with an empty line": {
			state: ended(1, "Error", "2026-01-01 11:58:03.114 1 ERROR oslo_service.service OSError: no disk\n2026-01-01 11:58:03.114 1 ERROR oslo_service.service \n", 0),
			want:  "container c exited with code 1: OSError: no disk",
		},
		"it crashed long ago": {state: running, last: ended(1, "Error", "old", time.Hour)},
		"the log is in JSON": {
			state: ended(1, "Error", `led", "traceback": null, "hostname": "x", "error_summary": "OSError: no \"disk\"", "context": {}}`, 0),
			want:  `container c exited with code 1: OSError: no "disk"`,
		},
		"a purge fails because of volumes without a service": {
			state: ended(1, "Error", "2026-01-01 11:58:03.114 1 ERROR cinder.db.sqlalchemy.api [-] DBError detected when purging from services: (pymysql.err.IntegrityError) "+
				"(1451, 'Cannot delete or update a parent row: a foreign key constraint fails (`cinder`.`volumes`, CONSTRAINT `volumes_ibfk_3` FOREIGN KEY (`service_uuid`) REFERENCES `services` (`uuid`))')\n"+
				"[SQL: DELETE FROM services]\nPurge command failed, check cinder-manage logs for more details.\n", 0),
			want: "container c exited with code 1: " + purgeBlockedByVolumes,
		},
		"it says nothing":        {state: ended(3, "Error", "", 0), want: "container c exited with code 3: it has no termination message; see its log"},
		"it needs more memory":   {state: waiting("CrashLoopBackOff", ""), last: ended(137, "OOMKilled", "", 0), want: "container c needs more memory than its limit (OOMKilled)"},
		"it is being created":    {state: waiting("ContainerCreating", "")},
		"it runs and is not yet": {state: running},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			pod := &corev1.Pod{Name: "d-5b5cf8fb7c-x2x9z"}
			pod.Status.PodIPs = []corev1.PodIP{{IP: "10.1.2.3"}}
			if c.scheduler != "" {
				pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: "Unschedulable", Message: c.scheduler}}
			} else {
				pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "c", Image: "r:1", State: c.state, LastTerminationState: c.last}}
			}
			if got := podReason(pod, noon).Message; got != c.want {
				t.Errorf("got  %q\nwant %q", got, c.want)
			}
		})
	}
}

func TestPodReason_NamesTheLikelyCauseOfAKill(t *testing.T) {
	t.Parallel()
	const killed = "container c exited with code 137: copying"
	for name, c := range map[string]struct {
		edit func(*corev1.Pod)
		want string
	}{
		"nothing else kills it": {func(*corev1.Pod) {}, "; it was killed, probably for lack of memory: check its memory limit"},
		"it has a liveness probe": {
			func(p *corev1.Pod) { p.Spec.Containers[0].LivenessProbe = &corev1.Probe{} },
			"; it was killed, probably for lack of memory or after a failed probe: check its memory limit and the events of the pod",
		},
		"the kubelet has ended the pod": {func(p *corev1.Pod) { p.Status.Reason = "Evicted" }, ""},
		"the pod is deleted":            {func(p *corev1.Pod) { p.DeletionTimestamp = new(metav1.NewTime(noon)) }, ""},
		"the pod is preempted": {func(p *corev1.Pod) {
			p.Status.Conditions = []corev1.PodCondition{{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue}}
		}, ""},
		"the kubelet has lost the container": {func(p *corev1.Pod) { p.Status.ContainerStatuses[0].State.Terminated.Reason = "ContainerStatusUnknown" }, ""},
	} {
		pod := &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "c"}, {Name: "sidecar", LivenessProbe: &corev1.Probe{}}}}}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "c", State: ended(137, "Error", "copying", 0)}}
		c.edit(pod)
		if got := podReason(pod, noon); got != (Cause{Crashed, killed + c.want}) {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestPodReason_NamesTheFieldForAMissingUserID(t *testing.T) {
	t.Parallel()
	for _, id := range []*int64{nil, new(int64(42424))} {
		pod := &corev1.Pod{Spec: corev1.PodSpec{SecurityContext: &corev1.PodSecurityContext{RunAsNonRoot: new(true), RunAsUser: id}}}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{State: waiting("CreateContainerConfigError", "container has runAsNonRoot and image will run as root")}}
		if got := podReason(pod, noon).Message; strings.Contains(got, "spec.userAndGroupIDs") != (id == nil) {
			t.Errorf("with a user ID: %t; the reason is %q", id != nil, got)
		}
	}
}

func TestPodReason_IgnoresTheEndOfANativeSidecar(t *testing.T) {
	t.Parallel()
	pod := &corev1.Pod{Status: corev1.PodStatus{
		Phase:                 corev1.PodFailed,
		InitContainerStatuses: []corev1.ContainerStatus{{Name: "mesh-proxy", State: ended(143, "Error", "", 0)}},
		ContainerStatuses:     []corev1.ContainerStatus{{Name: "cinder-manage", State: ended(1, "Error", "no database", 0)}},
	}}
	if got, want := podReason(pod, noon).Message, "container cinder-manage exited with code 1: no database"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSidecarReason(t *testing.T) {
	t.Parallel()
	const stuck = "; only the sidecar mesh-proxy keeps the pod running: disable its injection with spec.jobs.podLabels or spec.jobs.podAnnotations"
	running, succeeded := corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}, ended(0, "Completed", "", 0)
	for name, c := range map[string]struct {
		own, sidecar corev1.ContainerState
		native       bool
		want         string
	}{
		"both run":                           {own: running, sidecar: running},
		"both have ended":                    {own: succeeded, sidecar: succeeded},
		"the kubelet stops a native sidecar": {own: succeeded, sidecar: running, native: true},
		"the work is done":                   {own: succeeded, sidecar: running, want: "container cinder-manage has succeeded" + stuck},
		"the work has failed":                {own: ended(1, "Error", "no database", 0), sidecar: running, want: "container cinder-manage exited with code 1: no database" + stuck},
	} {
		pod := &corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodRunning, ContainerStatuses: []corev1.ContainerStatus{{Name: "cinder-manage", State: c.own}}}}
		list := &pod.Status.ContainerStatuses
		if c.native {
			list = &pod.Status.InitContainerStatuses
		}
		*list = append(*list, corev1.ContainerStatus{Name: "mesh-proxy", State: c.sidecar})
		if got := sidecarReason(pod); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestEventReason(t *testing.T) {
	t.Parallel()
	event := func(reason, message string, ago time.Duration) corev1.Event {
		return corev1.Event{Reason: reason, Message: message, LastTimestamp: metav1.NewTime(noon.Add(-ago))}
	}
	for name, c := range map[string]struct {
		running bool
		events  []corev1.Event
		want    string
	}{
		"a probe says what is missing": {
			true, []corev1.Event{
				event("Unhealthy", "Readiness probe failed: no connection to the broker", time.Minute),
				event("Unhealthy", "Readiness probe failed: the storage does not answer\n", 0),
				event("FailedMount", "an earlier one", 0),
			}, "a pod is not ready: Readiness probe failed: the storage does not answer",
		},
		"the address of a pod is no news": {
			true, []corev1.Event{event("Unhealthy", `Readiness probe failed: Get "http://10.1.2.3:8776/healthcheck": connection refused`, 0)},
			`a pod is not ready: Readiness probe failed: Get "http://POD-IP:8776/healthcheck": connection refused`,
		},
		"an event of an earlier outage": {
			true, []corev1.Event{event("Unhealthy", "Readiness probe failed: no connection to the broker", 5*time.Minute)}, "",
		},
		"an export cannot be mounted": {
			false, []corev1.Event{
				event("FailedMount", `MountVolume.SetUp failed for volume "export" : rpc error: mount.nfs: Connection timed out`, time.Minute),
				event("FailedMount", "Unable to attach or mount volumes: unmounted volumes=[export]: timed out waiting for the condition", 0),
			}, `a pod cannot be started: MountVolume.SetUp failed for volume "export" : rpc error: mount.nfs: Connection timed out`,
		},
		"nothing happened yet": {false, []corev1.Event{event("Scheduled", "assigned", 0)}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			pod := &corev1.Pod{Name: "d-5b5cf8fb7c-x2x9z", Status: corev1.PodStatus{PodIPs: []corev1.PodIP{{IP: "10.1.2.3"}}}}
			if c.running {
				pod.Status.ContainerStatuses = []corev1.ContainerStatus{{State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}}
				pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionFalse, LastTransitionTime: metav1.NewTime(noon)}}
			}
			if got := eventReason(pod, c.events).Message; got != c.want {
				t.Errorf("got  %q\nwant %q", got, c.want)
			}
		})
	}
}

func TestPodReason_ReportsTheTimesOfATerminatingPod(t *testing.T) {
	t.Parallel()
	stopping := func(askedAgo time.Duration, grace int64) corev1.Pod {
		return corev1.Pod{
			DeletionTimestamp:          new(metav1.NewTime(noon.Add(time.Duration(grace)*time.Second - askedAgo))),
			DeletionGracePeriodSeconds: new(grace),
			Spec:                       corev1.PodSpec{NodeName: "node-7"},
		}
	}
	for name, c := range map[string]struct {
		pods []corev1.Pod
		want string
	}{
		"none stops":           {[]corev1.Pod{{}}, ""},
		"one stops":            {[]corev1.Pod{{}, stopping(5*time.Minute, 3600)}, "an old pod is terminating since 2026-01-01T11:55:00Z and may finish its work until 2026-01-01T12:55:00Z"},
		"the first one counts": {[]corev1.Pod{stopping(time.Minute, 3600), stopping(10*time.Minute, 900)}, "an old pod is terminating since 2026-01-01T11:50:00Z and may finish its work until 2026-01-01T12:05:00Z"},
		"its node is silent": {
			[]corev1.Pod{stopping(time.Hour, 900)},
			"a pod on node node-7 should have terminated by 2026-01-01T11:15:00Z but still exists; if that node has failed, power it off first and then taint it with node.kubernetes.io/out-of-service=nodeshutdown:NoExecute",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if got := TerminatingPod(c.pods, noon).Message; got != c.want {
				t.Errorf("got  %q\nwant %q", got, c.want)
			}
		})
	}
}

func TestPodReason_OmitsTheNameOfARefusedPod(t *testing.T) {
	t.Parallel()
	for message, want := range map[string]string{
		`pods "d-5b5cf8fb7c-x2x9z" is forbidden: no PriorityClass with name gold was found`:                                                      `pods "d" is forbidden: no PriorityClass with name gold was found`,
		`Error creating: pods "d-abcde" is forbidden: exceeded quota: small, requested: cpu=1,pods=1, used: cpu=3,pods=9, limited: cpu=3,pods=9`: `pods "d" is forbidden: exceeded quota: small, requested: cpu=1,pods=1, limited: cpu=3,pods=9`,
	} {
		if got := admissionError("d", message); got != want {
			t.Errorf("got  %q\nwant %q", got, want)
		}
	}
}

func TestExplain_ClassifiesTheCause(t *testing.T) {
	t.Parallel()
	pod := func(state corev1.ContainerState) corev1.Pod {
		return corev1.Pod{Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{State: state}}}}
	}
	unschedulable := corev1.Pod{Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Message: "no nodes"}}}}
	for want, pod := range map[Kind]corev1.Pod{
		Unschedulable:       unschedulable,
		ImagePull:           pod(waiting("ErrImagePull", "not found")),
		MountFailed:         pod(waiting("ContainerCreating", "")),
		Crashed:             pod(ended(1, "Error", "an earlier DBConnectionError\noslo_db.exception.DBError: access denied", 0)),
		DatabaseUnreachable: pod(ended(1, "Error", "oslo_db.exception.DBConnectionError: no route to host", 0)),
	} {
		events := func(*corev1.Pod) []corev1.Event { return []corev1.Event{{Reason: "FailedMount"}} }
		if got := Explain([]corev1.Pod{pod}, false, noon, events); got.Kind != want {
			t.Errorf("got %+v, want %s", got, want)
		}
	}
}

func TestPodReason_IgnoresACrashFromWhichThePodRecovered(t *testing.T) {
	t.Parallel()
	started := noon.Add(-2 * time.Minute)
	for unreadyAfter, want := range map[time.Duration]Kind{-time.Second: Crashed, time.Second: Crashed, time.Minute: ""} {
		pod := &corev1.Pod{Status: corev1.PodStatus{
			Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionFalse, LastTransitionTime: metav1.NewTime(started.Add(unreadyAfter))}},
			ContainerStatuses: []corev1.ContainerStatus{{
				State:                corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(started)}},
				LastTerminationState: ended(137, "Error", "no heartbeat", 2*time.Minute),
			}},
		}}
		if got := podReason(pod, noon); got.Kind != want {
			t.Errorf("unready %s after the restart: the cause is %+v, want the kind %q", unreadyAfter, got, want)
		}
	}
}
