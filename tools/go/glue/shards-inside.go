package shardkv

import (
	lockstepShards "lockstep/shards"
	lockstepTester "lockstep/tester1"
)

// Some solutions make their ids with this function of the tester's.
var randstring = lockstepTester.Randstring

// The skeleton of kvraft uses this constant of the tester's, and a sharded store may import that package.
const Gid = lockstepTester.GRP0

var lockstepCounter = lockstepShards.Counter
