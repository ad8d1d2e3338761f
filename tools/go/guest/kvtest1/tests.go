package kvtest

// The course's tests are built from these. The names let a solution compile, and a call ends the run.
// A type of package testing or porcupine is "any" here.

import (
	"time"

	"lockstep/bridge"
	tester "lockstep/tester1"
)

type (
	ClntRes struct{ Nok, Nmaybe int }
	EntryN  struct{ Id, N int }
	EntryV  struct {
		Id int
		V  version
	}
	Fclnt       func(int, IKVClerk, chan struct{}) ClntRes
	IClerkMaker interface {
		DeleteClerk(IKVClerk)
		MakeClerk() IKVClerk
	}
	OpLog     struct{}
	Test      struct{ *tester.Config }
	TestClerk struct {
		IKVClerk
		Clnt *tester.Clnt
		Cfg  *tester.Config
	}
)

func Get(*tester.Config, IKVClerk, string, *OpLog, int) (string, version, outcome) {
	panic(unsupported("Get"))
}
func MakeTest(any, *tester.Config, bool, IClerkMaker) *Test { panic(unsupported("MakeTest")) }
func Put(*tester.Config, IKVClerk, string, string, version, *OpLog, int) outcome {
	panic(unsupported("Put"))
}

func (*OpLog) Append(any)  { panic(unsupported("OpLog.Append")) }
func (*OpLog) Len() int    { panic(unsupported("OpLog.Len")) }
func (*OpLog) Read() []any { panic(unsupported("OpLog.Read")) }

func (*Test) CheckAppends([]EntryN, int, []ClntRes, version) { panic(unsupported("Test.CheckAppends")) }
func (*Test) CheckGet(IKVClerk, string, string, version)     { panic(unsupported("Test.CheckGet")) }
func (*Test) CheckPorcupine()                                { panic(unsupported("Test.CheckPorcupine")) }
func (*Test) CheckPorcupineT(time.Duration)                  { panic(unsupported("Test.CheckPorcupineT")) }
func (*Test) CheckPutConcurrent(IKVClerk, string, []ClntRes, *ClntRes, bool) {
	panic(unsupported("Test.CheckPutConcurrent"))
}
func (*Test) ConnectClnts([]*tester.Clnt)                          { panic(unsupported("Test.ConnectClnts")) }
func (*Test) Get(IKVClerk, string, int) (string, version, outcome) { panic(unsupported("Test.Get")) }
func (*Test) GetJson(IKVClerk, string, int, any) version           { panic(unsupported("Test.GetJson")) }
func (*Test) MakeClerk() IKVClerk                                  { panic(unsupported("Test.MakeClerk")) }
func (*Test) OneClientAppend(int, IKVClerk, chan struct{}) ClntRes {
	panic(unsupported("Test.OneClientAppend"))
}
func (*Test) OneClientPut(int, IKVClerk, []string, chan struct{}) ClntRes {
	panic(unsupported("Test.OneClientPut"))
}
func (*Test) OnePut(int, IKVClerk, string, version) (version, bool) {
	panic(unsupported("Test.OnePut"))
}
func (*Test) Partitioner(tester.Tgid, chan bool)                 { panic(unsupported("Test.Partitioner")) }
func (*Test) Put(IKVClerk, string, string, version, int) outcome { panic(unsupported("Test.Put")) }
func (*Test) PutAtLeastOnce(IKVClerk, string, string, version, int) version {
	panic(unsupported("Test.PutAtLeastOnce"))
}
func (*Test) PutAtLeastOnceJson(IKVClerk, string, any, version, int) version {
	panic(unsupported("Test.PutAtLeastOnceJson"))
}
func (*Test) PutJson(IKVClerk, string, any, version, int) outcome { panic(unsupported("Test.PutJson")) }
func (*Test) SpawnClientsAndWait(int, time.Duration, Fclnt) []ClntRes {
	panic(unsupported("Test.SpawnClientsAndWait"))
}
func (*Test) SpreadPuts(IKVClerk, int) (_, _ []string) { panic(unsupported("Test.SpreadPuts")) }
func (*Test) SpreadPutsSize(IKVClerk, int, int) (_, _ []string) {
	panic(unsupported("Test.SpreadPutsSize"))
}

func unsupported(name string) string { return bridge.Unsupported("kvtest." + name) }
