// The program of a single server with Put and Append.
package main

import (
	kv "course/kv"
	"lockstep/bridge"
	"lockstep/labrpc"
	"lockstep/service"
	"lockstep/single"
)

func main() {}

func init() {
	single.Serve(func() []any { return []any{kv.StartKVServer()} }, func(end *labrpc.ClientEnd) service.Clerk {
		clerk := bridge.Followed(kv.MakeClerk(end))
		return func(op service.Operation) service.Result {
			switch op.Method {
			case "Get":
				return service.Result{Value: clerk.Get(op.Key), Err: "OK"}
			case "Put":
				clerk.Put(op.Key, op.Value)
			case "Append":
				return service.Result{Value: clerk.Append(op.Key, op.Value), Err: "OK"}
			}
			return service.Result{Err: "OK"}
		}
	})
}
