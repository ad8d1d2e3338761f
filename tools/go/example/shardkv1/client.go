// Package shardkv is a sharded store with the interface of MIT's lab of 2025. Lockstep's own tests plant bugs in it.
package shardkv

import (
	"time"

	"example/kvsrv1/rpc"
	kvtest "example/kvtest1"
	"example/shardkv1/shardcfg"
	"example/shardkv1/shardctrler"
	"example/shardkv1/shardgrp"
	tester "example/tester1"
)

type Clerk struct {
	client     *tester.Clnt
	controller *shardctrler.ShardCtrler
	config     *shardcfg.ShardConfig
}

func MakeClerk(client *tester.Clnt, controller *shardctrler.ShardCtrler) kvtest.IKVClerk {
	return &Clerk{client, controller, controller.Query()}
}

func (c *Clerk) call(method, key string, args any) shardgrp.Reply {
	for isRetry := false; ; isRetry = true {
		owner := c.config.Shards[shardcfg.Key2Shard(key)]
		reply, hasRetried := shardgrp.Call(c.client, c.config.Groups[owner], method, args)
		// An earlier attempt may have changed the version, even in another group.
		if reply.Err == rpc.ErrVersion && (isRetry || hasRetried) {
			reply.Err = rpc.ErrMaybe
		}
		if reply.Err != rpc.ErrWrongGroup {
			return reply
		}
		time.Sleep(50 * time.Millisecond)
		c.config = c.controller.Query()
	}
}

func (c *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	reply := c.call("Get", key, &rpc.GetArgs{Key: key})
	return reply.Entry.Value, reply.Entry.Version, reply.Err
}

func (c *Clerk) Put(key, value string, version rpc.Tversion) rpc.Err {
	return c.call("Put", key, &rpc.PutArgs{Key: key, Value: value, Version: version}).Err
}
