package kvraft

import (
	lockstepDisk "course/disk"
	lockstepRPC "lockstep/labrpc"
)

// LockstepStart returns a server and its Raft. Like the tester, it's in the store's package and reads a private field.
func LockstepStart(ends []*lockstepRPC.ClientEnd, me int, disk *lockstepDisk.Persister, limit int) []interface{} {
	server := StartKVServer(ends, me, disk, limit)
	return []interface{}{server, server.rf}
}
