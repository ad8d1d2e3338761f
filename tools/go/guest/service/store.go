package service

import (
	"math/rand/v2"
	"strings"
	"sync"
	"time"

	"lockstep/bridge"
	"lockstep/labrpc"
)

// Operation is a call of "Get", "Put" or "Append" on one of the solution's clerks.
type Operation struct {
	Method, Key, Value string
	Version            int
}

// Result is what the method returned. There are no versions and errors up to 2024.
type Result struct {
	Value, Err string
	Version    int
}

// Clerk performs operations, one at a time.
type Clerk func(Operation) Result

// Store sets the program up for the key/value lab. An instance is either a server or a machine with clerks.
//
// startServer returns the objects that handle RPCs, including the Raft.
func Store(startServer func(boot Boot, maxRaftState int) []any, makeClerk func([]*labrpc.ClientEnd) Clerk) {
	var boot Boot
	clerks := machine{makeClerk: makeClerk}
	bridge.OnInput = func(input bridge.Input) {
		switch input.Kind {
		case bridge.InBoot:
			boot = readBoot(input)
			clerks.servers = len(boot.Ends)
		case bridge.InStore:
			go ServeReplica(func() []any { return startServer(boot, input.A) })
		case bridge.InOperation:
			go clerks.operate(input)
		}
	}
}

type machine struct {
	makeClerk func([]*labrpc.ClientEnd) Clerk
	servers   int
	mu        sync.Mutex
	clerks    []*pacedClerk
}

type pacedClerk struct {
	Clerk
	// Closed once MakeClerk has returned.
	made chan struct{}
	// How often the current operation has called each server.
	calls []int
}

func (m *machine) operate(input bridge.Input) {
	clerk := m.clerk(input.A)
	<-clerk.made
	clear(clerk.calls)
	method, key, _ := strings.Cut(input.Name, " ")
	result := clerk.Clerk(Operation{method, key, string(input.Data), input.B})
	bridge.Emit(bridge.OutResult, input.A, result.Version, 0, result.Err, []byte(result.Value))
}

// clerk returns the run's clerk with this number. In the course's tests all clerks share one process, so a solution may
// take their ids from a global list. That's why each machine also makes the clerks of the others, and leaves them idle.
func (m *machine) clerk(number int) *pacedClerk {
	m.mu.Lock()
	defer m.mu.Unlock()
	for len(m.clerks) <= number {
		clerk := &pacedClerk{made: make(chan struct{}), calls: make([]int, m.servers)}
		m.clerks = append(m.clerks, clerk)
		go func() {
			clerk.Clerk = m.makeClerk(clerk.ends())
			close(clerk.made)
		}()
		// MakeClerk may block on a call.
		select {
		case <-clerk.made:
		case <-time.After(time.Microsecond):
		}
	}
	return m.clerks[number]
}

// Many clerks retry without a pause, which would take long to simulate. So an operation's calls to one server get
// further and further apart, as if the network were slow.
const (
	retryStep    = 5 * time.Millisecond
	longestRetry = 50 * time.Millisecond
)

func (clerk *pacedClerk) ends() []*labrpc.ClientEnd {
	ends := make([]*labrpc.ClientEnd, len(clerk.calls))
	for server := range ends {
		var last time.Time
		ends[server] = labrpc.Paced(server, func() {
			apart := min(time.Duration(clerk.calls[server])*retryStep, longestRetry)
			clerk.calls[server]++
			time.Sleep(apart - min(time.Since(last), apart))
			last = time.Now()
		})
	}
	return ends
}

// Shuffled returns the servers in a random order. Up to 2024, a clerk can't rely on theirs.
func Shuffled(ends []*labrpc.ClientEnd) []*labrpc.ClientEnd {
	rand.Shuffle(len(ends), func(i, j int) { ends[i], ends[j] = ends[j], ends[i] })
	return ends
}

// Versioned adapts a clerk of 2025.
func Versioned[V ~uint64, E ~string](get func(string) (string, V, E), put func(string, string, V) E) Clerk {
	return func(op Operation) Result {
		if op.Method == "Put" {
			return Result{Err: string(put(op.Key, op.Value, V(op.Version)))}
		}
		value, version, err := get(op.Key)
		return Result{value, string(err), int(version)}
	}
}

// WithLeader adds the operation "Leader", whose result is in Version. Only a clerk of 2026 has that method.
func WithLeader(clerk any, operate Clerk) Clerk {
	return func(op Operation) Result {
		if op.Method != "Leader" {
			return operate(op)
		}
		if own, ok := clerk.(interface{ Leader() int }); ok {
			return Result{Err: "OK", Version: own.Leader()}
		}
		return Result{}
	}
}
