package shardgrp

import (
	"example/kvsrv1/rpc"
	tester "example/tester1"
)

// Call tries each server only once, because the group may have left. It returns ErrWrongGroup if none of them leads.
func Call(client *tester.Clnt, servers []string, method string, args any) (_ Reply, hasRetried bool) {
	for i, server := range servers {
		var reply Reply
		if client.Call(server, "KVServer."+method, args, &reply) && reply.Err != rpc.ErrWrongLeader {
			return reply, i > 0
		}
	}
	return Reply{Err: rpc.ErrWrongGroup}, true
}
