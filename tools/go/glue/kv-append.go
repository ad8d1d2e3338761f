// The program of a store with Put and Append.
package main

import (
	disk "course/disk"
	kv "course/kv"
	"lockstep/bridge"
	"lockstep/labrpc"
	"lockstep/service"
)

func main() {}

func init() {
	service.Store(func(boot service.Boot, maxRaftState int) []any {
		return kv.LockstepStart(boot.Ends, boot.Me, disk.LockstepDisk(boot.State, boot.Snapshot), maxRaftState)
	}, func(ends []*labrpc.ClientEnd) service.Clerk {
		clerk := bridge.Followed(kv.MakeClerk(service.Shuffled(ends)))
		return func(op service.Operation) service.Result {
			switch op.Method {
			case "Get":
				return service.Result{Value: clerk.Get(op.Key), Err: "OK"}
			case "Put":
				clerk.Put(op.Key, op.Value)
			case "Append":
				clerk.Append(op.Key, op.Value)
			}
			return service.Result{Err: "OK"}
		}
	})
}
