// Package single runs kvsrv and its lock. One instance is the server. Another has all clerks, as one process does in the
// course's tests. The host's side is in src/labs/kv/single.
package single

import (
	"fmt"
	"sync"
	"time"

	"lockstep/bridge"
	"lockstep/calls"
	"lockstep/labrpc"
	"lockstep/service"
)

// Operation is a call of one of a clerk's methods.
type Operation struct {
	Clerk              int
	Method, Key, Value string
	Version            int
}

// Result is what the method returned.
type Result struct {
	Value   string
	Version int
	Err     string
}

type clerk struct {
	call service.Clerk
	// How many RPCs the current operation has sent.
	sent int
}

var clerks sync.Map

// Serve sets the program up. start returns the objects that handle RPCs.
func Serve(start func() []any, makeClerk func(*labrpc.ClientEnd) service.Clerk) {
	bridge.OnInput = func(boot bridge.Input) {
		var stateSize, gapEvery int
		fmt.Sscan(boot.Name, &stateSize, &gapEvery)
		bridge.UseGaps(gapEvery)
	}
	calls.Export("start", func(any) any {
		var address, typ int
		for _, one := range start() {
			bridge.Serve(one)
			address, typ = bridge.Addresses(one)
		}
		bridge.Emit(bridge.OutBooted, address, typ, 0, "", nil)
		return nil
	})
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

func operate(op Operation) (result Result) {
	c := find[*clerk](&clerks, op.Clerk)
	c.sent = 0
	result.Value, result.Version, result.Err = c.call(op.Method, op.Key, op.Value, op.Version)
	return result
}

func find[T any](all *sync.Map, number int) T {
	found, _ := all.Load(number)
	return found.(T)
}
