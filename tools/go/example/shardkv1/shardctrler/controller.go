// Package shardctrler moves shards. It keeps the current and the next configuration in a kvsrv, where each one's version
// equals its number. So only the first Put for a number succeeds.
package shardctrler

import (
	"encoding/json"
	"time"

	kvsrv "example/kvsrv1"
	"example/kvsrv1/rpc"
	kvtest "example/kvtest1"
	"example/shardkv1/shardcfg"
	"example/shardkv1/shardgrp"
	tester "example/tester1"
)

type ShardCtrler struct {
	client *tester.Clnt
	store  kvtest.IKVClerk
}

func MakeShardCtrler(client *tester.Clnt) *ShardCtrler {
	return &ShardCtrler{client, kvsrv.MakeClerk(client, tester.ServerName(tester.GRP0, 0))}
}

func (c *ShardCtrler) read(key string) (config *shardcfg.ShardConfig) {
	text, _, _ := c.store.Get(key)
	json.Unmarshal([]byte(text), &config)
	return config
}

func (c *ShardCtrler) write(key string, config *shardcfg.ShardConfig) rpc.Err {
	text, _ := json.Marshal(config)
	return c.store.Put(key, string(text), rpc.Tversion(config.Num-1))
}

func (c *ShardCtrler) Query() *shardcfg.ShardConfig { return c.read("current") }
func (c *ShardCtrler) InitController()              { c.finish(c.read("next")) }

func (c *ShardCtrler) InitConfig(first *shardcfg.ShardConfig) {
	c.write("next", first)
	c.write("current", first)
}

func (c *ShardCtrler) ChangeConfigTo(wanted *shardcfg.ShardConfig) {
	if c.write("next", wanted) != rpc.ErrVersion {
		// After ErrMaybe, another controller may have won.
		winner := c.read("next")
		c.finish(winner)
	}
}

func (c *ShardCtrler) finish(next *shardcfg.ShardConfig) {
	current := c.Query()
	if current.Num >= next.Num {
		return
	}
	for shard, owner := range next.Shards {
		for owner != current.Shards[shard] && !c.move(shard, current, next) {
			// If another controller has finished the change, the old owner may be gone.
			if c.Query().Num >= next.Num {
				return
			}
			time.Sleep(50 * time.Millisecond)
		}
	}
	c.write("current", next)
}

func (c *ShardCtrler) move(shard int, from, to *shardcfg.ShardConfig) bool {
	args := shardgrp.Move{Shard: shard, Num: to.Num}
	step := func(method string, config *shardcfg.ShardConfig) bool {
		reply, _ := shardgrp.Call(c.client, config.Groups[config.Shards[shard]], method, &args)
		args.Entries = reply.Entries
		return reply.Err == rpc.OK
	}
	return step("FreezeShard", from) && step("InstallShard", to) && step("DeleteShard", from)
}
