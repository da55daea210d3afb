// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package remote

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters/internal/registration"
	"c5c3.io/cinder-operator/clusters/target"
)

// ConnectionState is the state of the connection to a registered cluster. Its values are reasons of
// the condition Connected.
type ConnectionState string

// The states of a connection.
const (
	StateConnecting   ConnectionState = "Connecting"
	StateConnected    ConnectionState = "Connected"
	StateUnreachable  ConnectionState = "Unreachable"
	StateUnauthorized ConnectionState = "Unauthorized"
	StateSyncFailed   ConnectionState = "CacheSyncFailed"
)

// Status describes a registered cluster at one moment. It never changes, so readers need no lock.
type Status struct {
	Registration *registration.Parsed
	State        ConnectionState
	// Conn is set in StateConnected and nil in every other state.
	Conn *Connection
	// Attempted is true after the first attempt to connect has succeeded or failed.
	Attempted bool
	// Cause describes the fault of a lost connection, and remedy what the user must do about it.
	// remedy is empty if the usual advice fits. since is the start of the outage.
	Cause, remedy string
	since         time.Time

	name      string
	opts      *Options
	graceEnds time.Time // zero while the first attempt waits for its turn
	// resumed is true if an earlier process was connected, and the cluster has answered this one. The grace
	// period then lasts until the first attempt ends, because a busy operator fills its caches slowly.
	resumed  *atomic.Bool
	lastInfo *ClusterInfo // of the last connection, or nil
}

// ClusterInfo holds the facts that a TargetCluster still shows after the connection is lost.
type ClusterInfo struct {
	Version      string
	capabilities v1alpha1.TargetClusterCapabilities
	permissions  *accountPermissions // nil if no review has succeeded
}

// Info returns the facts of the current or the last connection, or nil if there never was one.
func (st *Status) Info() *ClusterInfo {
	if c := st.Conn; c != nil {
		return &ClusterInfo{c.version, c.Served().Capabilities, c.permissions.Load()}
	}
	return st.lastInfo
}

// IsLost reports whether the connection was lost or could not be made.
func (st *Status) IsLost() bool { return st.Conn == nil && st.State != StateConnecting }

// withConnection returns the status of a connected cluster, or of a connecting one if conn is nil.
func (st *Status) withConnection(conn *Connection) Status {
	next := *st
	next.lastInfo, next.Conn, next.State, next.Cause, next.remedy = st.Info(), conn, StateConnecting, "", ""
	if conn != nil {
		next.State = StateConnected
	}
	return next
}

// IsStarting reports whether the first attempt to connect waits or runs, and its grace period has not ended.
func (st *Status) IsStarting() bool {
	resumed := st.resumed != nil && st.resumed.Load()
	inGrace := st.graceEnds.IsZero() || time.Now().Before(st.graceEnds) || resumed
	return st.Registration.Refusal == nil && !st.Attempted && inGrace
}

// DropsDuplicate reports whether the message of Connected in tc names a duplicate other than the given one.
// Describe would remove that name.
func (st *Status) DropsDuplicate(tc *v1alpha1.TargetCluster, duplicate string) bool {
	stored := meta.FindStatusCondition(tc.Status.Conditions, v1alpha1.ConditionConnected)
	if st.Conn == nil || stored == nil || stored.Status != metav1.ConditionTrue {
		return false
	}
	return stored.Message != st.connectedCondition("").Message && stored.Message != st.connectedCondition(duplicate).Message
}

// checkRefusal returns an error if the registration is refused.
func (st *Status) checkRefusal() error {
	switch parsed := st.Registration; {
	case parsed.Refusal == nil:
		return nil
	case parsed.Refusal.Reason == v1alpha1.ReasonKubeconfigMissing && parsed.Source == v1alpha1.TargetClusterSourceClusterAPI:
		return target.NoKubeconfig(st.name, parsed.Refusal.String(), parsed.ObjectName())
	default:
		return target.Refused(st.name, parsed.Refusal.String(), parsed.ObjectName())
	}
}

// Admit returns an error if the registration does not let custom resources of hubNamespace create
// children in namespace of the cluster.
//
// hasChildren says that the custom resource has children there already. It then needs no list of allowed
// namespaces, but a list that exists applies to it too.
func (st *Status) Admit(hubNamespace, namespace string, hasChildren bool) error {
	needsList := st.opts.RequireAllowedNamespaces && !hasChildren
	switch parsed := st.Registration; {
	case parsed.Namespaced && hubNamespace != parsed.Ref.Namespace:
		return target.ClusterOfAnotherNamespace(st.name, hubNamespace)
	case parsed.Refusal != nil:
		return st.checkRefusal()
	case needsList && parsed.Reg.AllowedNamespaces == nil:
		return target.NoAllowedNamespaces(st.name, hubNamespace, allowedListName(parsed))
	case !parsed.Reg.Allows(hubNamespace, needsList):
		return target.NamespaceNotAllowed(st.name, hubNamespace, parsed.ObjectName())
	case !parsed.Reg.AllowsTarget(hubNamespace, namespace):
		list := parsed.ListName(v1alpha1.RegistrationKeyAllowedTargetNamespaces, v1alpha1.AnnotationAllowedTargetNamespaces)
		return target.NamespaceNotAllowedAsTarget(st.name, namespace, fmt.Sprintf("add %s=%s to %s", hubNamespace, namespace, list))
	case namespace != "" && namespace == parsed.AccountNamespace:
		return target.NamespaceReserved(st.name, fmt.Sprintf("namespace %q of target cluster %q", namespace, st.name), "the operator's ServiceAccount")
	}
	return nil
}

func allowedListName(parsed *registration.Parsed) string {
	return parsed.ListName(v1alpha1.RegistrationKeyAllowedNamespaces, v1alpha1.AnnotationAllowedNamespaces)
}

// OpensAsTarget reports whether the registration allows a namespace as spec.targetNamespace for any Cinder.
func (st *Status) OpensAsTarget(namespace string) bool {
	parsed := st.Registration
	return parsed.Reg != nil && namespace != parsed.AccountNamespace && slices.Contains(parsed.Reg.TargetNamespaces(), namespace)
}

// serves reports whether the operator may watch the objects of users in a namespace of the cluster.
func (st *Status) serves(namespace string, hasChildren bool) bool {
	if st.opts.Namespace != "" && st.opts.Namespace != namespace {
		return false
	}
	open := st.OpensAsTarget(namespace) || st.Admit(namespace, namespace, hasChildren) == nil
	return open && st.Registration.Reg.Covers(namespace)
}

// Resolve returns the cluster for children in one of its namespaces. It does not call Admit. Every
// error is an *UnavailableError.
func (st *Status) Resolve(namespace string) (target.Target, error) {
	err := st.checkRefusal()
	switch {
	case err != nil:
	case !st.Registration.Reg.Covers(namespace):
		err = target.NamespaceNotServed(st.name, namespace, st.Registration.ObjectName())
	case st.IsStarting():
		err = target.Connecting(st.name, target.CauseNotKnownYet, "waiting for "+st.Registration.Reg.Host(), nil)
	case st.State == StateUnauthorized:
		err = target.Unavailable(st.name, target.CauseUnauthorized, st.since, st.Cause, st.remedy, nil)
	case st.IsLost():
		err = target.Unavailable(st.name, target.CauseUnreachable, st.since, st.Cause, st.remedy, nil)
	case st.Conn == nil, !st.Conn.reg.Covers(namespace): // a new namespace needs a new connection
		err = target.Connecting(st.name, target.CauseConnecting, "waiting for "+st.Registration.Reg.Host(), nil)
	default:
		err = st.Conn.Check()
	}
	if err != nil {
		return nil, err
	}
	return st.Conn, nil
}

// Describe writes owner, labels and status of tc. duplicate names another registration that leads
// to the same cluster, or is empty. Describe returns false if tc must keep its status for now.
func (st *Status) Describe(tc *v1alpha1.TargetCluster, duplicate string) bool {
	parsed := st.Registration
	if st.IsStarting() && len(tc.Status.Conditions) > 0 {
		return false // the status from before the restart is probably still correct
	}
	reviewed := meta.FindStatusCondition(StoredConditions(tc, parsed), v1alpha1.ConditionPermitted)
	tc.OwnerReferences = []metav1.OwnerReference{{
		APIVersion: parsed.Ref.APIVersion, Kind: parsed.Ref.Kind, Name: parsed.Ref.Name, UID: parsed.Ref.UID,
	}}
	if parsed.Namespaced {
		tc.OwnerReferences = nil
	}
	tc.Labels = maps.Clone(parsed.Labels)
	status := &tc.Status
	status.Source, status.Server, status.Namespaces, status.AllowedNamespaces, status.Admits = parsed.Source, "", nil, nil, ""
	status.HostAccessNamespaces, status.AllowedTargetNamespaces = nil, nil
	status.Credential = st.credential(status.Credential)
	if parsed.Reg != nil {
		status.Server = parsed.Reg.Host()
		status.Namespaces = slices.Clone(parsed.Reg.Namespaces)
		status.AllowedNamespaces = slices.Clone(parsed.Reg.AllowedNamespaces)
		status.HostAccessNamespaces = slices.Clone(parsed.Reg.HostAccessNamespaces)
		status.AllowedTargetNamespaces = slices.Clone(parsed.Reg.AllowedTargetNamespaces)
		status.Admits = parsed.Reg.AllowedSummary(st.opts.RequireAllowedNamespaces)
	}
	info := st.Info()
	if info != nil {
		status.KubernetesVersion, status.Capabilities = info.Version, &info.capabilities
		if info.permissions != nil {
			status.MissingPermissions = slices.Clone(info.permissions.missing)
		}
	}
	accepted, connected := acceptedCondition(parsed), st.connectedCondition(duplicate)
	// Ready does not depend on Permitted: the account may lack permissions that no Cinder needs.
	ready := condition(metav1.ConditionTrue, v1alpha1.ReasonAllReady, "Cinders can be created on the cluster")
	if accepted.Status != metav1.ConditionTrue {
		ready = accepted
	} else if connected.Status != metav1.ConditionTrue {
		ready = connected
	} else if status.Admits == v1alpha1.AdmitsNone {
		ready.Message = "Only Cinders that have children on the cluster can use it; write the namespaces that may use it into " + allowedListName(parsed)
	}
	permitted := permittedCondition(info)
	if info == nil && reviewed != nil && reviewed.Status != metav1.ConditionUnknown {
		permitted = *reviewed // as during any outage, the last review stays
	}
	if parsed.Refusal != nil {
		connected = condition(metav1.ConditionUnknown, v1alpha1.ReasonPending, "The registration is refused")
		permitted = connected
	}
	accepted.Type, connected.Type, permitted.Type, ready.Type = v1alpha1.ConditionAccepted, v1alpha1.ConditionConnected, v1alpha1.ConditionPermitted, v1alpha1.ConditionReady
	for _, c := range []metav1.Condition{accepted, connected, permitted, ready} {
		c.ObservedGeneration = tc.Generation
		meta.SetStatusCondition(&status.Conditions, c)
	}
	return true
}

// StoredConditions returns the conditions of tc if they describe this registration. tc may be nil.
func StoredConditions(tc *v1alpha1.TargetCluster, parsed *registration.Parsed) []metav1.Condition {
	if tc != nil && parsed.Namespaced && len(tc.OwnerReferences) == 0 {
		return tc.Status.Conditions
	}
	if tc == nil || len(tc.OwnerReferences) == 0 || tc.OwnerReferences[0].UID != parsed.Ref.UID {
		return nil
	}
	return tc.Status.Conditions
}

func condition(status metav1.ConditionStatus, reason, message string) metav1.Condition {
	return metav1.Condition{Status: status, Reason: reason, Message: message}
}

func acceptedCondition(parsed *registration.Parsed) metav1.Condition {
	c := condition(metav1.ConditionTrue, v1alpha1.ReasonAccepted, "The registration is usable")
	if parsed.Refusal != nil {
		c = condition(metav1.ConditionFalse, parsed.Refusal.Reason, parsed.Refusal.Detail())
	} else if warning := parsed.UnknownKeysWarning(); warning != "" {
		c.Message += "; " + warning
	}
	if parsed.Ignored.Name != "" {
		c.Message += "; the " + registration.ObjectName(parsed.Ignored) + " of the same name is ignored"
	}
	return c
}

func (st *Status) connectedCondition(duplicate string) metav1.Condition {
	switch reason := string(st.State); {
	case st.State == StateConnecting:
		return condition(metav1.ConditionUnknown, reason, "Waiting for the first answer of the API server")
	case st.IsLost():
		lost := condition(metav1.ConditionFalse, reason, strings.TrimSuffix(st.Cause+"; "+st.remedy, "; "))
		lost.LastTransitionTime = metav1.NewTime(st.since).Rfc3339Copy() // the next process continues from it
		return lost
	case duplicate != "":
		return condition(metav1.ConditionTrue, reason, "The API server answers; it is the same cluster as "+duplicate)
	default:
		return condition(metav1.ConditionTrue, reason, "The API server answers")
	}
}

func permittedCondition(info *ClusterInfo) metav1.Condition {
	const remedy = ". Grant them on the cluster; the operator notices this automatically"
	switch {
	case info == nil || info.permissions == nil:
		return condition(metav1.ConditionUnknown, v1alpha1.ReasonPending, "The operator has not checked the permissions of the registered account yet")
	case info.permissions.truncated:
		return condition(metav1.ConditionFalse, v1alpha1.ReasonPermissionsMissing, "The registered account lacks permissions: status.missingPermissions shows some of them"+remedy)
	case len(info.permissions.missing) > 0:
		return condition(metav1.ConditionFalse, v1alpha1.ReasonPermissionsMissing, "The registered account lacks permissions: see status.missingPermissions"+remedy)
	}
	return condition(metav1.ConditionTrue, v1alpha1.ReasonPermitted, "The registered account has all required permissions")
}
