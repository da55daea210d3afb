// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package podstatus

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// maxSchedulerReasons is the maximum number of scheduler reasons in a condition.
const maxSchedulerReasons = 3

var (
	// noNodeAvailable is the start of a scheduler message, with the number of nodes.
	noNodeAvailable = regexp.MustCompile(`^0/(\d+) nodes are available: `)
	// nodesPerReason is the number of nodes before each reason.
	nodesPerReason = regexp.MustCompile(`(?:^|, )(\d+) `)
	// ofNone finds a negative reason that applies to all nodes, to rephrase it.
	ofNone = regexp.MustCompile(`^all did(?:n't| not) (match|satisfy|have|find) `)
	verbs  = map[string]string{"match": "matches", "satisfy": "satisfies", "have": "has", "find": "finds"}
)

// unschedulable says why no node accepts a pod. The scheduler counts the nodes for each reason.
// These numbers change all the time, so the message only distinguishes all nodes from some. It
// omits the text about preemption, which names no cause.
func unschedulable(message string) string {
	head := noNodeAvailable.FindStringSubmatch(message)
	if head == nil {
		return message
	}
	text, _, _ := strings.Cut(message[len(head[0]):], ". ")
	text = strings.TrimSuffix(text, ".")
	found := nodesPerReason.FindAllStringSubmatchIndex(text, -1)
	if found == nil {
		return text // one reason for the pod itself, such as a missing volume claim
	}
	var all, some []string
	for i, at := range found {
		end := len(text)
		if i+1 < len(found) {
			end = found[i+1][0]
		}
		if reason := text[at[1]:end]; text[at[2]:at[3]] == head[1] {
			all = append(all, nodesClause("all", reason))
		} else {
			some = append(some, nodesClause("some", reason))
		}
	}
	reasons := all
	if len(all) == 0 {
		reasons = some
	}
	slices.SortFunc(reasons, func(a, b string) int {
		return cmp.Or(cmp.Compare(reasonOrder(a), reasonOrder(b)), cmp.Compare(a, b))
	})
	if len(reasons) > maxSchedulerReasons {
		reasons = append(reasons[:maxSchedulerReasons], "and there are other reasons")
	}
	return strings.Join(reasons, ", ")
}

// nodesClause turns a reason into a clause.
func nodesClause(subject, reason string) string {
	if of, ok := strings.CutPrefix(reason, "node(s) "); ok {
		return ofNone.ReplaceAllStringFunc(subject+" "+of, func(s string) string {
			return "none " + verbs[ofNone.FindStringSubmatch(s)[1]] + " "
		})
	}
	if resource, ok := strings.CutPrefix(reason, "Insufficient "); ok {
		return subject + " have too little " + resource
	}
	if reason == "Too many pods" {
		return subject + " have too many pods"
	}
	return reason + " (" + subject + " nodes)"
}

// reasonOrder sorts taints and cordoned nodes last, because most clusters have nodes that are not
// meant for Cinder.
func reasonOrder(reason string) int {
	if strings.Contains(reason, "taint") || strings.HasSuffix(reason, "were unschedulable") {
		return 1
	}
	return 0
}
