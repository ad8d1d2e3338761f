// Package shardgrp is a group of servers that stores some shards.
package shardgrp

import (
	"bytes"
	"maps"

	"example/kvraft1/rsm"
	"example/kvsrv1/rpc"
	"example/labgob"
	"example/labrpc"
	"example/shardkv1/shardcfg"
	tester "example/tester1"
)

type Entry struct {
	Value   string
	Version rpc.Tversion
}

type Shard struct {
	// The latest configuration in which the shard came or went.
	Num      shardcfg.Tnum
	IsServed bool
	Entries  map[string]Entry
}

// Move has the arguments of FreezeShard, InstallShard and DeleteShard.
type Move struct {
	Shard   int
	Num     shardcfg.Tnum
	Entries map[string]Entry
}

// Each step of a move has its own type in the log.
type (
	Freeze  Move
	Install Move
	Delete  Move
)

type Reply struct {
	Err     rpc.Err
	Entry   Entry
	Entries map[string]Entry
}

// KVServer needs no lock, because only the RSM's goroutine touches the shards.
type KVServer struct {
	rsm    *rsm.RSM
	shards []Shard
}

func StartServerShardGrp(peers []*labrpc.ClientEnd, gid tester.Tgid, me int, disk *tester.Persister, maxRaftState int) []tester.IService {
	for _, request := range []any{rpc.GetArgs{}, rpc.PutArgs{}, Freeze{}, Install{}, Delete{}} {
		labgob.Register(request)
	}
	s := &KVServer{shards: make([]Shard, shardcfg.NShards)}
	for i := range s.shards {
		s.shards[i].IsServed = gid == 1
	}
	s.rsm = rsm.MakeRSM(peers, me, disk, maxRaftState, s)
	return []tester.IService{s, s.rsm.Raft()}
}

func (s *KVServer) Kill()                                 {}
func (s *KVServer) Get(args *rpc.GetArgs, reply *Reply)   { s.submit(*args, reply) }
func (s *KVServer) Put(args *rpc.PutArgs, reply *Reply)   { s.submit(*args, reply) }
func (s *KVServer) FreezeShard(args *Move, reply *Reply)  { s.submit(Freeze(*args), reply) }
func (s *KVServer) InstallShard(args *Move, reply *Reply) { s.submit(Install(*args), reply) }
func (s *KVServer) DeleteShard(args *Move, reply *Reply)  { s.submit(Delete(*args), reply) }

func (s *KVServer) submit(request any, reply *Reply) {
	err, result := s.rsm.Submit(request)
	if reply.Err = err; err == rpc.OK {
		*reply = result.(Reply)
	}
}

// DoOp ignores a step of a move that has already happened. So the next step ignores whatever a late Freeze returns.
func (s *KVServer) DoOp(request any) any {
	switch args := request.(type) {
	case rpc.GetArgs:
		return s.shards[shardcfg.Key2Shard(args.Key)].get(args.Key)
	case rpc.PutArgs:
		return Reply{Err: s.shards[shardcfg.Key2Shard(args.Key)].put(args)}
	case Freeze:
		if shard := &s.shards[args.Shard]; args.Num >= shard.Num {
			shard.Num, shard.IsServed = args.Num, false
			return Reply{Err: rpc.OK, Entries: maps.Clone(shard.Entries)}
		}
	case Install:
		if shard := &s.shards[args.Shard]; args.Num > shard.Num {
			*shard = Shard{args.Num, true, maps.Clone(args.Entries)}
		}
	case Delete:
		if shard := &s.shards[args.Shard]; args.Num == shard.Num {
			shard.Entries = nil
		}
	}
	return Reply{Err: rpc.OK}
}

func (shard *Shard) get(key string) Reply {
	if !shard.IsServed {
		return Reply{Err: rpc.ErrWrongGroup}
	}
	if entry, ok := shard.Entries[key]; ok {
		return Reply{Err: rpc.OK, Entry: entry}
	}
	return Reply{Err: rpc.ErrNoKey}
}

func (shard *Shard) put(args rpc.PutArgs) rpc.Err {
	found := shard.get(args.Key)
	if found.Err == rpc.ErrWrongGroup || found.Err == rpc.ErrNoKey && args.Version > 0 {
		return found.Err
	}
	if found.Entry.Version != args.Version {
		return rpc.ErrVersion
	}
	if shard.Entries == nil {
		shard.Entries = map[string]Entry{}
	}
	shard.Entries[args.Key] = Entry{args.Value, args.Version + 1}
	return rpc.OK
}

func (s *KVServer) Snapshot() []byte {
	var data bytes.Buffer
	labgob.NewEncoder(&data).Encode(s.shards)
	return data.Bytes()
}

func (s *KVServer) Restore(data []byte) {
	s.shards = nil
	if err := labgob.NewDecoder(bytes.NewBuffer(data)).Decode(&s.shards); err != nil {
		panic(err)
	}
}
