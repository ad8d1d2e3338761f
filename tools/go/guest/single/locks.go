package single

import (
	"sync"
	"sync/atomic"

	"lockstep/calls"
	"lockstep/service"
)

// Lock has the methods of one of the solution's locks.
type Lock struct{ Acquire, Release func() }

// A request is a lock's operation. It waits for the host before and after it runs, so that a test can aim its faults.
type request struct {
	operation
	ID      int
	proceed chan struct{}
	result  chan service.Result
}

var (
	locks, pending sync.Map
	requests       = make(chan *request, 64)
	lastRequest    atomic.Int64
)

// LockClerk is the clerk that a lock gets.
type LockClerk[V ~uint64, E ~string] struct{ number int }

func (c *LockClerk[V, E]) Get(key string) (string, V, E) {
	result := ask(c.number, service.Operation{Method: "Get", Key: key})
	return result.Value, V(result.Version), E(result.Err)
}

func (c *LockClerk[V, E]) Put(key, value string, version V) E {
	return E(ask(c.number, service.Operation{Method: "Put", Key: key, Value: value, Version: int(version)}).Err)
}

// The operation runs on the lock's goroutine, so that its RPCs have the lock's lines.
func ask(clerk int, op service.Operation) service.Result {
	r := &request{operation{op, clerk}, int(lastRequest.Add(1)), make(chan struct{}), make(chan service.Result, 1)}
	pending.Store(r.ID, r)
	defer pending.Delete(r.ID)
	requests <- r
	<-r.proceed
	result := operate(r.operation)
	r.result <- result
	<-r.proceed
	return result
}

// ServeLocks adds the solution's lock to the program.
func ServeLocks[V ~uint64, E ~string](makeLock func(clerk *LockClerk[V, E], name string) Lock) {
	type arguments struct {
		Lock, Clerk int
		Name        string
	}
	calls.Export("MakeLock", func(a arguments) any {
		locks.Store(a.Lock, makeLock(&LockClerk[V, E]{a.Clerk}, a.Name))
		return nil
	})
	calls.Export("Acquire", func(a arguments) any { find[Lock](&locks, a.Lock).Acquire(); return nil })
	calls.Export("Release", func(a arguments) any { find[Lock](&locks, a.Lock).Release(); return nil })
	calls.Export("next request", func(any) *request { return <-requests })
	calls.Export("run request", func(id int) service.Result {
		r := find[*request](&pending, id)
		r.proceed <- struct{}{}
		return <-r.result
	})
	calls.Export("end request", func(id int) any { close(find[*request](&pending, id).proceed); return nil })
}
