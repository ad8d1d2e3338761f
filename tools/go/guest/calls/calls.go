// Package calls lets the host call Go functions by name. See GoServer.invoke.
package calls

import (
	"encoding/json"

	"lockstep/bridge"
)

var exported = map[string]func(bridge.Input){}

// Export publishes a function. Its argument and its result travel as JSON. Each call has its own goroutine.
func Export[Argument, Result any](name string, function func(Argument) Result) {
	bridge.OnInvoke = func(input bridge.Input) { go exported[input.Name](input) }
	exported[name] = func(input bridge.Input) {
		var argument Argument
		if err := json.Unmarshal(input.Data, &argument); err != nil {
			panic(err)
		}
		result, err := json.Marshal(function(argument))
		if err != nil {
			panic(err)
		}
		bridge.Emit(bridge.OutReturn, input.A, 0, 0, "", result)
	}
}
