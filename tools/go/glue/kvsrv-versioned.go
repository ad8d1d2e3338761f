// The program of a single server with a versioned Put, and of its lock.
package main

import (
	kv "course/kv"
	lock "course/lock"
	rpc "course/rpc"
	"lockstep/bridge"
	"lockstep/labrpc"
	"lockstep/service"
	"lockstep/single"
	tester "lockstep/tester1"
)

func main() {}

func init() {
	single.Serve(func() []any {
		return service.Services(kv.StartKVServer(&tester.TesterClnt{}, labrpc.Ends(1), tester.GRP0, 0, tester.LockstepDisk(nil, nil)))
	}, func(end *labrpc.ClientEnd) service.Clerk {
		client, servers := tester.LockstepClient([]*labrpc.ClientEnd{end})
		clerk := bridge.Followed(kv.MakeClerk(client, servers[0]))
		return service.Versioned(clerk.Get, clerk.Put)
	})
	single.ServeLocks(func(clerk *single.LockClerk[rpc.Tversion, rpc.Err], name string) single.Lock {
		made := lock.MakeLock(clerk, name)
		return single.Lock{Acquire: func() { made.Acquire() }, Release: func() { made.Release() }}
	})
}
