// The program of a store with Put and Append.
package main

import (
	disk "course/disk"
	kv "course/kv"
	"lockstep/labrpc"
	"lockstep/service"
)

func main() {}

func init() {
	service.Store(func(boot service.Boot, maxRaftState int) []any {
		return kv.LockstepStart(boot.Ends, boot.Me, disk.LockstepDisk(boot.State, boot.Snapshot), maxRaftState)
	}, func(ends []*labrpc.ClientEnd) service.Clerk {
		clerk := kv.MakeClerk(service.Shuffled(ends))
		return func(method, key, value string, _ int) (string, int, string) {
			switch method {
			case "Put":
				clerk.Put(key, value)
			case "Append":
				clerk.Append(key, value)
			default:
				return clerk.Get(key), 0, "OK"
			}
			return "", 0, "OK"
		}
	})
}
