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
	switch address := uint32(uintptr(lock)); event {
	case LockstepLocked:
		lockstepHolderOf(gp).add(address)
	case LockstepRLocked:
		lockstepHolderOf(gp).add(address | lockstepShared)
	case LockstepUnlocks:
		lockstepHolderOf(gp).remove(address)
	case LockstepRUnlocks:
		lockstepHolderOf(gp).remove(address | lockstepShared)
	}
	lockstepHostLock(event, uintptr(lock), uint32(gp.goid), uintptr(unsafe.Pointer(gp)), sys.GetCallerSP())
}

// lockstepHolder has a goroutine's latest locks, for guest/bridge/map_users.go. Those only choose when to pause. So it
// does no harm that a lock stays here if another goroutine unlocks it.
type lockstepHolder struct {
	id    uint64
	locks [4]uint32
}

const lockstepShared = 1

// The runtime reuses goroutines, but gives each a new id.
func lockstepHolderOf(gp *g) *lockstepHolder {
	if gp.lockstepHolder.id != gp.goid {
		gp.lockstepHolder = lockstepHolder{id: gp.goid}
	}
	return &gp.lockstepHolder
}

func (h *lockstepHolder) add(lock uint32) {
	// Each lock moves back by one place, until there is a free one.
	for i := 0; i < len(h.locks) && lock != 0; i++ {
		h.locks[i], lock = lock, h.locks[i]
	}
}

func (h *lockstepHolder) remove(lock uint32) {
	for i := range h.locks {
		if h.locks[i] == lock {
			h.locks[i] = 0
		}
	}
}

// A variable, so that the bridge also links without this file.
//
//go:linkname lockstepRunning
var lockstepRunning = func() (holder lockstepHolder, stackStart, stackEnd uintptr) {
	gp := getg()
	return *lockstepHolderOf(gp), gp.stack.lo, gp.stack.hi
}
