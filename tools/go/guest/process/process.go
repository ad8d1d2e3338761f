// Package process makes an instance act as one process of the MapReduce lab. The host's side is in
// src/labs/mapreduce/process.ts.
package process

import (
	"errors"
	"runtime"
	"sync"
	"unsafe"

	"lockstep/bridge"
)

// The kinds of messages that only this lab has.
const (
	outQuestion = 100
	inAnswer    = 100
	inMain      = 101
	inRequest   = 102
)

var (
	// OnRequest handles an RPC, in its own goroutine.
	OnRequest func(bridge.Input)

	mu sync.Mutex
	// A file operation is many frames below the solution's line.
	callers [20]uintptr
)

// Ask blocks this goroutine until the host answers, which may be never.
func Ask(topic, subject string, data []byte) (bridge.Input, error) {
	id, answered := bridge.Expect()
	mu.Lock()
	clear(callers[runtime.Callers(3, callers[:]):])
	emit(id, topic, subject, data)
	mu.Unlock()
	bridge.Receive()
	answer := <-answered
	if answer.B != 0 {
		return answer, errors.New(string(answer.Data))
	}
	return answer, nil
}

// Tell sends a message that needs no answer. Reports attribute it to the function at this address, unless that is 0.
func Tell(id int, topic, subject string, data []byte, function uintptr) {
	mu.Lock()
	defer mu.Unlock()
	clear(callers[:])
	callers[0] = function
	// The mark tells the host which goroutine replies.
	bridge.Marks[0] = bridge.Mark
	emit(id, topic, subject, data)
}

func emit(id int, topic, subject string, data []byte) {
	bridge.Emit(outQuestion, id, 0, int(uintptr(unsafe.Pointer(&callers))), topic+"\t"+subject, data)
}
