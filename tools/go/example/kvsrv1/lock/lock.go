// Package lock builds a lock from one key, whose value is the holder's id.
package lock

import (
	"time"

	"example/kvsrv1/rpc"
	kvtest "example/kvtest1"
)

const free = ""

type Lock struct {
	clerk   kvtest.IKVClerk
	key, id string
}

func MakeLock(clerk kvtest.IKVClerk, name string) *Lock {
	return &Lock{clerk: clerk, key: name, id: kvtest.RandValue(8)}
}

// Acquire learns from its next Get whether a Put that returned ErrMaybe took effect.
func (l *Lock) Acquire() {
	for {
		holder, version, _ := l.clerk.Get(l.key)
		if holder == l.id || holder == free && l.clerk.Put(l.key, l.id, version) == rpc.OK {
			return
		}
		time.Sleep(10 * time.Millisecond)
	}
}

// Release can ignore ErrMaybe, because only the holder changes the version of a lock that is held.
func (l *Lock) Release() {
	_, version, _ := l.clerk.Get(l.key)
	l.clerk.Put(l.key, free, version)
}
