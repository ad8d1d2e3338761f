// Package service does for a solution what the course's tester does: it starts a server and calls its
// methods. A main package from tools/go/glue passes in the solution's constructor.
package service

import (
	"fmt"
	"strconv"
	"strings"

	"lockstep/bridge"
	"lockstep/labrpc"
)

// Boot has the arguments for a server's constructor.
type Boot struct {
	Ends            []*labrpc.ClientEnd
	Me              int
	State, Snapshot []byte
}

// Booted has the arguments of this boot.
var Booted Boot

// readBoot reads the input that GoServer.boot sends.
func readBoot(input bridge.Input) Boot {
	size, gaps, _ := strings.Cut(input.Name, " ")
	stateSize, _ := strconv.Atoi(size)
	gapEvery, _ := strconv.Atoi(gaps)
	bridge.UseGaps(gapEvery)
	Booted = Boot{labrpc.Ends(input.B), input.A, input.Data[:stateSize:stateSize], input.Data[stateSize:]}
	return Booted
}

// OnBoot is for a lab that gets all its other inputs through package calls.
func OnBoot(booted func(Boot)) {
	bridge.OnInput = func(input bridge.Input) { booted(readBoot(input)) }
}

// Services converts the result of a constructor, whose type depends on the year.
func Services[Service any](services []Service) (all []any) {
	for _, one := range services {
		all = append(all, one)
	}
	return all
}

// ServeAlone publishes the handlers of a server that has no Raft.
func ServeAlone(services []any) {
	var address, typ int
	for _, service := range services {
		bridge.Serve(service, false)
		address, typ = bridge.Addresses(service)
	}
	bridge.Emit(bridge.OutBooted, address, typ, 0, "", nil)
}

// ServeReplica starts a server, and never returns. start returns the objects that handle RPCs, including the Raft.
func ServeReplica(start func() []any) {
	var services []any
	bridge.WithoutGaps(func() { services = start() })
	raft := -1
	for i, service := range services {
		if _, ok := service.(Stateful); ok {
			raft = i
		}
	}
	if raft < 0 {
		panic("StartKVServer didn't return its Raft")
	}
	for i, service := range services {
		bridge.Serve(service, i == raft)
	}
	watch(services[raft].(Stateful), services...)
}

// Stateful is the part of a Raft that the host watches.
type Stateful interface{ GetState() (int, bool) }

// watch reports that the server has booted, and then calls GetState whenever the host asks. It never returns.
// The page of a run shows the fields of the Raft, and of the services on top of it.
func watch(raft Stateful, services ...any) {
	looks := make(chan struct{}, 1)
	bridge.Look = func() {
		select {
		case looks <- struct{}{}:
		default:
		}
	}
	address, typ := bridge.Addresses(raft)
	var others []byte
	for _, service := range services {
		address, typ := bridge.Addresses(service)
		others = fmt.Appendln(others, address, typ)
	}
	bridge.Emit(bridge.OutBooted, address, typ, 0, "", others)
	look := func() {
		term, isLeader := raft.GetState()
		bridge.Emit(bridge.OutStatus, term, bridge.Bit(isLeader), 0, "", nil)
	}
	for range looks {
		bridge.WithoutGaps(look)
	}
}
