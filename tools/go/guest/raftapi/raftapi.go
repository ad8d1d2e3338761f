// Package raftapi declares the interface of the Raft lab of 2025, for a folder that doesn't have it.
package raftapi

// ApplyMsg carries either a committed command or a snapshot to the service.
type ApplyMsg struct {
	CommandValid, SnapshotValid bool
	CommandIndex                int
	Command                     any
	SnapshotIndex, SnapshotTerm int
	Snapshot                    []byte
}

// Raft is what a service needs from a server's Raft.
type Raft interface {
	GetState() (term int, isLeader bool)
	Kill()
	PersistBytes() (size int)
	Snapshot(lastIndex int, data []byte)
	Start(command any) (index, term int, isLeader bool)
}
