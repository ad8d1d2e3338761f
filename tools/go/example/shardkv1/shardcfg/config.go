// Package shardcfg has what the example needs from the course's package of that name.
package shardcfg

import (
	"hash/fnv"
	"io"

	tester "example/tester1"
)

const NShards = 12

type Tnum int

type ShardConfig struct {
	Groups map[tester.Tgid][]string
	Shards [NShards]tester.Tgid
	Num    Tnum
}

func MakeShardConfig() *ShardConfig { return &ShardConfig{Groups: map[tester.Tgid][]string{}} }

func Key2Shard(key string) int {
	hash := fnv.New32a()
	io.WriteString(hash, key)
	return int(hash.Sum32() % NShards)
}
