package tester

import (
	"cmp"
	"fmt"
	"math/rand/v2"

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
}

// LockstepNamedClient returns a client that can call any server.
func LockstepNamedClient(makeEnd func(server string) *labrpc.ClientEnd) *Clnt { return &Clnt{makeEnd} }

// LockstepClient returns the arguments of MakeClerk.
func LockstepClient(ends []*labrpc.ClientEnd) (_ *Clnt, names []string) {
	byName := map[string]*labrpc.ClientEnd{}
	for i, end := range ends {
		names = append(names, ServerName(GRP0, i))
		byName[names[i]] = end
	}
	return &Clnt{func(name string) *labrpc.ClientEnd { return cmp.Or(byName[name], labrpc.Named(name, nil)) }}, names
}

// Call is like the Call of a ClientEnd. It returns false if no server has this name.
func (client *Clnt) Call(server, method string, args, reply any) bool {
	return client.makeEnd(server).Call(method, args, reply)
}

// Randstring returns a string of random letters.
func Randstring(length int) string {
	letters := make([]byte, length)
	for i := range letters {
		letters[i] = 'a' + rand.N[byte](26)
	}
	return string(letters)
}
