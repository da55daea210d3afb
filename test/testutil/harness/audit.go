// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"bytes"
	"encoding/json"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/test/testutil/apiservers"
)

// Request is one line of an API server's audit log.
type Request struct {
	Stage string `json:"stage"`
	// StageTimestamp is the time when the response was complete.
	StageTimestamp string `json:"stageTimestamp"`
	Verb           string `json:"verb"`
	RequestURI     string `json:"requestURI"`
	UserAgent      string `json:"userAgent"`
	User           struct {
		Username string `json:"username"`
	} `json:"user"`
	ObjectRef struct {
		APIGroup    string `json:"apiGroup"`
		Resource    string `json:"resource"`
		Subresource string `json:"subresource"`
		Namespace   string `json:"namespace"`
		Name        string `json:"name"`
	} `json:"objectRef"`
	ResponseStatus struct {
		Code int `json:"code"`
	} `json:"responseStatus"`
}

// Mark is a position in the audit log of a cluster.
type Mark struct {
	cluster *Cluster
	offset  int64
}

func (c *Cluster) auditLog() string { return filepath.Join(c.lab.dir, "audit", c.Name+".log") }

// Mark returns the current end of the cluster's audit log.
func (c *Cluster) Mark(t testing.TB) Mark {
	t.Helper()
	end, err := apiservers.EndOfAuditLog(c.auditLog())
	if err != nil {
		t.Fatal(err)
	}
	return Mark{c, end}
}

// Requests returns the requests of the operator's account since the mark.
func (m Mark) Requests(t testing.TB) []Request {
	t.Helper()
	const user = "system:serviceaccount:" + SystemNamespace + ":" + account
	var out []Request
	if err := apiservers.ReadAuditLog(m.cluster.auditLog(), m.offset, func(event []byte) error {
		// Most events belong to other users. This check is much faster than parsing them.
		if !bytes.Contains(event, []byte(user)) {
			return nil
		}
		var r Request
		if err := json.Unmarshal(event, &r); err != nil {
			return err
		}
		if r.User.Username == user {
			out = append(out, r)
		}
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	return out
}

// Writes returns the requests since the mark that change an object. It omits Leases, access reviews
// and dry runs, because they change no object of a user.
func (m Mark) Writes(t testing.TB) []Request {
	t.Helper()
	return slices.DeleteFunc(m.Requests(t), func(r Request) bool {
		return !slices.Contains([]string{"create", "update", "patch", "delete", "deletecollection"}, r.Verb) ||
			r.ObjectRef.Resource == "leases" || strings.Contains(r.RequestURI, "dryRun=All") || strings.HasPrefix(r.ObjectRef.Resource, "selfsubject")
	})
}

// PodsListed returns the UIDs of the Jobs whose pods the operator listed. The operator may list the
// pods of a Job or of another workload, with a label selector and a limit.
//
// Any other request for pods fails the test, both in the namespace and across all namespaces. An
// informer for pods would cache every pod of a cluster.
func (m Mark) PodsListed(t testing.TB, namespace string) []types.UID {
	t.Helper()
	var jobs []types.UID
	for _, r := range m.Requests(t) {
		if r.ObjectRef.Resource != "pods" || r.ObjectRef.Namespace != "" && r.ObjectRef.Namespace != namespace {
			continue
		}
		uri, err := url.ParseRequestURI(r.RequestURI)
		if err != nil {
			t.Fatal(err)
		}
		query := uri.Query()
		if r.Verb != "list" || r.ObjectRef.Namespace != namespace || !query.Has("limit") || !query.Has("labelSelector") {
			t.Errorf("%s: %s %s", m.cluster.Name, r.Verb, r.RequestURI)
		} else if job, ok := strings.CutPrefix(query.Get("labelSelector"), batchv1.ControllerUidLabel+"="); ok {
			jobs = append(jobs, types.UID(job))
		}
	}
	return jobs
}

func contains(s, part string) bool { return strings.Contains(s, part) }
