package bridge

import (
	"slices"
	_ "unsafe"
)

// mapUser is a goroutine with the locks that it holds. It matches lockstepHolder in glue/locks-runtime.go.
type mapUser struct {
	id uint64
	// A lock is its address, so a copy of a mutex is another lock. The lowest bit marks an RLock, and 0 is no lock.
	locks [4]uint32
}

const sharedLock = 1

// runningUser also returns the bounds of the goroutine's stack. It's nil if Go has rejected our edit of its locks.
//
//go:linkname runningUser runtime.lockstepRunning
var runningUser func() (user mapUser, stackStart, stackEnd uintptr)

// mayRaceWith reports whether no lock keeps another goroutine's access apart from this one's write.
func (writer *mapUser) mayRaceWith(other *mapUser, isWrite bool) bool {
	if writer.id == 0 || other.id == 0 || writer.id == other.id {
		return false
	}
	for _, lock := range writer.locks {
		if lock != 0 && lock&sharedLock == 0 && (other.holds(lock) || !isWrite && other.holds(lock|sharedLock)) {
			return false
		}
	}
	return true
}

func (user *mapUser) holds(lock uint32) bool { return slices.Contains(user.locks[:], lock) }

// hasOtherLockThan reports whether both goroutines hold a lock, but not the same one.
func (user *mapUser) hasOtherLockThan(other *mapUser) bool {
	isCommon := func(lock uint32) bool { return lock != 0 && (other.holds(lock) || other.holds(lock^sharedLock)) }
	return user.locks != [4]uint32{} && other.locks != [4]uint32{} && !slices.ContainsFunc(user.locks[:], isCommon)
}
