// Package shards does for both sharded stores what the course's tester does. The host's side is in src/labs/shardkv.
package shards

import (
	"reflect"
	"sync"

	"lockstep/calls"
	"lockstep/labrpc"
	"lockstep/service"
)

// Place is a server's place in the cluster. The servers of group 0 store the configurations.
type Place struct {
	service.Boot
	Gid, MaxRaftState  int
	Peers, Controllers []string
}

// Config is a configuration of either store.
type Config struct {
	Num    int
	Shards []int
	Groups map[int][]string
}

// Request has the arguments for any method of a clerk or a controller.
type Request struct {
	service.Operation
	Client, Num, Shard, Gid int
	Controllers             []string
	Gids                    []int
	Groups                  map[int][]string
	Config                  Config
	IsTimed                 bool
}

var boot service.Boot

func init() {
	service.OnBoot(func(given service.Boot) { boot = given })
}

// Replica publishes the constructor of a server that has a Raft.
func Replica(name string, start func(Place, *Links) []any) {
	calls.Export(name, func(place Place) any {
		place.State, place.Snapshot = boot.State, boot.Snapshot
		for _, peer := range place.Peers {
			place.Ends = append(place.Ends, labrpc.Named(peer, nil))
		}
		go service.ServeReplica(func() []any { return start(place, new(Links)) })
		return nil
	})
}

// Single publishes the constructor of a server without a Raft.
func Single(name string, start func() []any) {
	calls.Export(name, func(Place) any { service.ServeAlone(start()); return nil })
}

// Client publishes a kind of client. Each client is made at its first request, and has one request at a time.
func Client[Result any](name string, construct func(Request, *Links) func(Request) Result) {
	type client struct {
		links   Links
		perform func(Request) Result
	}
	var clients sync.Map
	calls.Export(name, func(request Request) Result {
		found, isKnown := clients.LoadOrStore(request.Client, new(client))
		c := found.(*client)
		if !isKnown {
			c.perform = construct(request, &c.links)
		}
		c.links.reset(request.IsTimed)
		return c.perform(request)
	})
}

// CachedLeader returns clerk.GetClerk(gid).Leader() as a Version. A skeleton before 2026 has neither those methods nor
// their types, so this uses reflection.
func CachedLeader(clerk, gid any) service.Result {
	get := reflect.ValueOf(clerk).MethodByName("GetClerk")
	if !get.IsValid() {
		return service.Result{}
	}
	found := get.Call([]reflect.Value{reflect.ValueOf(gid)})
	if !found[1].Bool() {
		return service.Result{Err: "no clerk"}
	}
	return service.Result{Version: found[0].Interface().(interface{ Leader() int }).Leader()}
}

// Clerk publishes the store's clerk.
func Clerk(construct func(Request, *Links) service.Clerk) {
	Client("clerk", func(first Request, links *Links) func(Request) service.Result {
		clerk := construct(first, links)
		return func(request Request) service.Result { return clerk(request.Operation) }
	})
}
