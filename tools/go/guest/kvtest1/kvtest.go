// Package kvtest has the parts of the 2025 key/value tester that a solution uses.
package kvtest

import (
	"strconv"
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

// Only this file's import of rpc is changed to the solution's own package.
type (
	version = rpc.Tversion
	outcome = rpc.Err
)

// MakeKeys returns the keys k0, k1 and so on.
func MakeKeys(count int) (keys []string) {
	for i := range count {
		keys = append(keys, "k"+strconv.Itoa(i))
	}
	return keys
}

// RandValue returns a random string.
func RandValue(length int) string { return tester.Randstring(length) }
