package bridge

import (
	"encoding/binary"
	"runtime"
	"strconv"
	"unsafe"

	"lockstep/codec"
)

// The host finds out where each goroutine waits by reading the instance's memory. Like describe, the functions here run in a
// separate instance, so they can't change a run. See goroutines.ts. Go promises to keep the two linked functions.

//go:linkname allGoroutines runtime.allgs
var allGoroutines []unsafe.Pointer

//go:linkname typesByString reflect.typesByString
func typesByString(name string) []unsafe.Pointer

//go:linkname findFunction runtime.findfunc
func findFunction(address uintptr) function

// function has the leading fields of the runtime's _func and moduledata.
type function struct {
	header *struct{ _, _, _, _, stackTable uint32 }
	module *struct {
		_               uintptr
		_, _, _, tables []byte
	}
}

type frameLayout struct {
	// The distance from the frame's stack pointer to its return address.
	Size int64
	// Innermost first. A frame has several if the compiler has inlined functions.
	Functions, Places []string
}

// unwind emits the layout of the frame that a return address belongs to. For address 0, it emits the addresses of the list of
// goroutines, and of the type of its elements.
//
//go:wasmexport unwind
func unwind(address float64) {
	var answer any
	if address == 0 {
		answer = []uint64{uint64(uintptr(unsafe.Pointer(&allGoroutines))), uint64(uintptr(typesByString("*runtime.g")[0]))}
	} else {
		answer = frameAt(uintptr(address))
	}
	_, text, _ := codec.Append(nil, answer)
	Emit(OutText, 0, 0, 0, "", text)
}

func frameAt(address uintptr) (layout frameLayout) {
	found := findFunction(address)
	if found.header == nil {
		return layout
	}
	// The table has pairs of a change of the stack pointer and a length of code. At a call, a frame has its full size.
	table, size := found.module.tables[found.header.stackTable:], int64(-1)
	for table[0] != 0 {
		change, first := binary.Varint(table)
		_, second := binary.Uvarint(table[first:])
		table, size = table[first+second:], size+change
		layout.Size = max(layout.Size, size)
	}
	// Go adds the callers of an inlined function only if another address follows.
	frames := runtime.CallersFrames([]uintptr{address, 0})
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		layout.Functions = append(layout.Functions, frame.Function)
		layout.Places = append(layout.Places, frame.File+":"+strconv.Itoa(frame.Line))
	}
	return layout
}
