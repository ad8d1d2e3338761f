// src/build/lock-holders.ts adds this file to Go's runtime, and makes package sync call it.
package runtime

import (
	"internal/runtime/sys"
	"unsafe"
)

// They match EVENT in src/run/locks.ts.
const (
	LockstepAwaitsWriter = iota
	LockstepAwaitsReaders
	LockstepProceeds
	LockstepLocked
	LockstepUnlocks
	LockstepRLocked
	LockstepRUnlocks
)

//go:wasmimport lockstep lock
func lockstepHostLock(event uint32, lock uintptr, id uint32, goroutine, stack uintptr)

// LockstepLock tells the host what the running goroutine does with a lock. Only a recorded run listens, but every run
// makes the call, so that stacks grow at the same moments.
//
//go:noinline
func LockstepLock(event uint32, lock unsafe.Pointer) {
	gp := getg()
	lockstepHostLock(event, uintptr(lock), uint32(gp.goid), uintptr(unsafe.Pointer(gp)), sys.GetCallerSP())
}
