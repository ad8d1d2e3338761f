package service

import (
	"fmt"
	"strconv"

	"lockstep/bridge"
)

// Peer is a solution's Raft. Start is separate, because a solution may give its parameter a type of its own.
type Peer struct {
	Raft  Stateful
	Start func(command string) (int, int, bool)
}

type raftService[Message any] struct {
	Peer
	read func(*Message) applied
	// Closed once Make has returned.
	made chan struct{}
	// The latest snapshot that the host wants Raft to take.
	snapshots chan bridge.Input
}

// Raft sets the program up for the Raft lab.
func Raft[Message any](construct func(Boot, chan Message) Peer) {
	s := &raftService[Message]{read: readerOf[Message](), made: make(chan struct{}), snapshots: make(chan bridge.Input, 1)}
	bridge.IsStandIn = isCommand
	bridge.OnInput = func(input bridge.Input) {
		switch input.Kind {
		case bridge.InBoot:
			go s.boot(construct, readBoot(input))
		case bridge.InStart:
			go s.start(input.A, string(input.Data))
		case bridge.InSnapshot:
			select {
			case <-s.snapshots:
			default:
			}
			s.snapshots <- input
		}
	}
}

// Our commands are strings, so that reports can name them. Nearly all of the course's are ints.
func isCommand(value any) bool {
	_, ok := value.(string)
	return ok
}

func (s *raftService[Message]) boot(construct func(Boot, chan Message) Peer, boot Boot) {
	applyCh := make(chan Message)
	go s.apply(applyCh)
	bridge.WithoutGaps(func() { s.Peer = construct(boot, applyCh) })
	close(s.made)
	bridge.Serve(s.Raft, true)
	watch(s.Raft)
}

func (s *raftService[Message]) start(id int, command string) {
	index, term, isLeader := s.Start(command)
	bridge.Emit(bridge.OutStarted, index, term, bridge.Bit(isLeader), strconv.Itoa(id), nil)
}

// ReadsAfterMake is true for the years in which a Make that sends on applyCh never returns.
var ReadsAfterMake bool

// apply reads applyCh and calls Snapshot in one goroutine, as the course's tester does. So a Raft that holds its lock
// while it sends on applyCh deadlocks here as it does there.
func (s *raftService[Message]) apply(applyCh chan Message) {
	if ReadsAfterMake {
		<-s.made
	}
	for {
		select {
		case input := <-s.snapshots:
			s.snapshot(input)
		case message, isOpen := <-applyCh:
			if !isOpen {
				return
			}
			bridge.Turn()
			s.deliver(s.read(&message))
			bridge.Receive()
			if len(s.snapshots) > 0 {
				s.snapshot(<-s.snapshots)
			}
		}
	}
}

func (s *raftService[Message]) snapshot(input bridge.Input) {
	// The service is still encoding this snapshot. The host sends it again when that is done.
	for input.B != 0 {
		input = <-s.snapshots
	}
	if raft, ok := s.Raft.(interface{ Snapshot(int, []byte) }); ok {
		raft.Snapshot(input.A, input.Data)
	}
}

// Installer is a Raft of 2021 or 2022, whose service must ask before it uses a snapshot.
type Installer interface {
	CondInstallSnapshot(term, index int, snapshot []byte) bool
}

// AsksToInstall is true for the years that have CondInstallSnapshot.
var AsksToInstall bool

func (s *raftService[Message]) deliver(message applied) {
	switch {
	case message.IsSnapshot:
		if AsksToInstall {
			<-s.made
			raft, ok := s.Raft.(Installer)
			if ok && !raft.CondInstallSnapshot(message.SnapshotTerm, message.SnapshotIndex, message.Snapshot) {
				return
			}
		}
		bridge.Emit(bridge.OutSnapshot, message.SnapshotIndex, message.SnapshotTerm, 0, "", message.Snapshot)
	case message.IsCommand:
		command, ok := message.Command.(string)
		if !ok {
			command = fmt.Sprintf("%#v", message.Command)
		}
		bridge.Emit(bridge.OutCommand, message.CommandIndex, 0, 0, command, nil)
	}
}
