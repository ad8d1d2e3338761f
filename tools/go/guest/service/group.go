package service

import "lockstep/bridge"

// OnBoot is for a lab that gets all its other inputs through package calls.
func OnBoot(booted func(Boot)) {
	bridge.OnInput = func(input bridge.Input) { booted(readBoot(input)) }
}

// StartReplica starts a server in the background. start returns the objects that handle RPCs, including the Raft.
func StartReplica(start func() []any) { go serve(start) }
