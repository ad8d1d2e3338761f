package inside

import (
	lockstepTester "lockstep/tester1"
)

// Some solutions make their ids with these functions of the tester's.
var randstring = lockstepTester.Randstring
var randValue = lockstepTester.Randstring

// The skeleton of kvraft uses this constant of the tester's.
const Gid = lockstepTester.GRP0
