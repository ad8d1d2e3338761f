// The program of a single server with Put and Append.
package main

import (
	kv "course/kv"
	"lockstep/labrpc"
	"lockstep/service"
	"lockstep/single"
)

func main() {}

func init() {
	single.Serve(func() []any { return []any{kv.StartKVServer()} }, func(end *labrpc.ClientEnd) service.Clerk {
		clerk := kv.MakeClerk(end)
		return func(method, key, value string, _ int) (string, int, string) {
			switch method {
			case "Get":
				return clerk.Get(key), 0, "OK"
			case "Append":
				return clerk.Append(key, value), 0, "OK"
			}
			clerk.Put(key, value)
			return "", 0, "OK"
		}
	})
}
