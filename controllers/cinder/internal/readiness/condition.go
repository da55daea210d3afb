// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package readiness

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

// Condition describes a condition that is True when nothing is missing.
type Condition struct {
	// Ready and Waiting are the reasons of the Type, and Message goes with Ready.
	Type, Ready, Waiting, Message string
}

// set sets the condition. missing says what the children wait for. note is appended to the message.
func (c Condition) set(p *pass.Pass, missing, note string) {
	if missing == "" {
		p.SetTrue(c.Type, c.Ready, pass.WithNote(c.Message, note))
		return
	}
	p.SetFalse(c.Type, c.Waiting, "%s", pass.WithNote(missing, note))
}

// Report sets the condition in its step. missing says what the children wait for. note is appended to the message.
func (c Condition) Report(p *pass.Pass, missing, note string) {
	if c.set(p, missing, note); missing != "" {
		WaitForPods(p)
	}
}

// WaitForPods asks for another pass, because pods are not ready. During an upgrade, the services of the later steps wait for them.
func WaitForPods(p *pass.Pass) {
	p.PollAfter(p.Intervals.DeploymentPolling)
	p.Facts.Waits = p.Facts.Waits || p.InRollingUpdate()
}

// Observer returns the observer of the condition. find says what is missing. A condition that stays True keeps the message of
// its step, which may have notes.
func (c Condition) Observer(find func(context.Context, *Children) (missing string, err error)) Observer {
	return Observer{c.Type, []string{c.Ready, c.Waiting, v1alpha1.ReasonStopping, v1alpha1.ReasonStopped}, func(ctx context.Context, children *Children) error {
		if children.Cinder.Status.Stop != nil {
			return nil
		}
		missing, err := find(ctx, children)
		if err != nil {
			return err
		}
		if missing != "" || !meta.IsStatusConditionTrue(*children.Conditions(), c.Type) {
			c.set(children.Pass, missing, "")
		}
		return nil
	}}
}

// InPlace returns the observer of a condition that needs only one child, with the name of the Cinder.
func (c Condition) InPlace(kind client.Object) Observer {
	return Observer{c.Type, []string{c.Ready, v1alpha1.ReasonPaused}, func(ctx context.Context, children *Children) error {
		child, _ := kind.DeepCopyObject().(client.Object)
		missing, err := children.Get(ctx, children.Cinder.Name, child)
		switch {
		case err != nil:
		case missing != "":
			SetMissing(children.Pass, c.Type, missing)
		case !meta.IsStatusConditionTrue(*children.Conditions(), c.Type):
			c.set(children.Pass, "", "")
		}
		return err
	}}
}

// SetMissing reports a missing child in a condition that has no reason for a wait.
func SetMissing(p *pass.Pass, typ, message string) {
	if p.Cinder.Paused() {
		p.SetFalse(typ, v1alpha1.ReasonPaused, "%s", message)
		return
	}
	p.SetUnknown(typ, v1alpha1.ReasonPending, message)
}
