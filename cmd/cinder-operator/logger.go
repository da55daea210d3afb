// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"github.com/go-logr/logr"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	ctrlzap "sigs.k8s.io/controller-runtime/pkg/log/zap"
)

func newLogger(opts *ctrlzap.Options) logr.Logger {
	lazy := zap.WrapCore(func(core zapcore.Core) zapcore.Core { return lazyCore{core} })
	return ctrlzap.New(ctrlzap.UseFlagOptions(opts), ctrlzap.RawZapOpts(lazy))
}

// lazyCore encodes the values of a logger only when it writes a line. Each step of each pass has a
// logger of its own, and most write nothing.
type lazyCore struct{ zapcore.Core }

// With implements zapcore.Core.
func (c lazyCore) With(fields []zapcore.Field) zapcore.Core {
	return lazyCore{zapcore.NewLazyWith(c.Core, fields)}
}
