package bridge

// IsStandIn reports whether a value is one that we hand to a solution, and whose type differs under the course's tester.
var IsStandIn = func(any) bool { return false }

//go:wasmimport lockstep expectsType
func expectsType(name string)

// Asserting wraps the operand of an assertion to one of the tester's types. That assertion fails on a stand-in, so the
// host puts the run's failure in doubt.
func Asserting(value interface{}, name string) interface{} {
	if IsStandIn(value) {
		expectsType(name)
	}
	return value
}
