// Go's runtime calls these functions wherever its race detector needs to know about an order: in go statements,
// channels and timers. src/races/build.ts adds this file to the runtime, and src/races/watcher.ts is the other side.
package runtime

import (
	"internal/runtime/sys"
	"unsafe"
)

// They match EVENT in watcher.ts, and so do those in guest/race.
const (
	lockstepAcquires = iota
	lockstepReleases
	lockstepFires
	lockstepRuns
	lockstepEnds
	lockstepEnters = 8
	lockstepLeaves = 9
)

//go:wasmimport race fork
func lockstepFork(parent uintptr) uintptr

//go:wasmimport race event
func lockstepHostEvent(event uint32, goroutine, address uintptr)

//go:wasmimport race access
func lockstepHostAccess(kind uint32, address, size uintptr, name string, collections uint32, stack uintptr) (pauseMs uint32)

//go:wasmimport race nameLock
func lockstepHostNameLock(name string)

func lockstepEvent(event uint32, at unsafe.Pointer) {
	lockstepHostEvent(event, getg().racectx, uintptr(at))
}
func lockstepNameLock(name string) { lockstepHostNameLock(name) }

// A stack belongs to one goroutine. Any other address keeps its meaning until the next collection ends.
func lockstepAccess(kind uint32, at unsafe.Pointer, size uintptr, name string) (pauseMs uint32) {
	gp, address := getg(), uintptr(at)
	if address == 0 || gp != gp.m.curg || gp.stack.lo <= address && address < gp.stack.hi {
		return 0
	}
	return lockstepHostAccess(kind, address, size, name, mheap_.sweepgen, sys.GetCallerSP())
}

// A send reads its channel, and close writes it. The kinds match KINDS in watcher.ts.
func racereadpc(at unsafe.Pointer, _, _ uintptr)  { lockstepAccess(6, at, 1, "") }
func racewritepc(at unsafe.Pointer, _, _ uintptr) { lockstepAccess(7, at, 1, "") }

// LockstepAcquire is for the standard library, whose locks the host doesn't see.
func LockstepAcquire[T any](object *T) { raceacquire(unsafe.Pointer(object)) }

// LockstepRelease is like LockstepAcquire.
func LockstepRelease[T any](object *T) { racerelease(unsafe.Pointer(object)) }

// LockstepEnter says that a library holds a lock under which it may call the solution, until LockstepLeave.
func LockstepEnter[T any](lock *T) { lockstepEvent(lockstepEnters, unsafe.Pointer(lock)) }

// LockstepLeave ends the latest LockstepEnter.
func LockstepLeave() { lockstepEvent(lockstepLeaves, nil) }

func lockstepSwitch(next *g, coroutine unsafe.Pointer) {
	raceacquireg(next, coroutine)
	lockstepHostEvent(lockstepRuns, next.racectx, 0)
}

func raceinit() (uintptr, uintptr) { return lockstepFork(0), 0 }
func racegoend()                   { lockstepHostEvent(lockstepEnds, getg().racectx, 0) }

// On the system stack, a goroutine starts either for a timer or for the goroutine that has switched there.
func racegostart(uintptr) uintptr {
	parent := getg()
	if parent.racectx == 0 && parent.m.curg != nil {
		parent = parent.m.curg
	}
	return lockstepFork(parent.racectx)
}

func raceacquireg(gp *g, at unsafe.Pointer) {
	lockstepHostEvent(lockstepAcquires, gp.racectx, uintptr(at))
}
func racereleaseg(gp *g, at unsafe.Pointer) {
	lockstepHostEvent(lockstepReleases, gp.racectx, uintptr(at))
}
func raceacquirectx(ctx uintptr, at unsafe.Pointer) {
	lockstepHostEvent(lockstepFires, ctx, uintptr(at))
}
func racereleaseacquireg(gp *g, at unsafe.Pointer) { raceacquireg(gp, at); racereleaseg(gp, at) }
func raceacquire(at unsafe.Pointer)                { raceacquireg(getg(), at) }
func racerelease(at unsafe.Pointer)                { racereleaseg(getg(), at) }
func racereleaseacquire(at unsafe.Pointer)         { racereleaseacquireg(getg(), at) }
