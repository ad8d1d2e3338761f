package kvraft

import lockstepTester "lockstep/tester1"

// The skeleton uses this constant of the tester's.
const Gid = lockstepTester.GRP0
