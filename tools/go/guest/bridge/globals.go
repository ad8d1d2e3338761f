package bridge

import (
	"path"
	"reflect"
	"strings"
	"unsafe"

	"lockstep/codec"
)

// MIT's tester runs its servers in one process, so they share the solution's global variables. Once all packages are
// initialized, we list the memory that those variables lead to. src/run/globals.ts says what the host does with it.

// The kinds of memory. They match KINDS in globals.ts.
const (
	integerMemory = iota
	stateMemory
	settingMemory
	lockMemory
	channelMemory
)

const (
	// The host compares the shared integers after every step, so a larger table counts as state.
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
	at  unsafe.Pointer
	typ reflect.Type
}

var (
	globals []global
	// The host keeps these addresses, so the garbage collector must never free them.
	listed = map[place]bool{}
)

//go:wasmimport lockstep global
func listMemory(kind int32, name string, at unsafe.Pointer, size uint32)

//go:linkname mapaccess reflect.mapaccess
func mapaccess(mapType uintptr, m, key unsafe.Pointer) unsafe.Pointer

// Global registers a package's variable, or one that a closure captures while the packages are initialized.
func Global(name string, pointer any) {
	if steps == 0 {
		globals = append(globals, global{name, pointer})
	}
}

func listGlobals() {
	for _, g := range globals {
		pointer := reflect.ValueOf(g.pointer)
		g.visit(pointer.UnsafePointer(), pointer.Type().Elem(), true)
	}
}

// visit lists a value and what it points to. Unless mayShare is true, its integers count as state.
func (g global) visit(at unsafe.Pointer, t reflect.Type, mayShare bool) {
	if at == nil || t.Size() == 0 || listed[place{at, t}] {
		return
	}
	listed[place{at, t}] = true
	value, kind := reflect.NewAt(t, at).Elem(), settingMemory
	if holdsState(t, map[reflect.Type]bool{}) {
		kind = stateMemory
	}
	switch {
	case isInteger(t) && t.Size() >= 4 && mayShare:
		kind = integerMemory
	case t.PkgPath() == "sync" && strings.HasSuffix(t.Name(), "Mutex"):
		kind = lockMemory
	case isForeign(t) && !isAtomicInteger(t):
		// The insides of a logger or a random source tell nothing, and no part of them can be shared alone.
	case t.Kind() == reflect.Struct:
		for i := range t.NumField() {
			g.visit(unsafe.Add(at, t.Field(i).Offset), t.Field(i).Type, mayShare)
		}
		return
	case t.Kind() == reflect.Array:
		g.visitElements(at, t.Elem(), t.Len(), mayShare)
		return
	case t.Kind() == reflect.Slice:
		g.visitElements(value.UnsafePointer(), t.Elem(), value.Len(), mayShare)
	case t.Kind() == reflect.Pointer:
		g.visit(value.UnsafePointer(), t.Elem(), mayShare)
	case t.Kind() == reflect.Interface && value.Elem().Kind() == reflect.Pointer:
		g.visit(value.Elem().UnsafePointer(), value.Elem().Type().Elem(), mayShare)
	case t.Kind() == reflect.Map && !value.IsNil():
		g.list(kind, value.UnsafePointer(), mapHeaderSize)
		g.visitEntries(value)
	case t.Kind() == reflect.Chan && isInteger(t.Elem()) && !value.IsNil():
		kind = channelMemory
	}
	g.list(kind, at, t.Size())
}

func (g global) visitElements(first unsafe.Pointer, t reflect.Type, length int, mayShare bool) {
	if length == 0 || t.Size() <= 1 {
		return
	}
	if length > mostVisitedElements {
		listed[place{first, t}] = true
		if holdsState(t, map[reflect.Type]bool{}) {
			g.list(stateMemory, first, uintptr(length)*t.Size())
		}
		return
	}
	for i := range length {
		g.visit(unsafe.Add(first, uintptr(i)*t.Size()), t, mayShare && length <= mostSharedElements)
	}
}

// A map moves its entries when it grows, so they can't be shared.
func (g global) visitEntries(m reflect.Value) {
	if m.Len() > mostVisitedElements || !holdsState(m.Type().Elem(), map[reflect.Type]bool{}) {
		return
	}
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

// holdsState reports whether a type can count or collect. A flag, a text, a logger or a time can't.
func holdsState(t reflect.Type, seen map[reflect.Type]bool) bool {
	if seen[t] {
		return false
	}
	seen[t] = true
	if isForeign(t) {
		isCollection := strings.HasPrefix(t.PkgPath(), "container/") || t.String() == "sync.Map"
		isAtomic := path.Base(t.PkgPath()) == "atomic" && t.Name() != "Bool"
		return isCollection || isAtomic || t.String() == "big.Int"
	}
	switch t.Kind() {
	case reflect.Struct:
		for i := range t.NumField() {
			if holdsState(t.Field(i).Type, seen) {
				return true
			}
		}
		return false
	case reflect.Pointer, reflect.Array:
		return holdsState(t.Elem(), seen)
	case reflect.Map, reflect.Slice:
		// A collection counts by its length, unless it has bytes or something like a logger for each server.
		element := t.Elem()
		if element.Kind() == reflect.Pointer {
			element = element.Elem()
		}
		return holdsState(element, seen) || !isForeign(element) && element.Kind() != reflect.Uint8
	case reflect.Func:
		return t.NumOut() > 0
	case reflect.Chan:
		return isInteger(t.Elem())
	}
	return isInteger(t) && t.Size() > 1 || t.Kind() == reflect.Interface
}

func isInteger(t reflect.Type) bool {
	return t.Kind() >= reflect.Int && t.Kind() <= reflect.Uint64
}

// The build for races has its own package of this name.
func isAtomicInteger(t reflect.Type) bool {
	isNumber := strings.HasPrefix(t.Name(), "Int") || strings.HasPrefix(t.Name(), "Uint")
	return isNumber && path.Base(t.PkgPath()) == "atomic"
}

// isForeign reports whether a package outside the solution declares a type.
func isForeign(t reflect.Type) bool {
	from := t.PkgPath()
	return from != "" && (!strings.HasPrefix(from, "solution") || strings.Contains(from, "/vendored/"))
}
