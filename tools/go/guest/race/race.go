// Package race reports a solution's memory accesses to the host, which looks for data races; see src/races. The calls
// come from the source pass in ./pass. Only a program that has glue/race-runtime.go can link this package.
package race

import (
	"math/rand"
	"reflect"
	"time"
	"unsafe"

	"lockstep/bridge"
)

// Kind is a kind of access. The values match KINDS in watcher.ts.
type Kind uint32

const (
	Reads Kind = iota
	Writes
	Encodes
	Decodes
	Loads
	Stores
	// The accesses to a map that Go's runtime checks. The two kinds before them are a channel's.
	ReadsMap  Kind = 8
	WritesMap Kind = 9
	// Any code's iteration or clone. It matches LIBRARY_READ in watcher.ts.
	libraryReadsMap Kind = 10
)

// Event is a step of a synchronization. The values match EVENT in watcher.ts.
type Event uint32

const (
	Acquires Event = 0
	Releases Event = 1
	Locks    Event = 5
	RLocks   Event = 6
	Unlocks  Event = 7
)

// Access reports an access to some bytes, and the name that a report gives them. The host may ask for a pause.
//
//go:linkname Access runtime.lockstepAccess
//go:noescape
func Access(kind Kind, at unsafe.Pointer, size uintptr, name string) (pauseMs uint32)

// Report reports an event on the object at an address.
//
//go:linkname Report runtime.lockstepEvent
//go:noescape
func Report(event Event, at unsafe.Pointer)

// NameLock names the lock that this goroutine has just taken.
//
//go:linkname NameLock runtime.lockstepNameLock
func NameLock(name string)

// Acquire orders this goroutine after each earlier Release of an object.
func Acquire[T any](object *T) { Report(Acquires, unsafe.Pointer(object)) }

// Release is the other half of Acquire.
func Release[T any](object *T) { Report(Releases, unsafe.Pointer(object)) }

func pause(ms uint32) { time.Sleep(time.Duration(ms) * time.Millisecond) }

// Variable reports an access to a variable, and returns its address.
func Variable[T any](kind Kind, name string, at *T) *T {
	pause(Access(kind, unsafe.Pointer(at), unsafe.Sizeof(*at), name))
	return at
}

// Operand is Variable for the x of x.y, where the pass doesn't know x's type. Most structs only lend their address.
func Operand[T any](name string, at *T) *T {
	_, isTime := any((*T)(nil)).(*time.Time)
	if kind := reflect.TypeFor[T]().Kind(); isTime || kind != reflect.Struct && kind != reflect.Array {
		Variable(Reads, name, at)
	}
	// Each draw changes a generator. One with the solution's own source may lock.
	if generator, ok := any(at).(**rand.Rand); ok && *generator != nil {
		if source := reflect.ValueOf(*generator).Elem().Field(0).Elem(); source.IsValid() && source.Type() == plainSource {
			Access(Writes, source.UnsafePointer(), 1, name)
		}
	}
	return at
}

var plainSource = reflect.TypeOf(rand.NewSource(0))

// Map reports an access to a map, and returns the map. As in Go, a map counts as one variable.
func Map[M any](kind Kind, name string, table M) M {
	pause(Access(kind, *(*unsafe.Pointer)(unsafe.Pointer(&table)), 1, name))
	return table
}

func init() {
	bridge.OnMapRead = func(table unsafe.Pointer) { pause(Access(libraryReadsMap, table, 1, "")) }
}

func elements[E any](kind Kind, name string, slice []E) {
	if len(slice) > 0 {
		Access(kind, unsafe.Pointer(&slice[0]), uintptr(len(slice))*unsafe.Sizeof(slice[0]), name)
	}
}

// Target is the first argument of append or copy. Its methods take the others, so they don't affect type inference.
type Target[S ~[]E, E any] struct {
	name, sourceName string
	slice            S
}

// Onto returns a Target.
func Onto[S ~[]E, E any](name, sourceName string, slice S) Target[S, E] {
	return Target[S, E]{name, sourceName, slice}
}

// Append is append.
func (t Target[S, E]) Append(more ...E) S {
	if len(t.slice)+len(more) > cap(t.slice) {
		elements(Reads, t.name, t.slice)
	}
	elements(Reads, t.sourceName, more)
	all := append(t.slice, more...)
	elements(Writes, t.name, all[len(t.slice):])
	return all
}

// Copy is copy.
func (t Target[S, E]) Copy(source []E) int {
	count := copy(t.slice, source)
	elements(Reads, t.sourceName, source[:count])
	elements(Writes, t.name, t.slice[:count])
	return count
}

// Range is the state of a loop that reads a slice's elements, one in each iteration.
type Range struct {
	first      unsafe.Pointer
	size, next uintptr
}

// Over starts the loop.
func Over[S ~[]E, E any](loop *Range, slice S) S {
	*loop = Range{first: unsafe.Pointer(unsafe.SliceData(slice)), size: unsafe.Sizeof(slice[0])}
	return slice
}

// Next comes first in each iteration.
func (loop *Range) Next(name string) {
	Access(Reads, unsafe.Add(loop.first, loop.next), loop.size, name)
	loop.next += loop.size
}
