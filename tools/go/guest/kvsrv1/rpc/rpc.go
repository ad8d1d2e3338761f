// Package rpc declares the messages of the key/value lab of 2025, for a folder that doesn't have them.
package rpc

type (
	// Err is the outcome of an operation.
	Err string
	// Tversion counts the writes to a key.
	Tversion uint64

	GetArgs  struct{ Key string }
	GetReply struct {
		Value   string
		Version Tversion
		Err     Err
	}
	PutArgs struct {
		Key, Value string
		Version    Tversion
	}
	PutReply struct{ Err Err }
)

// The outcomes. Each one's value is its name.
const (
	ErrMaybe, ErrNoKey, ErrVersion = "ErrMaybe", "ErrNoKey", "ErrVersion"
	ErrWrongGroup, ErrWrongLeader  = "ErrWrongGroup", "ErrWrongLeader"
	OK                             = "OK"
)
