package main

import (
	api "course/api"
	rpc "course/rpc"
	rsm "course/rsm"
	"lockstep/counter"
	"lockstep/labgob"
	"lockstep/labrpc"
	"lockstep/service"
	tester "lockstep/tester1"
)

// The signatures are checked at run time, so that a store still compiles if its rsm has others.
type (
	makeRSM     = func([]*labrpc.ClientEnd, int, *tester.Persister, int, rsm.StateMachine) *rsm.RSM
	skeletonRSM interface {
		Raft() api.Raft
		Submit(any) (rpc.Err, any)
	}
)

func init() {
	counter.Serve(func(boot service.Boot, maxRaftState int, machine *counter.Machine) (any, any, counter.Submit) {
		tester.MaxRaftState = maxRaftState
		labgob.Register(*new(rsm.Op))
		persister := tester.LockstepDisk(boot.State, boot.Snapshot)
		construct := any(rsm.MakeRSM).(makeRSM)
		made := any(construct(boot.Ends, boot.Me, persister, maxRaftState, any(machine).(rsm.StateMachine))).(skeletonRSM)
		// The page shows these fields. The wrapper hides the methods, so that only Raft's Kill is called.
		shown := &struct{ rsm *rsm.RSM }{any(made).(*rsm.RSM)}
		return shown, made.Raft(), func(request any) (bool, any) {
			err, result := made.Submit(request)
			return err == rpc.OK, result
		}
	})
}
