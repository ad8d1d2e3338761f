// The program of a store with a versioned Put.
package main

import (
	kv "course/kv"
	"lockstep/bridge"
	"lockstep/labrpc"
	"lockstep/service"
	tester "lockstep/tester1"
)

func main() {}

func init() {
	service.Store(func(boot service.Boot, maxRaftState int) []any {
		tester.MaxRaftState = maxRaftState
		persister := tester.LockstepDisk(boot.State, boot.Snapshot)
		return service.Services(kv.StartKVServer(boot.Ends, tester.GRP0, boot.Me, persister, maxRaftState))
	}, func(ends []*labrpc.ClientEnd) service.Clerk {
		clerk := bridge.Followed(kv.MakeClerk(tester.LockstepClient(ends)))
		return service.WithLeader(clerk, service.Versioned(clerk.Get, clerk.Put))
	})
}
