// Package single runs kvsrv and its lock. One instance is the server. Another has all clerks, as one process does in the
// course's tests. The host's side is in src/labs/kv/single.
package single

import (
	"sync"
	"time"

	"lockstep/bridge"
	"lockstep/calls"
	"lockstep/labrpc"
	"lockstep/service"
)

// operation names the clerk to use.
type operation struct {
	service.Operation
	Clerk int
}

type clerk struct {
	call service.Clerk
	// How many RPCs the current operation has sent.
	sent int
}

var clerks sync.Map

// Serve sets the program up. start returns the objects that handle RPCs.
func Serve(start func() []any, makeClerk func(*labrpc.ClientEnd) service.Clerk) {
	service.OnBoot(func(service.Boot) {})
	calls.Export("start", func(any) any { service.ServeAlone(start()); return nil })
	calls.Export("MakeClerk", func(number int) any {
		made := &clerk{}
		made.call = makeClerk(labrpc.Paced(0, made.pace))
		clerks.Store(number, made)
		return nil
	})
	calls.Export("operate", operate)
	calls.Export("heap", func(any) uint64 { return bridge.LiveBytes() })
}

// A clerk that retries forever without a pause would take long to simulate, so its network gets slower.
func (c *clerk) pace() {
	c.sent++
	time.Sleep(time.Duration(min(c.sent/4*20, 500)) * time.Millisecond)
}

func operate(op operation) service.Result {
	c := find[*clerk](&clerks, op.Clerk)
	c.sent = 0
	return c.call(op.Operation)
}

func find[T any](all *sync.Map, number int) T {
	found, _ := all.Load(number)
	return found.(T)
}
