package tester

// Up to 2024, the Persister belongs to the solution's own package. This file is then copied there, so it must compile
// as Go 1.13, and its other top-level names must not clash with a student's.

import (
	lockstepSync "sync"

	lockstepBridge "lockstep/bridge"
)

// Persister is a server's disk. A save returns at once, but the host holds back all later outputs until the data is
// durable. So to every other machine, saving looks synchronous.
type Persister struct {
	// Some solutions use these three fields directly.
	mu                  lockstepSync.Mutex
	raftstate, snapshot []byte
	isDisk              bool
}

// What a read returns if nothing is saved. In 2020 that is nil, and solutions test for it; see labs/raft/solution.ts.
var lockstepEmpty []byte = []byte{}

// MakePersister returns a Persister that only keeps its data in memory.
func MakePersister() *Persister { return new(Persister) }

// LockstepDisk returns the Persister that writes to the server's disk.
func LockstepDisk(state, snapshot []byte) *Persister {
	return &Persister{raftstate: state, snapshot: snapshot, isDisk: true}
}

// Copy returns a Persister with the same data, in memory.
func (p *Persister) Copy() *Persister {
	return &Persister{raftstate: p.raftstate, snapshot: p.snapshot}
}

// Checkpoint is the name of Copy from 2026.
func (p *Persister) Checkpoint() *Persister { return p.Copy() }

// ReadRaftState returns a copy of the saved state.
func (p *Persister) ReadRaftState() []byte { return append(lockstepEmpty, p.raftstate...) }

// ReadSnapshot returns a copy of the saved snapshot.
func (p *Persister) ReadSnapshot() []byte { return append(lockstepEmpty, p.snapshot...) }

// RaftStateSize returns the size that the tests' limits count: the saved state's length if gob had encoded it.
func (p *Persister) RaftStateSize() int { return lockstepBridge.SizeInGob(p.raftstate) }

// SnapshotSize returns the length of the saved snapshot. Code that sends a snapshot in chunks uses it as an offset.
func (p *Persister) SnapshotSize() int { return len(p.snapshot) }

// Save replaces the state and the snapshot atomically.
func (p *Persister) Save(state, snapshot []byte) { p.store(state, snapshot, true) }

// SaveStateAndSnapshot is the name of Save up to 2022.
func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) { p.store(state, snapshot, true) }

// SaveRaftState replaces the state and keeps the snapshot.
func (p *Persister) SaveRaftState(state []byte) { p.store(state, nil, false) }

func (p *Persister) store(state, snapshot []byte, hasSnapshot bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.raftstate = append([]byte{}, state...)
	if hasSnapshot {
		p.snapshot = append([]byte{}, snapshot...)
	}
	p.lockstepSave()
}

// The methods that a student has added use these two; see persister.ts.

func (p *Persister) lockstepSave() {
	if p.isDisk {
		lockstepBridge.Save(p.raftstate, p.snapshot)
	}
}

func lockstepClone(data []byte) []byte { return append([]byte{}, data...) }
