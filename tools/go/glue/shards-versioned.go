// The program of the sharded store from 2025.
package main

import (
	shardcfg "course/config"
	controller "course/controller"
	group "course/group"
	kv "course/kv"
	kvsrv "course/kvsrv"
	"lockstep/bridge"
	"lockstep/labrpc"
	"lockstep/service"
	"lockstep/shards"
	tester "lockstep/tester1"
)

func main() {}

func init() {
	shards.Single("configurations", func() []any {
		switch start := any(kvsrv.StartKVServer).(type) {
		case func(*tester.TesterClnt, []*labrpc.ClientEnd, tester.Tgid, int, *tester.Persister) []any:
			return start(new(tester.TesterClnt), labrpc.Ends(1), tester.GRP0, 0, tester.MakePersister())
		case func([]*labrpc.ClientEnd, tester.Tgid, int, *tester.Persister) []tester.IService:
			return service.Services(start(labrpc.Ends(1), tester.GRP0, 0, tester.MakePersister()))
		}
		panic("kvsrv.StartKVServer doesn't have the skeleton's signature")
	})
	shards.Replica("group", func(place shards.Place, _ *shards.Links) []any {
		tester.MaxRaftState = place.MaxRaftState
		gid, persister := tester.Tgid(place.Gid), tester.LockstepDisk(place.State, place.Snapshot)
		return service.Services(group.StartServerShardGrp(place.Ends, gid, place.Me, persister, place.MaxRaftState))
	})
	shards.Client("controller", makeController)
	shards.Clerk(makeClerk)
}

func makeClerk(_ shards.Request, links *shards.Links) service.Clerk {
	own := controller.MakeShardCtrler(tester.LockstepNamedClient(links.End))
	clerk := bridge.Followed(kv.MakeClerk(tester.LockstepNamedClient(links.End), own))
	operate := service.Versioned(clerk.Get, clerk.Put)
	return func(op service.Operation) service.Result {
		if op.Method == "GetClerk" {
			return shards.CachedLeader(clerk, tester.Tgid(1))
		}
		return operate(op)
	}
}

func makeController(_ shards.Request, links *shards.Links) func(shards.Request) *shards.Config {
	own := controller.MakeShardCtrler(tester.LockstepNamedClient(links.End))
	return func(request shards.Request) *shards.Config {
		switch request.Method {
		case "InitConfig":
			own.InitConfig(toTheirs(request.Config))
		case "InitController":
			own.InitController()
		case "ChangeConfigTo":
			own.ChangeConfigTo(toTheirs(request.Config))
		case "Query":
			return toOurs(own.Query())
		}
		return nil
	}
}

func toTheirs(ours shards.Config) *shardcfg.ShardConfig {
	theirs := shardcfg.MakeShardConfig()
	theirs.Num = shardcfg.Tnum(ours.Num)
	for shard, gid := range ours.Shards {
		theirs.Shards[shard] = tester.Tgid(gid)
	}
	for gid, servers := range ours.Groups {
		theirs.Groups[tester.Tgid(gid)] = servers
	}
	return theirs
}

func toOurs(theirs *shardcfg.ShardConfig) *shards.Config {
	if theirs == nil {
		return nil
	}
	ours := &shards.Config{Num: int(theirs.Num), Groups: map[int][]string{}}
	for _, gid := range theirs.Shards {
		ours.Shards = append(ours.Shards, int(gid))
	}
	for gid, servers := range theirs.Groups {
		ours.Groups[int(gid)] = servers
	}
	return ours
}
