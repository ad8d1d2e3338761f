package bridge

import (
	"math/rand/v2"
	"runtime/debug"
	"time"
	"unsafe"
)

// Go's runtime ends a program if one goroutine writes a map while another uses it. Here goroutines never overlap by
// themselves. So one sometimes pauses in the middle of its access, and the program ends if another makes a conflicting
// access meanwhile. No synchronization can order those two, so only a real race ends a program. Everything else in this
// file just chooses when to pause. The calls come from race/pass/maps.go, and for libraries from Go's runtime.

const (
	// Nearly all of mostPaused, because a coordinator gets only a few calls.
	mapPause = 9 * time.Millisecond
	// A map that is only handed from one goroutine to the next has fewer writes that look like races.
	leastSuspectWrites = 2
)

// The kinds of accesses. They match ACCESSES in concurrent-map.ts.
const (
	mapReads = iota
	mapWrites
	mapIterates
	mapLibraryReads
)

// pausedAccess is an access that a goroutine is in the middle of.
type pausedAccess struct {
	// This pointer keeps the map on the heap and alive, so no other map can have its address.
	table unsafe.Pointer
	kind  int
	name  string
	user  mapUser
	trace []byte
}

// mapHistory has the goroutines that have last read and written a map, with their locks at that time.
type mapHistory struct {
	address        uintptr
	reader, writer mapUser
	suspectWrites  int
}

var (
	pausedOnMap *pausedAccess
	// Maps may evict each other, which costs only a chance to pause.
	mapHistories [509]mapHistory
	hasClerks    bool
	// The map of the solution's own loop, from its hook until the runtime reports that loop too.
	ownLoop unsafe.Pointer
)

// ReadsMap comes just before a lookup, and returns the map.
func ReadsMap[M any](name string, table M) M {
	useMap(mapReads, name, *(*unsafe.Pointer)(unsafe.Pointer(&table)))
	return table
}

// ReadsMapAt comes between a call that computes a key and the lookup, and returns the key.
func ReadsMapAt[K, M any](key K, name string, table M) K {
	ReadsMap(name, table)
	return key
}

// WritesMap comes just before or just after a change, and returns the map.
func WritesMap[M any](name string, table M) M {
	useMap(mapWrites, name, *(*unsafe.Pointer)(unsafe.Pointer(&table)))
	return table
}

// IteratesMap comes just before a loop, and returns the map.
func IteratesMap[M any](name string, table M) M {
	address := *(*unsafe.Pointer)(unsafe.Pointer(&table))
	useMap(mapIterates, name, address)
	ownLoop = address
	return table
}

// OnMapRead is called before any code iterates over a map or clones it; see src/build/map-reads.ts.
//
//go:linkname OnMapRead internal/runtime/maps.lockstepOnRead
var OnMapRead func(table unsafe.Pointer)

func init() {
	OnMapRead = func(table unsafe.Pointer) {
		// Only the solution's maps have a history.
		if table != ownLoop && historyOf(table).address == uintptr(table) {
			useMap(mapLibraryReads, "", table)
		}
		ownLoop = nil
	}
}

func historyOf(table unsafe.Pointer) *mapHistory {
	return &mapHistories[uintptr(table)%uintptr(len(mapHistories))]
}

func useMap(kind int, name string, table unsafe.Pointer) {
	if table == nil || runningUser == nil {
		return
	}
	user, stackStart, stackEnd := runningUser()
	// A library's map on a stack may have the address of one that was collected.
	if stackStart <= uintptr(table) && uintptr(table) < stackEnd {
		return
	}
	useGlobalMap(kind == mapWrites, table)
	if other := pausedOnMap; other != nil && other.table == table && (kind == mapWrites || other.kind == mapWrites) {
		if name == "" {
			name = other.name
		}
		otherLocks := 0
		if user.hasOtherLockThan(&other.user) {
			otherLocks = 1
		}
		Emit(OutConcurrentMap, other.kind, kind, otherLocks, name, append(append(other.trace, 0), debug.Stack()...))
	}
	if isSuspect(&user, kind == mapWrites, table) && mayPauseOnMap() && rand.IntN(2) == 0 {
		access := &pausedAccess{table, kind, name, user, debug.Stack()}
		pausedOnMap = access
		pauseFor(mapPause)
		if pausedOnMap == access {
			pausedOnMap = nil
		}
	}
}

// MIT's tester may make its clerks one after the other, and we don't. So a pause among clerks would prove nothing.
func mayPauseOnMap() bool {
	return pausedOnMap == nil && steps > 0 && serviceCalls == 0 && !hasClerks && hasTimeFor(mapPause)
}

// isSuspect records an access, and reports whether it looks like a race.
func isSuspect(user *mapUser, isWrite bool, table unsafe.Pointer) bool {
	history := historyOf(table)
	if history.address != uintptr(table) {
		*history = mapHistory{address: uintptr(table)}
	}
	isUnguarded := history.writer.mayRaceWith(user, isWrite)
	if isWrite {
		if isUnguarded = isUnguarded || user.mayRaceWith(&history.reader, false); isUnguarded {
			history.suspectWrites++
		}
		history.reader, history.writer = mapUser{}, *user
	} else if isUnguarded || history.reader.id == 0 {
		// The writer's own lookup must not hide a reader that had no lock.
		history.reader = *user
	}
	return isUnguarded && history.suspectWrites >= leastSuspectWrites
}
