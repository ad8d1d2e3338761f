// src/build/goroutine-order.ts adds this file to Go's runtime, and makes the scheduler call it.
package runtime

import _ "unsafe"

// Two goroutines that keep waking each other would starve the rest. Native Go ends their time slice by the clock.
const lockstepTurnsInSlice = 256

// See newestFirstPercent in guest/bridge.
//
//go:linkname lockstepNewestFirstPercent
var lockstepNewestFirstPercent uint32 = 100

var lockstepSlice, lockstepTurns uint32

// lockstepRunsNext reports whether a goroutine that has just become ready goes before the others.
//
//go:noinline
func lockstepRunsNext(pp *p) bool {
	if lockstepSlice != pp.schedtick {
		lockstepSlice, lockstepTurns = pp.schedtick, 0
	}
	lockstepTurns++
	return lockstepTurns <= lockstepTurnsInSlice && cheaprandn(100) < lockstepNewestFirstPercent
}
