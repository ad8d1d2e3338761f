package kvsrv

import lockstepTester "lockstep/tester1"

// Some solutions make their ids with these functions of the tester's.
var randstring = lockstepTester.Randstring
var randValue = lockstepTester.Randstring
