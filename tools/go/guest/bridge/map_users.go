package bridge

import (
	"reflect"
	"unsafe"
)

// mapUser is a goroutine with the locks that it seems to hold. Each name of a lock has a bit.
type mapUser struct{ id, exclusive, shared uint64 }

// mayRaceWith reports whether no lock keeps another goroutine's access apart from this one's write.
func (writer mapUser) mayRaceWith(other mapUser, isWrite bool) bool {
	guards := other.exclusive
	if !isWrite {
		guards |= other.shared
	}
	return writer.id != 0 && other.id != 0 && writer.id != other.id && writer.exclusive&guards == 0
}

// AfterLock follows a call of Lock.
func AfterLock(bit uint64) { currentMapUser().exclusive |= bit }

// AfterUnlock follows a call of Unlock.
func AfterUnlock(bit uint64) { currentMapUser().exclusive &^= bit }

// AfterRLock follows a call of RLock.
func AfterRLock(bit uint64) { currentMapUser().shared |= bit }

// AfterRUnlock follows a call of RUnlock.
func AfterRUnlock(bit uint64) { currentMapUser().shared &^= bit }

var (
	// One for each of allGoroutines.
	mapUsers []mapUser
	// The index of the goroutine that last had its stack in each region of the memory.
	stackOwners [256]int
	idOffset    uintptr
)

func init() {
	var pointer any
	*(*unsafe.Pointer)(unsafe.Pointer(&pointer)) = typesByString("*runtime.g")[0]
	id, _ := reflect.TypeOf(pointer).Elem().FieldByName("goid")
	idOffset = id.Offset
}

// currentMapUser finds the running goroutine by its stack. The runtime reuses goroutines, but gives each a new id.
func currentMapUser() *mapUser {
	if len(mapUsers) < len(allGoroutines) {
		mapUsers = append(mapUsers, make([]mapUser, len(allGoroutines))...)
	}
	var local byte
	at := uintptr(unsafe.Pointer(&local))
	owner := &stackOwners[at>>13%uintptr(len(stackOwners))]
	for i := min(len(allGoroutines), len(mapUsers)) - 1; i >= 0 && !hasOnStack(allGoroutines[*owner], at); i-- {
		*owner = i
	}
	user := &mapUsers[*owner]
	if id := *(*uint64)(unsafe.Add(allGoroutines[*owner], idOffset)); user.id != id {
		*user = mapUser{id: id}
	}
	return user
}

// A goroutine's struct begins with the bounds of its stack. cgo relies on that too.
func hasOnStack(goroutine unsafe.Pointer, at uintptr) bool {
	bounds := (*[2]uintptr)(goroutine)
	return bounds[0] <= at && at < bounds[1]
}
