// Package atomic is Go's, with reports to the host. WebAssembly has one thread, and switches goroutines only at a call.
// So a plain statement is atomic.
package atomic

import (
	"sync/atomic"
	"unsafe"

	"lockstep/race"
)

type integer interface {
	int32 | int64 | uint32 | uint64 | uintptr
}

func load[T any](at *T) T {
	value := *at
	race.Acquire(at)
	race.Variable(race.Loads, "", at)
	return value
}

func storing[T any](at *T) {
	race.Acquire(at)
	race.Variable(race.Stores, "", at)
	race.Release(at)
}

func store[T any](at *T, value T) { swap(at, value) }
func swap[T any](at *T, value T) (old T) {
	storing(at)
	old, *at = *at, value
	race.Acquire(at)
	return
}
func add[T integer](at *T, by T) (sum T) { storing(at); *at += by; sum = *at; race.Acquire(at); return }
func and[T integer](at *T, mask T) (old T) {
	storing(at)
	old, *at = *at, *at&mask
	race.Acquire(at)
	return
}
func or[T integer](at *T, mask T) (old T) {
	storing(at)
	old, *at = *at, *at|mask
	race.Acquire(at)
	return
}

// One that fails doesn't write.
func compareAndSwap[T comparable](at *T, old, new T) bool {
	if load(at) != old {
		return false
	}
	storing(at)
	isEqual := *at == old
	if isEqual {
		*at = new
	}
	race.Acquire(at)
	return isEqual
}

var (
	LoadInt32, StoreInt32, SwapInt32       = load[int32], store[int32], swap[int32]
	LoadInt64, StoreInt64, SwapInt64       = load[int64], store[int64], swap[int64]
	LoadUint32, StoreUint32, SwapUint32    = load[uint32], store[uint32], swap[uint32]
	LoadUint64, StoreUint64, SwapUint64    = load[uint64], store[uint64], swap[uint64]
	LoadUintptr, StoreUintptr, SwapUintptr = load[uintptr], store[uintptr], swap[uintptr]
	LoadPointer, StorePointer, SwapPointer = load[unsafe.Pointer], store[unsafe.Pointer], swap[unsafe.Pointer]

	AddInt32, AndInt32, OrInt32       = add[int32], and[int32], or[int32]
	AddInt64, AndInt64, OrInt64       = add[int64], and[int64], or[int64]
	AddUint32, AndUint32, OrUint32    = add[uint32], and[uint32], or[uint32]
	AddUint64, AndUint64, OrUint64    = add[uint64], and[uint64], or[uint64]
	AddUintptr, AndUintptr, OrUintptr = add[uintptr], and[uintptr], or[uintptr]

	CompareAndSwapInt32, CompareAndSwapInt64     = compareAndSwap[int32], compareAndSwap[int64]
	CompareAndSwapUint32, CompareAndSwapUint64   = compareAndSwap[uint32], compareAndSwap[uint64]
	CompareAndSwapUintptr, CompareAndSwapPointer = compareAndSwap[uintptr], compareAndSwap[unsafe.Pointer]
)

type variable[T comparable] struct{ value T }

func (v *variable[T]) Load() T                        { return load(&v.value) }
func (v *variable[T]) Store(value T)                  { store(&v.value, value) }
func (v *variable[T]) Swap(value T) T                 { return swap(&v.value, value) }
func (v *variable[T]) CompareAndSwap(old, new T) bool { return compareAndSwap(&v.value, old, new) }

type number[T integer] struct{ variable[T] }

func (n *number[T]) Add(by T) T   { return add(&n.value, by) }
func (n *number[T]) And(mask T) T { return and(&n.value, mask) }
func (n *number[T]) Or(mask T) T  { return or(&n.value, mask) }

type (
	Bool           struct{ variable[bool] }
	Pointer[T any] struct{ variable[*T] }
	Int32          struct{ number[int32] }
	Int64          struct{ number[int64] }
	Uint32         struct{ number[uint32] }
	Uint64         struct{ number[uint64] }
	Uintptr        struct{ number[uintptr] }
	Value          struct{ plain atomic.Value }
)

func (v *Value) Load() any       { defer race.Acquire(v); return v.plain.Load() }
func (v *Value) Store(value any) { v.Swap(value) }
func (v *Value) Swap(value any) any {
	race.Release(v)
	defer race.Acquire(v)
	return v.plain.Swap(value)
}

func (v *Value) CompareAndSwap(old, new any) bool {
	race.Release(v)
	defer race.Acquire(v)
	return v.plain.CompareAndSwap(old, new)
}
