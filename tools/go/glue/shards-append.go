package main

import (
	disk "course/disk"
	kv "course/kv"
	"lockstep/bridge"
	"lockstep/service"
	"lockstep/shards"
)

func init() {
	shards.Replica("group", func(place shards.Place, links *shards.Links) []any {
		persister, controllers := disk.LockstepDisk(place.State, place.Snapshot), links.Ends(place.Controllers)
		server := kv.StartServer(place.Ends, place.Me, persister, place.MaxRaftState, place.Gid, controllers, links.End)
		return []any{server, kv.LockstepRaft(server)}
	})
	shards.Clerk(func(first shards.Request, links *shards.Links) service.Clerk {
		clerk := bridge.Followed(kv.MakeClerk(links.Ends(first.Controllers), links.End))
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
