// The program of the sharded store up to 2024. shards-append.go adds the groups.
package main

import (
	controller "course/controller"
	disk "course/disk"
	"lockstep/bridge"
	"lockstep/shards"
)

func main() {}

func init() {
	shards.Replica("configurations", func(place shards.Place, _ *shards.Links) []any {
		server := controller.StartServer(place.Ends, place.Me, disk.LockstepDisk(place.State, place.Snapshot))
		return []any{server, server.Raft()}
	})
	shards.Client("controller", func(first shards.Request, links *shards.Links) func(shards.Request) *shards.Config {
		clerk := bridge.Followed(controller.MakeClerk(links.Ends(first.Controllers)))
		return func(request shards.Request) *shards.Config {
			switch request.Method {
			case "Join":
				clerk.Join(request.Groups)
			case "Leave":
				clerk.Leave(request.Gids)
			case "Move":
				clerk.Move(request.Shard, request.Gid)
			case "Query":
				config := clerk.Query(request.Num)
				return &shards.Config{Num: int(config.Num), Shards: config.Shards[:], Groups: config.Groups}
			}
			return nil
		}
	})
}
