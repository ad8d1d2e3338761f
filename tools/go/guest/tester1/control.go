package tester

// The course's tests control their servers with these. The names let a solution compile, and a call ends the run.
// A parameter is "any" if its type differs between years, or would link package testing into every program.

import "lockstep/bridge"

type (
	Config struct {
		*Clnts
		*Groups
	}
	Clnts        struct{}
	Groups       struct{}
	ServerGrp    struct{}
	Server       struct{}
	DaemonClnt   struct{}
	DaemonSrv    struct{}
	TesterRPC    struct{}
	FstartServer any
)

// The messages between the tester and a server's process, from 2026.
type (
	CheckpointPersisterArgs  struct{}
	CheckpointPersisterReply struct{ Raftstate, Snapshot []byte }
	ForwardArgs              struct {
		Method, End string
		Args        []byte
		Id          int64
	}
	ForwardReply struct {
		Rep []byte
		Ok  bool
	}
	GetAnnotatorTimestampArgs     struct{}
	GetAnnotatorTimestampReply    struct{ Timestamp int64 }
	InitArgs                      struct{ Raftstate, Snapshot []byte }
	InitReply                     struct{}
	MemSizeArgs                   struct{}
	MemSizeReply                  struct{ MemSize uint64 }
	PostAnnotatorInfoIntervalArgs struct {
		Start         int64
		Desp, Details string
	}
	PostAnnotatorInfoIntervalReply struct{}
	PostAnnotatorPointArgs         struct{ Tag, Desp, Details string }
	PostAnnotatorPointReply        struct{}
	StateSizeArgs                  struct{}
	StateSizeReply                 struct{ RaftSize, SnapSize int }
)

func InitDaemon([]string, FstartServer) error   { panic(unsupported("InitDaemon")) }
func MakeConfig(any, int, bool, ...any) *Config { panic(unsupported("MakeConfig")) }

func (*Config) AddService(any)         { panic(unsupported("Config.AddService")) }
func (*Config) Begin(string)           { panic(unsupported("Config.Begin")) }
func (*Config) BytesTotal() int64      { panic(unsupported("Config.BytesTotal")) }
func (*Config) CheckTimeout()          { panic(unsupported("Config.CheckTimeout")) }
func (*Config) Cleanup()               { panic(unsupported("Config.Cleanup")) }
func (*Config) End()                   { panic(unsupported("Config.End")) }
func (*Config) ExitGroup(Tgid)         { panic(unsupported("Config.ExitGroup")) }
func (*Config) Fatalf(string, ...any)  { panic(unsupported("Config.Fatalf")) }
func (*Config) Group(Tgid) *ServerGrp  { panic(unsupported("Config.Group")) }
func (*Config) IsReliable() bool       { panic(unsupported("Config.IsReliable")) }
func (*Config) MakeGroupStart(...any)  { panic(unsupported("Config.MakeGroupStart")) }
func (*Config) Op()                    { panic(unsupported("Config.Op")) }
func (*Config) OpInc()                 { panic(unsupported("Config.OpInc")) }
func (*Config) RpcTotal() int          { panic(unsupported("Config.RpcTotal")) }
func (*Config) SetLongDelays(bool)     { panic(unsupported("Config.SetLongDelays")) }
func (*Config) SetLongReordering(bool) { panic(unsupported("Config.SetLongReordering")) }
func (*Config) SetReliable(bool)       { panic(unsupported("Config.SetReliable")) }

func (*Clnts) DeleteClient(*Clnt)          { panic(unsupported("Clnts.DeleteClient")) }
func (*Clnts) MakeClient() *Clnt           { panic(unsupported("Clnts.MakeClient")) }
func (*Clnts) MakeClientTo([]string) *Clnt { panic(unsupported("Clnts.MakeClientTo")) }

func (*Groups) MakeGroup(...any) { panic(unsupported("Groups.MakeGroup")) }

func (*ServerGrp) ConnectAll()                    { panic(unsupported("ServerGrp.ConnectAll")) }
func (*ServerGrp) ConnectOne(int)                 { panic(unsupported("ServerGrp.ConnectOne")) }
func (*ServerGrp) DaemonClnt(int) *DaemonClnt     { panic(unsupported("ServerGrp.DaemonClnt")) }
func (*ServerGrp) DisconnectAll(int)              { panic(unsupported("ServerGrp.DisconnectAll")) }
func (*ServerGrp) GetConnected() []bool           { panic(unsupported("ServerGrp.GetConnected")) }
func (*ServerGrp) IsConnected(int) bool           { panic(unsupported("ServerGrp.IsConnected")) }
func (*ServerGrp) Kill([]int)                     { panic(unsupported("ServerGrp.Kill")) }
func (*ServerGrp) LogSize() int                   { panic(unsupported("ServerGrp.LogSize")) }
func (*ServerGrp) MakePartition(int) (_, _ []int) { panic(unsupported("ServerGrp.MakePartition")) }
func (*ServerGrp) MemSize() uint64                { panic(unsupported("ServerGrp.MemSize")) }
func (*ServerGrp) N() int                         { panic(unsupported("ServerGrp.N")) }
func (*ServerGrp) Partition(_, _ []int)           { panic(unsupported("ServerGrp.Partition")) }
func (*ServerGrp) RaftSize() int                  { panic(unsupported("ServerGrp.RaftSize")) }
func (*ServerGrp) RpcCount(int) int               { panic(unsupported("ServerGrp.RpcCount")) }
func (*ServerGrp) Servers() []int                 { panic(unsupported("ServerGrp.Servers")) }
func (*ServerGrp) Services() [][]IService         { panic(unsupported("ServerGrp.Services")) }
func (*ServerGrp) Shutdown()                      { panic(unsupported("ServerGrp.Shutdown")) }
func (*ServerGrp) ShutdownServer(int)             { panic(unsupported("ServerGrp.ShutdownServer")) }
func (*ServerGrp) SnapshotSize() int              { panic(unsupported("ServerGrp.SnapshotSize")) }
func (*ServerGrp) SrvName(int) string             { panic(unsupported("ServerGrp.SrvName")) }
func (*ServerGrp) SrvNames() []string             { panic(unsupported("ServerGrp.SrvNames")) }
func (*ServerGrp) SrvNamesTo([]int) []string      { panic(unsupported("ServerGrp.SrvNamesTo")) }
func (*ServerGrp) StartServer(int) error          { panic(unsupported("ServerGrp.StartServer")) }
func (*ServerGrp) StartServers()                  { panic(unsupported("ServerGrp.StartServers")) }
func (*ServerGrp) StartSrvs([]int)                { panic(unsupported("ServerGrp.StartSrvs")) }

func (*DaemonClnt) Call(_ string, _, _ any) bool { panic(unsupported("DaemonClnt.Call")) }

func (*DaemonSrv) CheckpointPersister(_, _ any) { panic(unsupported("DaemonSrv.CheckpointPersister")) }
func (*DaemonSrv) Init(_, _ any)                { panic(unsupported("DaemonSrv.Init")) }
func (*DaemonSrv) InitWait(_, _ any)            { panic(unsupported("DaemonSrv.InitWait")) }
func (*DaemonSrv) MemSize(_, _ any)             { panic(unsupported("DaemonSrv.MemSize")) }
func (*DaemonSrv) StateSize(_, _ any)           { panic(unsupported("DaemonSrv.StateSize")) }

func (*TesterClnt) Call(_ string, _, _ any) bool        { panic(unsupported("TesterClnt.Call")) }
func (*TesterClnt) Close()                              { panic(unsupported("TesterClnt.Close")) }
func (*TesterClnt) RPC(string, []byte) ([]byte, bool)   { panic(unsupported("TesterClnt.RPC")) }
func (*TesterClnt) RPCMarshall(_ string, _, _ any) bool { panic(unsupported("TesterClnt.RPCMarshall")) }
func (*TesterClnt) Server() string                      { panic(unsupported("TesterClnt.Server")) }

func (*TesterRPC) Forward(_, _ any) { panic(unsupported("TesterRPC.Forward")) }
func (*TesterRPC) GetAnnotatorTimestamp(_, _ any) {
	panic(unsupported("TesterRPC.GetAnnotatorTimestamp"))
}
func (*TesterRPC) PostAnnotatorInfoInterval(_, _ any) {
	panic(unsupported("TesterRPC.PostAnnotatorInfoInterval"))
}
func (*TesterRPC) PostAnnotatorPoint(_, _ any) { panic(unsupported("TesterRPC.PostAnnotatorPoint")) }

func unsupported(name string) string { return bridge.Unsupported("tester." + name) }
