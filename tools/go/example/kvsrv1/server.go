// Package kvsrv is a single server with the interface of MIT's lab of 2025. Lockstep's own tests plant bugs in it.
package kvsrv

import (
	"sync"

	"example/kvsrv1/rpc"
	"example/labrpc"
	tester "example/tester1"
)

type entry struct {
	value   string
	version rpc.Tversion
}

// KVServer remembers nothing about its clerks. The version keeps a retry from taking effect again.
type KVServer struct {
	mu      sync.Mutex
	entries map[string]entry
}

func StartKVServer([]*labrpc.ClientEnd, tester.Tgid, int, *tester.Persister) []tester.IService {
	return []tester.IService{&KVServer{entries: map[string]entry{}}}
}

func (s *KVServer) Kill() {}

func (s *KVServer) Get(args *rpc.GetArgs, reply *rpc.GetReply) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if found, ok := s.entries[args.Key]; ok {
		*reply = rpc.GetReply{Value: found.value, Version: found.version, Err: rpc.OK}
	} else {
		reply.Err = rpc.ErrNoKey
	}
}

func (s *KVServer) Put(args *rpc.PutArgs, reply *rpc.PutReply) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch s.entries[args.Key].version {
	case args.Version:
		s.entries[args.Key] = entry{args.Value, args.Version + 1}
		reply.Err = rpc.OK
	case 0:
		reply.Err = rpc.ErrNoKey
	default:
		reply.Err = rpc.ErrVersion
	}
}
