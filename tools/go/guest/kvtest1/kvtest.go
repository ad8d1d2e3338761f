// Package kvtest has the parts of the 2025 key/value tester that a solution uses.
package kvtest

import (
	"time"

	"lockstep/kvsrv1/rpc"
	tester "lockstep/tester1"
)

// ElectionTimeout is how long the course's tests wait for a leader.
const ElectionTimeout = time.Second

// IKVClerk is a client of the store.
type IKVClerk interface {
	Put(key, value string, version rpc.Tversion) rpc.Err
	Get(key string) (value string, version rpc.Tversion, err rpc.Err)
}

// RandValue returns a random string.
func RandValue(length int) string { return tester.Randstring(length) }
