package tester

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"

	"lockstep/labrpc"
)

// Tgid identifies a group of servers.
type Tgid int

// GRP0 is the only group of the key/value lab.
const GRP0 Tgid = 0

// TesterClnt is a parameter of the skeleton's NewServer from 2026. We call StartKVServer directly.
type TesterClnt struct{}

// From 2026, the skeleton reads these flags of a server's process.
var (
	MaxRaftState        = -1
	UseRaftStateMachine = false
)

// IService is an object that handles RPCs.
type IService interface{ Kill() }

// ServerName returns the name under which a clerk calls a server.
func ServerName(group Tgid, index int) string { return fmt.Sprintf("server-%d-%d", group, index) }

// Clnt connects one clerk to the servers.
type Clnt struct {
	makeEnd func(server string) *labrpc.ClientEnd
	// The clerk's only server, if it has just one. No test cuts such a clerk off.
	only string
}

// LockstepNamedClient returns a client that can call any server.
func LockstepNamedClient(makeEnd func(server string) *labrpc.ClientEnd) *Clnt {
	return &Clnt{makeEnd: makeEnd}
}

// LockstepClient returns the arguments of MakeClerk.
func LockstepClient(ends []*labrpc.ClientEnd) (_ *Clnt, names []string) {
	byName := map[string]*labrpc.ClientEnd{}
	for i, end := range ends {
		names = append(names, ServerName(GRP0, i))
		byName[names[i]] = end
	}
	client := LockstepNamedClient(func(name string) *labrpc.ClientEnd {
		return cmp.Or(byName[name], labrpc.Named(name, nil))
	})
	if len(names) == 1 {
		client.only = names[0]
	}
	return client, names
}

// Call is like the Call of a ClientEnd. It returns false if no server has this name.
func (client *Clnt) Call(server, method string, args, reply any) bool {
	return client.makeEnd(server).Call(method, args, reply)
}

// ConnectTo changes nothing for a clerk that names its only server. Any other clerk could undo a test's partition.
func (client *Clnt) ConnectTo(servers []string) {
	if client.only == "" || !slices.Contains(servers, client.only) {
		panic(unsupported("Clnt.ConnectTo"))
	}
}

// ConnectAll is like ConnectTo.
func (client *Clnt) ConnectAll() {
	if client.only == "" {
		panic(unsupported("Clnt.ConnectAll"))
	}
}

// A clerk that cuts itself off may never finish under the course's tester, so it must not pass here.

func (*Clnt) Disconnect(string) { panic(unsupported("Clnt.Disconnect")) }
func (*Clnt) DisconnectAll()    { panic(unsupported("Clnt.DisconnectAll")) }

// Randstring returns a string of random letters.
func Randstring(length int) string {
	letters := make([]byte, length)
	for i := range letters {
		letters[i] = 'a' + rand.N[byte](26)
	}
	return string(letters)
}
