// src/build/shortcuts.ts adds this file to Go's runtime, and makes the scheduler call it.
package runtime

import _ "unsafe"

// The host charges for each reading of the clock, which is how it ends a step that switches goroutines forever.
const lockstepFreeReadings = 64

var (
	// The goroutine that waits for all others to block, and how often the scheduler has needed the time since then.
	lockstepWaiter   guintptr
	lockstepReadings int
	// The clock's latest reading, and the time of the next timer.
	lockstepNow, lockstepDue int64
)

// See awaitIdle in guest/bridge.
//
//go:linkname lockstepAwaitIdle
var lockstepAwaitIdle = lockstepPark

func lockstepPark() int64 {
	lockstepNow, lockstepReadings = nanotime(), 0
	lockstepWaiter.set(getg())
	gopark(nil, nil, waitReasonIOWait, traceBlockNet, 1)
	return lockstepDue
}

// lockstepWake returns the goroutine to run when there is no other.
func lockstepWake(due int64) *g {
	waiter := lockstepWaiter.ptr()
	lockstepWaiter, lockstepDue = 0, due
	casgstatus(waiter, _Gwaiting, _Grunnable)
	return waiter
}

// lockstepTime returns the time, or 0 if the scheduler should ask the host. During a step, only readings move the clock.
func lockstepTime() int64 {
	if lockstepReadings++; lockstepWaiter == 0 || lockstepReadings > lockstepFreeReadings {
		return 0
	}
	return lockstepNow
}
