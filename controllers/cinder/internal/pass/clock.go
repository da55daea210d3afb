// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pass

import "time"

// TargetNow returns the time by the clock of the target. Compare it, and not Now, with a time that the target has written.
func (p *Pass) TargetNow() time.Time { return p.Now().Add(p.ClockOffset()) }

// ClockOffset returns how far the clock of the target is ahead of Now. It is zero without a target.
func (p *Pass) ClockOffset() time.Duration {
	if p.Target == nil {
		return 0
	}
	return p.Target.ClockOffset()
}
