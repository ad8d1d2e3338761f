package bridge

import (
	"runtime"
	"strconv"
	"unsafe"
)

// The return addresses of the goroutine that is emitting, followed by zeros. See callers.ts.
var callers [6]uintptr

// emitWithCallers is like Emit, with the address of callers as the third number. It skips our own frames. Walking the
// stack draws random numbers in Go's runtime, so every run has to do it, whether or not it is recorded.
func emitWithCallers(kind, a, b int, name string, data []byte) {
	clear(callers[runtime.Callers(4, callers[:]):])
	Emit(kind, a, b, int(uintptr(unsafe.Pointer(&callers))), name, data)
}

// locate emits the file and the line of a return address. Like describe, it runs in a separate instance.
//
//go:wasmexport locate
func locate(address float64) {
	frame, _ := runtime.CallersFrames([]uintptr{uintptr(address)}).Next()
	Emit(OutText, 0, 0, 0, "", []byte(frame.File+":"+strconv.Itoa(frame.Line)))
}
