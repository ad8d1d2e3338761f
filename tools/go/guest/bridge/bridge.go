// Package bridge connects a Go program to Lockstep. One WebAssembly instance is one boot of one machine.
//
// The host queues inputs and calls step, which returns once every goroutine is blocked. Whatever the program wants from
// the world leaves through Emit, in order. The host's side is in src/run.
package bridge

import (
	"log"
	"math"
	"os"
	"runtime"
	"runtime/debug"
	"sync"
	"syscall"
	"unsafe"
)

// The kinds of inputs. They match INPUT in protocol.ts.
const (
	InRequest = iota
	InReply
	InNoReply
	InBoot
	InStart
	InSnapshot
	InStacks
	InStore
	InOperation
	InInvoke
	InKill
)

// The kinds of outputs. They match OUTPUT in protocol.ts.
const (
	OutCall = iota
	OutReply
	OutServe
	OutSave
	OutBooted
	OutStatus
	OutStarted
	OutCommand
	OutSnapshot
	OutText
	OutExit
	OutEndless
	OutWarning
	OutResult
	OutFlood
	OutReturn
)

// OutConcurrentMap ends the program; see maps.go.
const OutConcurrentMap = 30

// Input is one message from the host.
type Input struct {
	Kind, A, B int
	Name       string
	Data       []byte
}

var (
	// OnInput receives the inputs of the lab's service. It must not block.
	OnInput func(Input)
	// OnInvoke receives the inputs of package calls.
	OnInvoke func(Input)
	// Look asks the service to report Raft's status. It must not block.
	Look func()

	steps     int
	receiving sync.Mutex
	header    struct{ kind, a, b, nameSize, dataSize int32 }
)

//go:wasmimport lockstep emit
func emit(kind int32, a, b, c float64, name string, data unsafe.Pointer, size uint32)

//go:wasmimport lockstep peek
func peek(header unsafe.Pointer) int32

//go:wasmimport lockstep take
func take(into unsafe.Pointer)

//go:wasmimport lockstep wantsLook
func wantsLook() int32

// Emit sends one output to the host, which copies it.
func Emit(kind, a, b, c int, name string, data []byte) {
	emit(int32(kind), float64(a), float64(b), float64(c), name, unsafe.Pointer(unsafe.SliceData(data)), uint32(len(data)))
}

// Save passes the contents of the Persister to the host.
func Save(state, snapshot []byte) {
	hasSavedSinceCall = true
	emitWithCallers(OutSave, 0, 0, unsafe.String(unsafe.SliceData(snapshot), len(snapshot)), state)
}

//go:wasmimport lockstep sizeInGob
func sizeInGob(data unsafe.Pointer, size uint32) uint32

// SizeInGob returns the host's estimate of the length that a saved state would have in the course's tests.
func SizeInGob(state []byte) int {
	return int(sizeInGob(unsafe.Pointer(unsafe.SliceData(state)), uint32(len(state))))
}

// Bit converts a truth value for Emit.
func Bit(is bool) int {
	if is {
		return 1
	}
	return 0
}

// step returns the result of its last waitUntilIdle.
//
//go:wasmexport step
func step() float64 {
	locks = 0
	if steps++; steps == 1 {
		listGlobals()
	}
	resetBudget()
	Receive()
	due := waitUntilIdle()
	if Look != nil && wantsLook() != 0 {
		Look()
		due = waitUntilIdle()
	}
	return due
}

// Receive handles the inputs that the host has queued. The host may queue some while it handles an output.
func Receive() {
	// There is only one thread, but the garbage collector may switch goroutines at any allocation.
	receiving.Lock()
	defer receiving.Unlock()
	for peek(unsafe.Pointer(&header)) != 0 {
		both := make([]byte, header.nameSize+header.dataSize)
		take(unsafe.Pointer(unsafe.SliceData(both)))
		name, data := both[:header.nameSize], both[header.nameSize:]
		dispatch(Input{int(header.kind), int(header.a), int(header.b), string(name), data})
	}
}

func dispatch(input Input) {
	switch input.Kind {
	case InRequest:
		checkFlood()
		go handle(input)
	case InReply, InNoReply:
		Deliver(input)
	case InInvoke:
		OnInvoke(input)
	case InKill:
		go kill(input)
	case InStacks:
		stacks := make([]byte, 1<<20)
		Emit(OutText, 0, 0, 0, "", stacks[:runtime.Stack(stacks, true)])
	default:
		OnInput(input)
	}
}

// awaitIdle waits until all other goroutines are blocked, and returns the time of the next timer, or 0. It's nil if the
// runtime lacks glue/step-runtime.go.
//
//go:linkname awaitIdle runtime.lockstepAwaitIdle
var awaitIdle func() int64

// The host reports this file as readable only when Go's scheduler is about to sleep. So a read can replace awaitIdle.
const idleDescriptor = 100

var (
	idleFile  = os.NewFile(idleDescriptor, "idle")
	idle      syscall.RawConn
	hasWaited bool
)

// Most goroutines send or handle one message. If they started with Go's 2 KiB, each would have to copy its stack twice.
// The host sets GODEBUG so that the runtime keeps this value. If a version of Go lacks the variable, this declares it.
//
//go:linkname startingStackSize runtime.startingStackSize
var startingStackSize uint32

// How often a goroutine that has just become ready runs next; see glue/order-runtime.go.
//
//go:linkname newestFirstPercent runtime.lockstepNewestFirstPercent
var newestFirstPercent uint32

//go:wasmimport lockstep goroutineOrder
func goroutineOrder() uint32

func init() {
	newestFirstPercent = goroutineOrder()
	startingStackSize = 8 << 10
	// Go has to notice an endless recursion before the WebAssembly engine does.
	debug.SetMaxStack(256 << 10)
	debug.SetGCPercent(200)
	// Garbage alone must not reach MEMORY_MIB in protocol.ts.
	debug.SetMemoryLimit(80 << 20)
	// The timeline shows the time of each line.
	log.SetFlags(0)
	idle, _ = idleFile.SyscallConn()
}

// waitUntilIdle returns when the next timer is due, or 0 if the scheduler's poll has passed that to the host.
func waitUntilIdle() float64 {
	if awaitIdle != nil {
		if due := awaitIdle(); due != 0 {
			return float64(due)
		}
		return math.Inf(1)
	}
	hasWaited = true
	if err := idle.Read(waitOnce); err != nil {
		panic(err)
	}
	return 0
}

func waitOnce(uintptr) bool {
	hasWaited = !hasWaited
	return hasWaited
}
