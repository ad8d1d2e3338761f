// Package sync is Go's, with reports to the host. Only the solution imports it, so the locks inside our packages and
// the standard library hide no races.
package sync

import (
	"sync"
	"unsafe"

	"lockstep/race"
)

type Locker = sync.Locker

type Mutex struct{ own RWMutex }

func (m *Mutex) Lock()         { m.own.Lock() }
func (m *Mutex) TryLock() bool { return m.own.TryLock() }
func (m *Mutex) Unlock()       { m.own.Unlock() }

type RWMutex struct {
	plain sync.RWMutex
	// Readers release this instead, so they stay unordered among themselves.
	readers byte
}

func (m *RWMutex) Lock()           { m.plain.Lock(); m.took(race.Locks) }
func (m *RWMutex) RLock()          { m.plain.RLock(); m.took(race.RLocks) }
func (m *RWMutex) TryLock() bool   { return m.plain.TryLock() && m.took(race.Locks) }
func (m *RWMutex) TryRLock() bool  { return m.plain.TryRLock() && m.took(race.RLocks) }
func (m *RWMutex) Unlock()         { race.Release(m); m.leave(); m.plain.Unlock() }
func (m *RWMutex) RUnlock()        { race.Release(&m.readers); m.leave(); m.plain.RUnlock() }
func (m *RWMutex) RLocker() Locker { return (*reader)(m) }
func (m *RWMutex) leave()          { race.Report(race.Unlocks, unsafe.Pointer(m)) }

func (m *RWMutex) took(event race.Event) bool {
	if race.Acquire(m); event == race.Locks {
		race.Acquire(&m.readers)
	}
	race.Report(event, unsafe.Pointer(m))
	return true
}

type reader RWMutex

func (r *reader) Lock()   { (*RWMutex)(r).RLock() }
func (r *reader) Unlock() { (*RWMutex)(r).RUnlock() }

type Cond struct {
	L     Locker
	plain sync.Cond
}

func NewCond(l Locker) *Cond { return &Cond{L: l} }
func (c *Cond) Wait()        { c.plain.L = c.L; c.plain.Wait(); race.Acquire(c) }
func (c *Cond) Signal()      { race.Release(c); c.plain.Signal() }
func (c *Cond) Broadcast()   { race.Release(c); c.plain.Broadcast() }

type WaitGroup struct{ plain sync.WaitGroup }

func (g *WaitGroup) Add(delta int) { race.Release(g); g.plain.Add(delta) }
func (g *WaitGroup) Done()         { g.Add(-1) }
func (g *WaitGroup) Wait()         { g.plain.Wait(); race.Acquire(g) }
func (g *WaitGroup) Go(f func())   { g.Add(1); go func() { defer g.Done(); f() }() }

type Once struct{ plain sync.Once }

func (o *Once) Do(f func()) {
	o.plain.Do(func() { defer race.Release(o); f() })
	race.Acquire(o)
}

func OnceFunc(f func()) func() {
	once := new(Once)
	return func() { once.Do(f) }
}

func OnceValue[T any](f func() T) func() T {
	var value T
	run := OnceFunc(func() { value = f() })
	return func() T { run(); return value }
}

func OnceValues[T, U any](f func() (T, U)) func() (T, U) {
	var first T
	var second U
	run := OnceFunc(func() { first, second = f() })
	return func() (T, U) { run(); return first, second }
}

type Pool struct {
	New   func() any
	plain sync.Pool
}

func (p *Pool) Put(value any) { race.Release(p); p.plain.Put(value) }
func (p *Pool) Get() any      { defer race.Acquire(p); p.plain.New = p.New; return p.plain.Get() }

// Map assumes an order between all keys.
type Map struct{ plain sync.Map }

func (m *Map) writing() *sync.Map { race.Release(m); return &m.plain }

func (m *Map) Load(key any) (any, bool) { defer race.Acquire(m); return m.plain.Load(key) }
func (m *Map) Store(key, value any)     { m.Swap(key, value) }
func (m *Map) Delete(key any)           { m.LoadAndDelete(key) }
func (m *Map) Clear()                   { defer race.Acquire(m); m.writing().Clear() }
func (m *Map) Swap(key, value any) (any, bool) {
	defer race.Acquire(m)
	return m.writing().Swap(key, value)
}
func (m *Map) LoadAndDelete(key any) (any, bool) {
	defer race.Acquire(m)
	return m.writing().LoadAndDelete(key)
}

func (m *Map) LoadOrStore(key, value any) (any, bool) {
	defer race.Acquire(m)
	return m.writing().LoadOrStore(key, value)
}

func (m *Map) CompareAndSwap(key, old, new any) bool {
	defer race.Acquire(m)
	return m.writing().CompareAndSwap(key, old, new)
}

func (m *Map) CompareAndDelete(key, old any) bool {
	defer race.Acquire(m)
	return m.writing().CompareAndDelete(key, old)
}

func (m *Map) Range(f func(key, value any) bool) {
	defer race.Acquire(m)
	m.plain.Range(func(key, value any) bool { race.Acquire(m); return f(key, value) })
}
