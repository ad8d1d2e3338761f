package main

import (
	disk "course/disk"
	kv "course/kv"
	"lockstep/shards"
)

func init() {
	shards.Replica("group", func(place shards.Place, links *shards.Links) []any {
		persister, controllers := disk.LockstepDisk(place.State, place.Snapshot), links.Ends(place.Controllers)
		server := kv.StartServer(place.Ends, place.Me, persister, place.MaxRaftState, place.Gid, controllers, links.End)
		return []any{server, kv.LockstepRaft(server)}
	})
	shards.Client("clerk", func(first shards.Request, links *shards.Links) func(shards.Request) shards.Entry {
		clerk := kv.MakeClerk(links.Ends(first.Controllers), links.End)
		return func(request shards.Request) shards.Entry {
			switch request.Method {
			case "Put":
				clerk.Put(request.Key, request.Value)
			case "Append":
				clerk.Append(request.Key, request.Value)
			case "Get":
				return shards.Entry{Value: clerk.Get(request.Key), Err: "OK"}
			}
			return shards.Entry{Err: "OK"}
		}
	})
}
