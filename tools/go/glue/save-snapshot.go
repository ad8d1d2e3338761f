package raft

// SaveSnapshot replaces the snapshot and keeps the state. Only the earliest Persister has it.
func (p *Persister) SaveSnapshot(data []byte) { p.snapshot = clone(data) }
