// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package podstatus

import (
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// maxPodText is the maximum length of a text from a pod in a condition.
const maxPodText = 400

// These expressions find the parts of a message that change with each attempt. With them in a
// condition, every attempt would cause a status write.
var (
	generatedPodName = regexp.MustCompile(`pods? "[^"]+"`)
	// usedQuota is the current use of a quota by all pods.
	usedQuota = regexp.MustCompile(`, used: [^ ]*, limited: `)
	// logPrefix is the start of an oslo.log line: time, process, level, logger, request.
	logPrefix = regexp.MustCompile(`^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d[.,]\d+ \d+ (?:[A-Z]+ )?\S+(?: |$)(?:\[[^\]]*\] )?`)
	timestamp = regexp.MustCompile(`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d)?`)
	address   = regexp.MustCompile(`0x[0-9a-f]{4,}`)
	requestID = regexp.MustCompile(`req-[0-9a-f-]{36}`)
	// jsonField finds the error in a JSON line of oslo.log.
	jsonField = regexp.MustCompile(`"(?:error_summary|message)": "((?:[^"\\]|\\.)+)"`)
)

// databaseUnreachable finds the exception of oslo.db for a database that cannot be reached.
var databaseUnreachable = regexp.MustCompile(`\bDBConnectionError\b`)

// admissionError says why the API server rejected a pod, without the generated name of the pod.
func admissionError(owner, message string) string {
	message = strings.TrimPrefix(message, "Error creating: ")
	message = usedQuota.ReplaceAllString(message, ", limited: ")
	return generatedPodName.ReplaceAllString(message, `pods "`+owner+`"`)
}

// purgeBlockedByVolumes explains a failure of the purge that repeats every day until the user acts.
// The last line of the log does not say what to do.
const purgeBlockedByVolumes = "volumes still belong to a volume service that was removed from Cinder (foreign key volumes.service_uuid), " +
	"and each purge fails while they do: attach a CinderBackend under the name of the removed one again, or delete these volumes in Cinder"

// errorLine returns the line of a termination message that has the error. The message can be the
// end of the container's log.
func errorLine(pod *corev1.Pod, message string) string {
	if strings.Contains(message, "service_uuid") && strings.Contains(message, "foreign key constraint fails") {
		return purgeBlockedByVolumes
	}
	lines := strings.Split(message, "\n")
	for _, line := range slices.Backward(lines) {
		line := strings.TrimSpace(line)
		if found := jsonField.FindAllStringSubmatch(line, -1); len(found) > 0 {
			line = strings.ReplaceAll(found[len(found)-1][1], `\"`, `"`)
		}
		line = strings.TrimSpace(logPrefix.ReplaceAllString(line, ""))
		// SQLAlchemy ends an error with the statement, its parameters and a link.
		isDetail := strings.HasPrefix(line, "(Background on this error") || strings.HasPrefix(line, "[SQL: ") || strings.HasPrefix(line, "[parameters: ")
		if line == "" || isDetail {
			continue
		}
		return stablePodText(pod, line)
	}
	return ""
}

// stablePodText returns a text about a pod on one line, without the parts that differ for the next
// pod.
func stablePodText(pod *corev1.Pod, text string) string {
	own := []string{pod.Name, "the pod", string(pod.UID), "the pod"}
	for _, ip := range pod.Status.PodIPs {
		own = append(own, ip.IP, "POD-IP")
	}
	for i := 0; i < len(own); i += 2 {
		if own[i] != "" {
			text = strings.ReplaceAll(text, own[i], own[i+1])
		}
	}
	for _, moving := range []*regexp.Regexp{timestamp, address, requestID} {
		text = moving.ReplaceAllString(text, "...")
	}
	text = strings.Join(strings.Fields(text), " ")
	if len(text) > maxPodText {
		text = strings.ToValidUTF8(text[:maxPodText-3], "") + "..."
	}
	return text
}
