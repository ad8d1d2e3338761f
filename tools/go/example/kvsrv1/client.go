package kvsrv

import (
	"time"

	"example/kvsrv1/rpc"
	kvtest "example/kvtest1"
	tester "example/tester1"
)

type Clerk struct {
	client *tester.Clnt
	server string
}

func MakeClerk(client *tester.Clnt, server string) kvtest.IKVClerk {
	return &Clerk{client, server}
}

// call retries until a reply arrives.
func (c *Clerk) call(method string, args, reply any) (hasRetried bool) {
	for !c.client.Call(c.server, method, args, reply) {
		hasRetried = true
		time.Sleep(20 * time.Millisecond)
	}
	return hasRetried
}

func (c *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	var reply rpc.GetReply
	c.call("KVServer.Get", &rpc.GetArgs{Key: key}, &reply)
	return reply.Value, reply.Version, reply.Err
}

func (c *Clerk) Put(key, value string, version rpc.Tversion) rpc.Err {
	var reply rpc.PutReply
	hasRetried := c.call("KVServer.Put", &rpc.PutArgs{Key: key, Value: value, Version: version}, &reply)
	if hasRetried && reply.Err == rpc.ErrVersion {
		// An earlier attempt may have changed the version.
		return rpc.ErrMaybe
	}
	return reply.Err
}
