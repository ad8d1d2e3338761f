package bridge

//go:wasmimport lockstep unsupported
func unsupported(name string)

// Unsupported tells the host about a call that only the course's tester can honour, so that the run's failure is in
// doubt. The caller panics with the result.
func Unsupported(name string) string {
	unsupported(name)
	return "Lockstep's tester doesn't support " + name
}
