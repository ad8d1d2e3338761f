package bridge

import (
	"runtime"
	"runtime/debug"
	"unsafe"
)

// Each step has a budget, in loop iterations. Other work is charged by a low estimate of its cost, and the host charges
// for calls into it; see machine.ts. Only counts matter, so the verdict doesn't depend on the machine's load.
const (
	stepBudget     = 100_000_000
	allocationCost = 10
	goroutineCost  = 100
	recoverCost    = 200
	encodingCost   = 50
	bytesPerTurn   = 64
	// Asking the runtime about allocations is slow, so only long steps do it.
	auditEvery = 200_000
)

var (
	spent, nextAudit = 0, auditEvery
	// The cost of all allocations up to this step's latest audit, or 0 before its first.
	audited int
	memory  runtime.MemStats
)

//go:wasmimport lockstep meter
func meter(spent unsafe.Pointer)

func init() { meter(unsafe.Pointer(&spent)) }

func resetBudget() { spent, nextAudit, audited = 0, auditEvery, 0 }

// Turn counts an iteration of a loop that should end by itself.
func Turn() {
	spent++
	if spent > nextAudit {
		audit()
	}
}

func audit() {
	runtime.ReadMemStats(&memory)
	total := int(memory.Mallocs*allocationCost + memory.TotalAlloc/bytesPerTurn)
	if audited != 0 {
		spent += total - audited
	}
	if audited, nextAudit = total, spent+auditEvery; spent > stepBudget {
		Emit(OutEndless, 0, 0, 0, "", debug.Stack())
	}
}

// Copying charges for encoding or decoding this many bytes.
func Copying(size int) { spent += encodingCost + size/bytesPerTurn }

// Recovering charges for a panic that the solution may be about to catch.
func Recovering() { spent += recoverCost }

const (
	manyGoroutines = 2000
	// Both are below MEMORY_MIB in protocol.ts.
	mostInUse, collectAt = 96 << 20, 112 << 20
)

var (
	spawned, checks int
	// The stack trace of a recent go statement, once there are many goroutines.
	spawner []byte
)

// Spawning comes before a go statement.
func Spawning() {
	hasEarlyGoroutines = hasEarlyGoroutines || steps == 0
	spent += goroutineCost
	Turn()
	if spawned++; spawned%512 == 0 && runtime.NumGoroutine() >= manyGoroutines {
		spawner = debug.Stack()
	}
	checkFlood()
}

// checkFlood reports a flood of goroutines just before the memory runs out, when Go's runtime would spend a minute
// collecting garbage. Stacks grow long after their go statements, so RPCs and Lock check too.
func checkFlood() {
	if checks++; checks%128 != 0 || runtime.NumGoroutine() < manyGoroutines {
		return
	}
	// Leaked goroutines are no failure while they fit.
	startingStackSize = 2 << 10
	debug.SetMemoryLimit(collectAt)
	if inUse() > mostInUse {
		if runtime.GC(); inUse() > mostInUse*7/8 {
			Emit(OutFlood, runtime.NumGoroutine(), 0, 0, "", spawner)
		}
	}
}

func inUse() uint64 {
	runtime.ReadMemStats(&memory)
	return memory.StackInuse + memory.HeapInuse
}

// LiveBytes returns the size of the heap without garbage, and without our buffer for messages.
func LiveBytes() uint64 {
	takeBuffer()
	// A sync.Pool keeps its contents for one collection.
	runtime.GC()
	runtime.GC()
	runtime.ReadMemStats(&memory)
	return memory.HeapAlloc
}
