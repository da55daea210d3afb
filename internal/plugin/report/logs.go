// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"

	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
)

// These limits keep the archive below 10 MB with 40 pods.
const (
	maxLogLines = 5000
	maxLogBytes = 1 << 20
	maxPods     = 40
	logTimeout  = 30 * time.Second
)

// logs adds the logs of the operator and of Cinder. It skips a log if the Secrets that the log may
// quote could not be read. The operator's logs may quote Secrets of the hub and of the target
// cluster.
func (c *collector) logs(ctx context.Context) {
	switch {
	case len(c.operator) == 0:
	case !c.secretsKnown || !c.hubSecretsKnown:
		c.unread = append(c.unread, "Logs of the operator: left out, because they may contain values of Secrets that could not be read")
	default:
		c.logsOf(ctx, c.hub, "hub/logs", c.operator, func(log string) string { return linesAbout(c.s, log) })
	}
	switch {
	case c.s.On == nil || len(c.s.Pods) == 0:
	case !c.secretsKnown:
		c.unread = append(c.unread, "ConfigMaps and logs of Cinder: left out, because they may contain values of Secrets that could not be read")
	default:
		c.logsOf(ctx, c.s.On, "target/logs", c.s.Pods, func(log string) string { return log })
	}
}

// readSecretsAgain adds the values that the Secrets have got while the bundle was collected.
func (c *collector) readSecretsAgain(ctx context.Context) {
	listed := slices.Clone(c.unread)
	c.unread = nil
	c.readSecrets(ctx)
	c.unread = slices.Concat(listed, slices.DeleteFunc(c.unread, func(line string) bool { return slices.Contains(listed, line) }))
}

// logsOf adds the part of each log that keep returns.
func (c *collector) logsOf(ctx context.Context, on *cli.Cluster, folder string, pods []corev1.Pod, keep func(log string) string) {
	cfg := rest.CopyConfig(on.Config)
	cfg.Timeout = logTimeout
	// A clientset with all API groups would add megabytes to the plugin.
	clients, err := corev1client.NewForConfig(cfg)
	if err != nil {
		c.missing("Logs on "+on.String(), err)
		return
	}
	if len(pods) > maxPods {
		c.unread = append(c.unread, fmt.Sprintf("Logs of %d more pods on %s: the archive is limited to the logs of %d pods", len(pods)-maxPods, on, maxPods))
		pods = pods[:maxPods]
	}
	for i := range pods {
		pod := &pods[i]
		for _, status := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
			if status.State.Waiting != nil && status.LastTerminationState.Terminated == nil {
				continue // the container has not run yet
			}
			for _, previous := range []bool{false, true} {
				if previous && status.RestartCount == 0 {
					continue
				}
				name := fmt.Sprintf("%s/%s_%s.log", folder, pod.Name, status.Name)
				if previous {
					name = strings.TrimSuffix(name, ".log") + "_previous.log"
				}
				text, err := readLog(ctx, clients, pod, status.Name, previous)
				if apierrors.IsForbidden(err) {
					// The account may read no logs on this cluster, so the other requests would
					// fail too. This is normal for the account of a registration.
					c.unread = append(c.unread, fmt.Sprintf("Logs on %s: %s. Pass your own context with --target-context", on, inspect.Short(err)))
					return
				}
				if err != nil {
					c.missing(fmt.Sprintf("Log of pod %s on %s", pod.Name, on), err)
					break
				}
				c.addText(name, keep(text))
			}
		}
	}
}

// readLog returns the end of a container's log.
func readLog(ctx context.Context, clients corev1client.CoreV1Interface, pod *corev1.Pod, container string, previous bool) (string, error) {
	body, err := clients.Pods(pod.Namespace).GetLogs(pod.Name, &corev1.PodLogOptions{
		Container: container, Previous: previous, Timestamps: true, TailLines: new(int64(maxLogLines)),
	}).Stream(ctx)
	if err != nil {
		return "", err
	}
	defer body.Close()
	return tail(body, maxLogBytes)
}

// tail returns the last bytes of r, at most the given number. It drops a first or last line that is
// cut, because the redaction would not recognize one half of a secret.
func tail(r io.Reader, most int) (string, error) {
	var kept []byte
	part := make([]byte, 64<<10)
	cut := false
	for {
		n, err := r.Read(part)
		kept = append(kept, part[:n]...)
		if len(kept) > 2*most {
			kept, cut = append([]byte(nil), kept[len(kept)-most:]...), true
		}
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return "", err
		}
	}
	if len(kept) > most {
		kept, cut = kept[len(kept)-most:], true
	}
	text := string(kept)
	if cut {
		_, text, _ = strings.Cut(text, "\n")
	}
	// The last line has no end if the container is still writing it. A text without any line end is
	// a message of the API server.
	if end := strings.LastIndexByte(text, '\n'); end >= 0 {
		text = text[:end+1]
	}
	return text, nil
}
