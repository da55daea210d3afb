// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pass

import (
	"context"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/secrettext"
)

const hidden = secrettext.Hidden

// These expressions find text that looks like a credential.
var (
	userInfo   = regexp.MustCompile(`://[^/\s@"']+@`)
	assignment = regexp.MustCompile(`(?i)((?:password|passwd|secret|token|credential)s?["']?\s*[=:]\s*["']?)([^\s"',;&)]+)`)
)

// redactor returns a function that removes credentials from a text: those in the Secrets of this
// Cinder, and everything that looks like one. If the Secrets cannot be read, it returns an error,
// and the text must not be used.
func (p *Pass) redactor(ctx context.Context) (func(string) string, error) {
	var list corev1.SecretList
	if err := p.Scope.List(ctx, &list, nil); err != nil {
		return nil, err
	}
	var secrets []string
	for i := range list.Items {
		secrets = append(secrets, secretsInData(list.Items[i].Data)...)
	}
	return func(text string) string { return redact(text, secrets) }, nil
}

// secretsInData returns the credentials in a Secret of the operator.
func secretsInData(data map[string][]byte) (secrets []string) {
	for key, value := range data {
		// The shares file has one line, like a password. Messages must be able to name its export.
		if key != render.KeyShares {
			secrets = slices.Concat(secrets, secretsIn(string(value)), secrettext.InFile(key, string(value)))
		}
	}
	return secrets
}

func redact(text string, secrets []string) string {
	if text == "" {
		return "" // most messages of a pod are empty, and the replacer is costly
	}
	text = secrettext.Replacer(secrets).Replace(text)
	text = userInfo.ReplaceAllString(text, "://"+hidden+"@")
	return assignment.ReplaceAllStringFunc(text, func(match string) string {
		parts := assignment.FindStringSubmatch(match)
		if parts[2] == "YES" || parts[2] == "NO" {
			return match // MySQL says whether a password was sent
		}
		return parts[1] + hidden
	})
}

// secretsIn returns the credentials in a value of a Secret, in each form that a message can quote:
// the value itself, the password of a URL, a cephx key.
func secretsIn(value string) []string {
	out := []string{conf.KeyringKey(value)}
	// A password may end with a line break. Any other value with several lines is a file.
	if !strings.Contains(strings.TrimSpace(value), "\n") {
		out = append(out, secrettext.InOption("", value)...)
	}
	return slices.DeleteFunc(out, func(s string) bool { return len(s) < secrettext.Shortest })
}

// redactPod removes credentials from the messages in a pod's status.
func redactPod(pod *corev1.Pod, hide func(string) string) {
	s := &pod.Status
	s.Message = hide(s.Message)
	for i := range s.Conditions {
		s.Conditions[i].Message = hide(s.Conditions[i].Message)
	}
	for _, list := range [][]corev1.ContainerStatus{s.InitContainerStatuses, s.ContainerStatuses} {
		for i := range list {
			for _, state := range []*corev1.ContainerState{&list[i].State, &list[i].LastTerminationState} {
				if state.Waiting != nil {
					state.Waiting.Message = hide(state.Waiting.Message)
				}
				if state.Terminated != nil {
					state.Terminated.Message = hide(state.Terminated.Message)
				}
			}
		}
	}
}
