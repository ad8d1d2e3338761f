package labrpc

// The rest of what the course's package exports, in any year. Only its tester needs a network of its own, so these
// names let a solution compile, and a call ends the run.

import "lockstep/bridge"

// The course's delays, in milliseconds.
const (
	SHORTDELAY = 27
	LONGDELAY  = 7000
	MAXDELAY   = 7100
)

type (
	Network   struct{}
	Fcall     func(end, method string, args []byte) ([]byte, bool)
	Fdispatch func(method string, args []byte) ([]byte, bool)
)

func MakeNetwork() *Network { panic(unsupported("MakeNetwork")) }

func (*Network) AddServer(any, *Server)   { panic(unsupported("Network.AddServer")) }
func (*Network) Cleanup()                 { panic(unsupported("Network.Cleanup")) }
func (*Network) Connect(_, _ any)         { panic(unsupported("Network.Connect")) }
func (*Network) DeleteEnd(any)            { panic(unsupported("Network.DeleteEnd")) }
func (*Network) DeleteServer(any)         { panic(unsupported("Network.DeleteServer")) }
func (*Network) Enable(any, bool)         { panic(unsupported("Network.Enable")) }
func (*Network) GetCount(any) int         { panic(unsupported("Network.GetCount")) }
func (*Network) GetTotalBytes() int64     { panic(unsupported("Network.GetTotalBytes")) }
func (*Network) GetTotalCount() int       { panic(unsupported("Network.GetTotalCount")) }
func (*Network) IsLongDelays() bool       { panic(unsupported("Network.IsLongDelays")) }
func (*Network) IsReliable() bool         { panic(unsupported("Network.IsReliable")) }
func (*Network) LongDelays(bool)          { panic(unsupported("Network.LongDelays")) }
func (*Network) LongReordering(bool)      { panic(unsupported("Network.LongReordering")) }
func (*Network) LookupEnd(any) *ClientEnd { panic(unsupported("Network.LookupEnd")) }
func (*Network) MakeEnd(any) *ClientEnd   { panic(unsupported("Network.MakeEnd")) }
func (*Network) Reliable(bool)            { panic(unsupported("Network.Reliable")) }

func (*ClientEnd) Forward(string, []byte) ([]byte, bool) { panic(unsupported("ClientEnd.Forward")) }
func (*ClientEnd) SetCall(Fcall)                         { panic(unsupported("ClientEnd.SetCall")) }

func (*Server) Dispatch(_, _, _ string, _ []byte) ([]byte, bool) {
	panic(unsupported("Server.Dispatch"))
}

func unsupported(name string) string { return bridge.Unsupported("labrpc." + name) }
