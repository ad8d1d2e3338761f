// Package labrpc sends a solution's calls over Lockstep's network.
package labrpc

import (
	"bytes"

	"lockstep/bridge"
	"lockstep/labgob"
)

// ClientEnd is a connection to one server.
type ClientEnd struct {
	server int
	name   string
	wait   func()
}

// Ends returns a connection to each of count servers.
func Ends(count int) []*ClientEnd {
	ends := make([]*ClientEnd, count)
	for i := range ends {
		ends[i] = &ClientEnd{server: i}
	}
	return ends
}

// Paced returns a connection that runs wait before each call.
func Paced(server int, wait func()) *ClientEnd { return &ClientEnd{server, "", wait} }

// Named is like Paced for a server's name, and wait may be nil. If no server has the name, its calls are lost.
func Named(name string, wait func()) *ClientEnd { return &ClientEnd{bridge.ByName, name, wait} }

// Call runs a handler such as "Raft.RequestVote" on the server. It returns false if no reply arrived.
func (end *ClientEnd) Call(method string, args any, reply any) bool {
	if end.wait != nil {
		end.wait()
	}
	return bridge.Call(end.server, end.name, method, args, reply)
}

// Some solutions register their handlers with a Server of their own. That has no effect, in the course's tests either.
type (
	Server  struct{}
	Service struct{}
)

func MakeServer() *Server             { return new(Server) }
func MakeService(any) *Service        { return new(Service) }
func (*Server) AddService(*Service)   {}
func (*Server) GetCount() int         { return 0 }
func (*Server) SetDispatch(Fdispatch) {}

// Marshall encodes a value, and panics if it can't.
func Marshall(value any) []byte {
	var data bytes.Buffer
	if err := labgob.NewEncoder(&data).Encode(value); err != nil {
		panic(err)
	}
	return data.Bytes()
}

// Unmarshall decodes the result of Marshall, and panics if it can't.
func Unmarshall(data []byte, target any) {
	if err := labgob.NewDecoder(bytes.NewReader(data)).Decode(target); err != nil {
		panic(err)
	}
}
