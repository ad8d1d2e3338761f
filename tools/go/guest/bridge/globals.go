package bridge

import (
	"path"
	"reflect"
	"strings"
	"syscall"
	"unsafe"

	"lockstep/codec"
)

// MIT's tester runs its servers in one process, so they share the solution's global variables. Once all packages are
// initialized, we list the memory that those variables lead to. src/run/globals.ts says what the host does with it.

// The kinds of memory. They match KINDS in globals.ts.
const (
	integerMemory = iota
	privateMemory
	lockMemory
	channelMemory
	lockPointerMemory
)

const (
	// The host compares the shared integers after every step, so a larger table isn't shared.
	mostSharedElements = 64
	// Of a very large table, we look only at the elements' own bytes.
	mostVisitedElements = 1024
	// The size of a map's header, which changes with each new entry.
	mapHeaderSize = 32
)

type global struct {
	name    string
	pointer any
}

type place struct {
	name string
	at   unsafe.Pointer
	typ  reflect.Type
}

var (
	globals []global
	// The host keeps these addresses, so the garbage collector must never free them.
	listed = map[place]bool{}
	// Two variables may lead to the same integer.
	isShared = map[unsafe.Pointer]bool{}
	// By the numbers that Uses gets.
	isUsed                            []bool
	isInitialized, hasEarlyGoroutines bool
)

//go:wasmimport lockstep global
func listMemory(kind int32, name string, at unsafe.Pointer, size uint32)

//go:wasmimport lockstep usesGlobal
func usesGlobal(name string)

//go:linkname environment syscall.envs
var environment []string

//go:linkname mapaccess reflect.mapaccess
func mapaccess(mapType uintptr, m, key unsafe.Pointer) unsafe.Pointer

// Global registers a package's variable, or one that a closure captures while the packages are initialized.
func Global(name string, pointer any) {
	if steps == 0 {
		globals = append(globals, global{name, pointer})
	}
}

// Uses comes before a statement that reads a global variable for more than a print.
func Uses(number int, name string) {
	if !isInitialized || number < len(isUsed) && isUsed[number] {
		return
	}
	isUsed = append(isUsed, make([]bool, max(0, number+1-len(isUsed)))...)
	isUsed[number] = true
	usesGlobal(name)
}

func listGlobals() {
	// Our own reading of the solution's maps is no race.
	defer func(hook func(unsafe.Pointer)) { OnMapRead = hook }(OnMapRead)
	OnMapRead = nil
	// A goroutine that init has started is part of the initialization until it blocks.
	if hasEarlyGoroutines {
		waitUntilIdle()
	}
	isInitialized = true
	// The first lookup removes duplicates from the environment.
	syscall.Getenv("HOME")
	for _, g := range append(globals, global{"(environment)", &environment}) {
		pointer := reflect.ValueOf(g.pointer)
		g.visit(pointer.UnsafePointer(), pointer.Type().Elem(), true)
	}
}

// visit lists a value and what it points to. Unless mayShare is true, each machine keeps its own integers.
func (g global) visit(at unsafe.Pointer, t reflect.Type, mayShare bool) {
	if at == nil || t.Size() == 0 || listed[place{g.name, at, t}] || isShared[at] && isInteger(t) || isAsIfShared(t) {
		return
	}
	listed[place{g.name, at, t}] = true
	value, kind := reflect.NewAt(t, at).Elem(), privateMemory
	// A library's type may break if only a part of it is shared.
	mayShareParts := mayShare && (!isForeign(t) || isAtomicInteger(t))
	switch {
	case isInteger(t) && t.Size() >= 4 && mayShare:
		kind, isShared[at] = integerMemory, true
	case isMutex(t):
		kind = lockMemory
	case isAtomic(t) && strings.HasPrefix(t.Name(), "Pointer[") && t.Field(0).Type.Kind() == reflect.Array:
		g.visit(*(*unsafe.Pointer)(at), t.Field(0).Type.Elem().Elem(), false)
	case t.Kind() == reflect.Struct:
		for i := range t.NumField() {
			g.visit(unsafe.Add(at, t.Field(i).Offset), t.Field(i).Type, mayShareParts)
		}
		return
	case t.Kind() == reflect.Array:
		g.visitElements(at, t.Elem(), t.Len(), mayShareParts)
		return
	case t.Kind() == reflect.Slice:
		g.visitElements(value.UnsafePointer(), t.Elem(), value.Len(), mayShareParts)
	case t.Kind() == reflect.Pointer && value.IsNil() && isMutex(t.Elem()):
		kind = lockPointerMemory
	case t.Kind() == reflect.Pointer:
		g.visit(value.UnsafePointer(), t.Elem(), mayShareParts)
	case t.Kind() == reflect.Interface && value.Elem().Kind() == reflect.Pointer:
		g.visit(value.Elem().UnsafePointer(), value.Elem().Type().Elem(), mayShareParts)
	case t.Kind() == reflect.Map:
		g.visitMap(value, (*unsafe.Pointer)(at))
	case t.Kind() == reflect.Chan && !value.IsNil():
		kind = channelMemory
	}
	g.list(kind, at, t.Size())
}

func (g global) visitElements(first unsafe.Pointer, t reflect.Type, length int, mayShare bool) {
	if length > mostVisitedElements || length > 0 && t.Size() == 1 {
		listed[place{g.name, first, t}] = true
		g.list(privateMemory, first, uintptr(length)*t.Size())
		return
	}
	for i := range length {
		g.visit(unsafe.Add(first, uintptr(i)*t.Size()), t, mayShare && length <= mostSharedElements)
	}
}

// A map moves its entries when it grows, so they can't be shared.
func (g global) visitMap(m reflect.Value, slot *unsafe.Pointer) {
	if len(globalMaps) < mostGlobalMaps {
		globalMaps = append(globalMaps, globalMap{g.name, slot})
	}
	if m.IsNil() {
		return
	}
	g.list(privateMemory, m.UnsafePointer(), mapHeaderSize)
	if m.Len() > mostVisitedElements {
		return
	}
	// The order of a map's entries differs between machines, and the numbers of the global maps must not.
	defer func(count int) { globalMaps = globalMaps[:count] }(len(globalMaps))
	key := reflect.New(m.Type().Key())
	for entries := m.MapRange(); entries.Next(); {
		key.Elem().SetIterKey(entries)
		at := mapaccess(uintptr(codec.AddressOf(m.Type())), m.UnsafePointer(), key.UnsafePointer())
		g.visit(at, m.Type().Elem(), false)
	}
}

func (g global) list(kind int, at unsafe.Pointer, size uintptr) {
	listMemory(int32(kind), g.name, at, uint32(size))
}

// isAsIfShared reports whether copies of a type behave like a single value. Random generators get different seeds; see
// Seed. The other types change only their caches, or belong to the system.
func isAsIfShared(t reflect.Type) bool {
	switch t.PkgPath() {
	case "math/rand", "math/rand/v2", "os", "reflect", "runtime", "internal/abi":
		return true
	case "sync", "time":
		return t.Name() == "Pool" || t.Name() == "Location"
	}
	return false
}

func isMutex(t reflect.Type) bool {
	return t.PkgPath() == "sync" && strings.HasSuffix(t.Name(), "Mutex")
}

func isInteger(t reflect.Type) bool {
	return t.Kind() >= reflect.Int && t.Kind() <= reflect.Uint64
}

// The build for races has its own package of this name.
func isAtomic(t reflect.Type) bool {
	return path.Base(t.PkgPath()) == "atomic"
}

func isAtomicInteger(t reflect.Type) bool {
	return isAtomic(t) && (strings.HasPrefix(t.Name(), "Int") || strings.HasPrefix(t.Name(), "Uint"))
}

// isForeign reports whether a package outside the solution declares a type.
func isForeign(t reflect.Type) bool {
	from := t.PkgPath()
	return from != "" && (!strings.HasPrefix(from, "solution") || strings.Contains(from, "/vendored/"))
}
