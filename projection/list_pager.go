// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/clusters"
)

// Limits for one live read over all its pages and kinds. A faulty cluster can return pages without
// end, and each read occupies a worker and keeps its results in memory.
const (
	// listPage is the number of objects that one list request asks for.
	listPage = 500
	// readTimeout is the default for Options.ReadTimeout.
	readTimeout = time.Minute
	// readBytes is the maximum size of all pages together. keptBytes is the maximum size of the
	// results that are kept from them.
	readBytes = 256 << 20
	keptBytes = 32 << 20
	// pageCost is the minimum that a page counts against readBytes, so that an endless list of
	// empty pages also reaches the limit. A full page is larger.
	pageCost = 64 << 10
	// tokenLimit is the maximum length of a continue token, which becomes part of a URL.
	tokenLimit = 8 << 10
)

var (
	// ErrListTooLong means that the lists of a cluster exceed the limits for one live read.
	ErrListTooLong = errors.New("the lists of the cluster exceed the operator's limits")
	// ErrBusy means that another read of several pages is running for the same cluster. The caller
	// should try again later.
	ErrBusy = errors.New("the operator is already reading another long list of the cluster")
)

// listPager reads lists page by page within the limits of one live read.
type listPager struct {
	bytes int64
	// beforeNextPage is called before each page except the first. An error stops the read.
	beforeNextPage func() error
}

// newListPager starts a live read. The returned context ends at the read timeout.
func (p *Projector) newListPager(ctx context.Context) (context.Context, *listPager, context.CancelFunc) {
	late := fmt.Errorf("%w: it stopped after %s", ErrListTooLong, p.readTimeout)
	ctx, cancel := context.WithTimeoutCause(ctx, p.readTimeout, late)
	return ctx, &listPager{bytes: readBytes, beforeNextPage: func() error { return nil }}, cancel
}

// newExclusiveListPager is newListPager for callers that run on a reconcile worker. It allows one
// read of several pages per cluster at a time; others get ErrBusy. So a cluster with endless lists
// cannot occupy more than one worker.
func (p *Projector) newExclusiveListPager(ctx context.Context, t clusters.Target) (context.Context, *listPager, context.CancelFunc) {
	ctx, r, cancel := p.newListPager(ctx)
	holds := false
	r.beforeNextPage = func() error {
		if holds {
			return nil
		}
		if _, busy := p.longLists.LoadOrStore(t.UID(), true); busy {
			return ErrBusy
		}
		holds = true
		return nil
	}
	return ctx, r, func() {
		if holds {
			p.longLists.Delete(t.UID())
		}
		cancel()
	}
}

// timeoutError returns the cause of the timeout if the read timeout has passed, and err otherwise.
// The error of the interrupted request contains the continue token, which would make each message
// different.
func timeoutError(ctx context.Context, err error) error {
	if cause := context.Cause(ctx); err != nil && errors.Is(cause, ErrListTooLong) {
		return cause
	}
	return err
}

// count subtracts the size of a page from the limit.
func (r *listPager) count(page client.ObjectList) error {
	n := int64(pageCost)
	if sized, ok := page.(interface{ Size() int }); ok {
		n = max(n, int64(sized.Size()))
	}
	if r.bytes -= n; r.bytes < 0 {
		return fmt.Errorf("%w: it stopped after %d MiB", ErrListTooLong, readBytes>>20)
	}
	if len(page.GetContinue()) > tokenLimit {
		return fmt.Errorf("%w: a continue token has more than %d KiB", ErrListTooLong, tokenLimit>>10)
	}
	return nil
}

// checkKept fails if the size of the kept results exceeds keptBytes.
func checkKept(bytes int64) error {
	if bytes > keptBytes {
		return fmt.Errorf("%w: the result alone has more than %d MiB", ErrListTooLong, keptBytes>>20)
	}
	return nil
}

// eachPage reads a list live and calls each for every page. Each page needs a new list object,
// because decoding merges into existing content.
func eachPage[L client.ObjectList](ctx context.Context, r *listPager, t clusters.Target, empty L, each func(L) error, opts ...client.ListOption) error {
	next := ""
	for {
		page, ok := empty.DeepCopyObject().(L)
		if !ok {
			return fmt.Errorf("copy of %T is of another type", empty)
		}
		err := t.APIReader().List(ctx, page, append(slices.Clip(opts), client.Limit(listPage), client.Continue(next))...)
		if err == nil {
			err = r.count(page)
		}
		if err == nil {
			err = each(page)
		}
		if err != nil {
			return timeoutError(ctx, err)
		}
		if next = page.GetContinue(); next == "" {
			return nil
		}
		if err := r.beforeNextPage(); err != nil {
			return err
		}
	}
}

// eachMetadata is eachPage for a kind, but reads only the metadata and calls each for every object.
func eachMetadata(ctx context.Context, r *listPager, t clusters.Target, gvk schema.GroupVersionKind, each func(*metav1.PartialObjectMetadata) error, opts ...client.ListOption) error {
	empty := &metav1.PartialObjectMetadataList{}
	empty.SetGroupVersionKind(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
	return eachPage(ctx, r, t, empty, func(page *metav1.PartialObjectMetadataList) error {
		for i := range page.Items {
			page.Items[i].SetGroupVersionKind(gvk)
			if err := each(&page.Items[i]); err != nil {
				return err
			}
		}
		return nil
	}, opts...)
}
