// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pipeline

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

// Pass is the state that the steps of one reconcile share.
type Pass[P any] interface {
	// Object is the working copy of the resource. Steps set status fields on it.
	Object() client.Object
	// Conditions is the working condition list of Object.
	Conditions() *[]metav1.Condition
	// RequeueAfter is the shortest requeue interval that a step asked for without ending the pass,
	// or zero.
	RequeueAfter() time.Duration
	// Fork returns a deep copy for one of the parallel steps.
	Fork() P
}

// Step is one step of a reconcile.
type Step[P any] struct {
	// Name labels the step in metrics and logs.
	Name string
	// Condition is the type of the condition that the step sets.
	Condition string
	// Run executes the step. In a sequential step, a result that is not zero ends the pass. A step
	// that only needs another pass later sets the interval on the pass instead.
	Run func(ctx context.Context, pass P) (ctrl.Result, error)
	// StopsOnError reports whether an error of this sequential step ends the pass, because later
	// steps need its outcome. If it returns false, the later steps run, and Engine.Run returns the
	// error at the end. Without this function, every error ends the pass.
	StopsOnError func(pass P) bool
}

// Engine runs the steps over one pass.
type Engine[P Pass[P]] struct {
	// Sequential steps run in order. The pass ends at the first result that is not zero, and at an
	// error of a step that stops on errors.
	Sequential []Step[P]
	// Parallel steps run at the same time, after all sequential steps. Each gets a copy of the
	// pass, and may set only its own condition.
	Parallel []Step[P]
	// OnError is called first when a step fails. If it returns true, the error is handled: the
	// engine neither changes the step's condition nor returns the error, and the pass ends with the
	// returned result.
	OnError func(pass P, step string, err error) (ctrl.Result, bool)
	// Metrics may be nil.
	Metrics *Metrics
}

// Run executes the steps, and returns the shortest requeue interval that any of them asked for. It
// returns the errors of all steps joined, and then a zero result. It does not write the status.
func (e *Engine[P]) Run(ctx context.Context, pass P) (ctrl.Result, error) {
	res, err := e.runSequential(ctx, pass)
	if err != nil {
		// controller-runtime ignores a result beside an error, and logs a warning each time.
		return ctrl.Result{}, err
	}
	return shorterRequeue(res, ctrl.Result{RequeueAfter: pass.RequeueAfter()}), nil
}

func (e *Engine[P]) runSequential(ctx context.Context, pass P) (ctrl.Result, error) {
	var errs []error
	for _, step := range e.Sequential {
		res, err := e.runStep(ctx, step, pass)
		if err != nil {
			cause := err
			stops := step.StopsOnError == nil || step.StopsOnError(pass)
			res, err = e.reportError(pass, pass, step, err)
			if err != nil && !stops {
				errs = append(errs, err)
				continue
			}
			LogEarlyEnd(ctx, step.Name, cause.Error())
			return res, errors.Join(append(errs, err)...)
		}
		if !res.IsZero() {
			cause := "later steps must wait"
			if c := meta.FindStatusCondition(*pass.Conditions(), step.Condition); c != nil {
				cause = c.Reason + ": " + c.Message
			}
			LogEarlyEnd(ctx, step.Name, cause)
			return res, errors.Join(errs...)
		}
	}
	res, err := e.runParallel(ctx, pass)
	return res, errors.Join(append(errs, err)...)
}

// LogEarlyEnd writes the log line that explains why a pass did not do all of its work. The step is
// empty if no step is the cause.
func LogEarlyEnd(ctx context.Context, step, cause string) {
	log.FromContext(ctx).V(1).Info("The pass ends early", "step", step, "cause", cause)
}

type stepResult[P any] struct {
	pass P
	res  ctrl.Result
	err  error
}

func (e *Engine[P]) runParallel(ctx context.Context, pass P) (ctrl.Result, error) {
	outcomes := make([]stepResult[P], len(e.Parallel))
	for i := range outcomes {
		outcomes[i].pass = pass.Fork()
	}
	var wg sync.WaitGroup
	for i, step := range e.Parallel {
		wg.Go(func() {
			o := &outcomes[i]
			o.res, o.err = e.runStep(ctx, step, o.pass)
		})
	}
	wg.Wait()
	var res ctrl.Result
	var errs []error
	for i, step := range e.Parallel {
		o := outcomes[i]
		if o.err == nil {
			copyCondition(pass, o.pass, step.Condition)
		} else {
			// The step may have set its condition only partly, so the error replaces it.
			o.res, o.err = e.reportError(pass, o.pass, step, o.err)
		}
		res = shorterRequeue(shorterRequeue(res, o.res), ctrl.Result{RequeueAfter: o.pass.RequeueAfter()})
		errs = append(errs, o.err)
	}
	return res, errors.Join(errs...)
}

// reportError sets the condition of a failed step in the original pass. The step ran on stepCopy.
func (e *Engine[P]) reportError(pass, stepCopy P, step Step[P], err error) (ctrl.Result, error) {
	if e.OnError != nil {
		if res, handled := e.OnError(pass, step.Name, err); handled {
			return res, nil
		}
	}
	e.Metrics.countError(step.Name, step.Condition)
	SetUnknown(pass.Conditions(), stepCopy.Object().GetGeneration(), step.Condition, ReasonReconcileError, err.Error())
	return ctrl.Result{}, fmt.Errorf("%s: %w", step.Name, err)
}

// runStep executes one step. It turns a panic into an error: in the goroutine of a parallel step, a
// panic would end the process.
func (e *Engine[P]) runStep(ctx context.Context, step Step[P], pass P) (res ctrl.Result, err error) {
	start := time.Now()
	defer func() {
		e.Metrics.observeDuration(step.Name, time.Since(start).Seconds())
		if r := recover(); r != nil {
			log.FromContext(ctx).Error(fmt.Errorf("%v", r), "step panicked", "step", step.Name, "stack", string(debug.Stack()))
			res, err = ctrl.Result{}, fmt.Errorf("panic: %v", r)
		}
	}()
	return step.Run(log.IntoContext(ctx, log.FromContext(ctx).WithValues("step", step.Name)), pass)
}

func copyCondition[P Pass[P]](into, from P, typ string) {
	if c := meta.FindStatusCondition(*from.Conditions(), typ); c != nil {
		SetCondition(into.Conditions(), c.ObservedGeneration, typ, c.Status, c.Reason, c.Message)
	}
}

func shorterRequeue(a, b ctrl.Result) ctrl.Result {
	switch {
	case a.IsZero():
		return b
	case b.IsZero():
		return a
	case b.RequeueAfter < a.RequeueAfter:
		return b
	}
	return a
}
