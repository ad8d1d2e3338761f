package shards

import (
	"math/rand/v2"
	"sync"
	"time"

	"lockstep/labrpc"
)

// Many solutions retry without a pause, which would take long to simulate. So once a caller exceeds a burst of calls to
// one server, its calls get a delay. The course's unreliable network has the same delays.
const (
	burst        = 8
	interval     = 40 * time.Millisecond
	longestDelay = 26 * time.Millisecond
)

// Links has the connections of one client or server, except for Raft's.
type Links struct {
	mu sync.Mutex
	// When each server's token bucket is full again.
	fullAt map[string]time.Time
	// The test measures the current call, so a delay must be too short to matter.
	isTimed bool
}

// End is the course's make_end.
func (l *Links) End(server string) *labrpc.ClientEnd {
	return labrpc.Named(server, func() {
		if hasToken := l.takeToken(server); !hasToken && l.isTimed {
			time.Sleep(time.Millisecond)
		} else if !hasToken {
			time.Sleep(longestDelay - rand.N(longestDelay/4))
		}
	})
}

// Ends returns a connection to each server.
func (l *Links) Ends(servers []string) (ends []*labrpc.ClientEnd) {
	for _, server := range servers {
		ends = append(ends, l.End(server))
	}
	return ends
}

func (l *Links) takeToken(server string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.fullAt == nil {
		l.fullAt = map[string]time.Time{}
	}
	now := time.Now()
	debt := max(l.fullAt[server].Sub(now), 0)
	l.fullAt[server] = now.Add(min(debt, burst*interval) + interval)
	return debt < burst*interval
}

func (l *Links) reset(isTimed bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	clear(l.fullAt)
	l.isTimed = isTimed
}
