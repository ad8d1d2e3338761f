// Package counter is the state machine on which rsm is tested alone. The host's side is in src/labs/kv/rsm.
package counter

import (
	"bytes"
	"fmt"
	"strconv"

	"lockstep/bridge"
	"lockstep/labgob"
	"lockstep/service"
)

// The requests have no fields, as in the course's tests. So only rsm can tell two of them apart.
type (
	Inc  struct{}
	Dec  struct{}
	Null struct{}
)

// Reply is the result of DoOp.
type Reply struct{ N int }

// Machine reports each change to the host, which judges it. It needs no lock, because its methods never block.
type Machine struct{ counter int }

// DoOp executes a request.
func (m *Machine) DoOp(request any) any {
	if _, ok := request.(Inc); ok {
		m.counter++
	}
	bridge.Emit(bridge.OutCommand, m.counter, 0, 0, fmt.Sprintf("%T", request), nil)
	return Reply{m.counter}
}

// Snapshot encodes the counter as the course's tester does.
func (m *Machine) Snapshot() []byte {
	var data bytes.Buffer
	labgob.NewEncoder(&data).Encode(m.counter)
	return data.Bytes()
}

// Restore sets the counter. It becomes -1 if the data isn't a snapshot.
func (m *Machine) Restore(data []byte) {
	var counter int
	if labgob.NewDecoder(bytes.NewReader(data)).Decode(&counter) != nil {
		counter = -1
	}
	m.counter = counter
	bridge.Emit(bridge.OutSnapshot, m.counter, 0, 0, "", data)
}

// Submit is the method of an rsm.
type Submit func(request any) (isOK bool, result any)

// Serve lets the host start an rsm instead of the program's store. Package calls would add JSON to every store.
func Serve(start func(boot service.Boot, maxRaftState int, machine *Machine) (rsm, raft any, _ Submit)) {
	var submit Submit
	made := make(chan struct{})
	bridge.OnInvoke = func(input bridge.Input) {
		if input.Name != "start" {
			go func() { <-made; call(submit, input) }()
			return
		}
		var maxRaftState int
		fmt.Sscan(string(input.Data), &maxRaftState)
		go service.ServeReplica(func() []any {
			bridge.IsStandIn = isOurs
			for _, value := range []any{Inc{}, Dec{}, Null{}, Reply{}} {
				labgob.Register(value)
			}
			var rsm, raft any
			rsm, raft, submit = start(service.Booted, maxRaftState, new(Machine))
			close(made)
			bridge.Emit(bridge.OutReturn, input.A, 0, 0, "", []byte("null"))
			return []any{rsm, raft}
		})
	}
}

// The course declares its types in the solution's package, so a solution can't match ours.
func isOurs(value any) bool {
	switch value.(type) {
	case Inc, Dec, Null, Reply:
		return true
	}
	return false
}

func call(submit Submit, input bridge.Input) {
	isOK, result := submit(map[string]any{"Inc": Inc{}, "Dec": Dec{}, "Null": Null{}}[input.Name])
	shown := strconv.Quote(fmt.Sprintf("%T", result))
	if reply, ok := result.(Reply); ok {
		shown = strconv.Itoa(reply.N)
	}
	bridge.Emit(bridge.OutReturn, input.A, 0, 0, "", fmt.Appendf(nil, `{"isOK":%t,"result":%s}`, isOK, shown))
}
