package bridge

import (
	"math/rand/v2"
	"runtime/debug"
	"time"
)

// The solution's code calls the functions in this file and in budget.go; see package instrument.

const (
	// A loop that runs this many iterations without blocking is waiting for something. No log is that long.
	firstPatience = 30_000
	leastPatience = 4
	// So is a loop that spends this much of the budget. It rests, instead of using the budget up.
	firstAllowance = stepBudget / 20
	longestRest    = 5 * time.Millisecond
	// The pauses before Lock take at most this much of each window.
	mostPaused, pauseWindow = 10 * time.Millisecond, 100 * time.Millisecond
	// The longest RPC on a reliable network, with a save on each side.
	roundTrip = time.Millisecond
)

var (
	locks int
	// The number of calls from the service into the solution that haven't returned.
	serviceCalls int
	// Each call of Lock in the source draws once in each window, and pauses with a chance of one in this many. 0 means never.
	gapEvery            int
	drawnAt             [251]time.Duration
	longestPauses       = [...]time.Duration{time.Millisecond, time.Millisecond, 8 * time.Millisecond}
	pausesSince, paused time.Duration
	booted              = time.Now()
	// The latest step in which a pause ended.
	resumedStep int
)

// Loop is the state of a loop that may be waiting for another goroutine, or for the clock. WebAssembly has no preemption
// and virtual time stands still while code runs, so such a loop has to sleep.
type Loop struct{ step, count, rests, spentBefore int }

// Enter comes before the loop.
func (l *Loop) Enter() { l.step, l.rests = -1, 0 }

// Turn counts an iteration.
func (l *Loop) Turn() {
	if l.step != steps {
		// A loop that blocks by itself isn't busy. But if our pause blocked it, it's as busy as before.
		if resumedStep != steps {
			l.rests = 0
		}
		l.step, l.count, l.spentBefore = steps, 0, spent
	}
	Turn()
	l.count++
	if l.count > leastPatience && l.isWaiting() {
		l.spin()
	}
}

func (l *Loop) isWaiting() bool {
	// Many loops may wait in the same step. But a short loop must not rest, or it would hide an endless one around it.
	isCrowded := l.count > 1000 && spent > stepBudget/4
	return isCrowded || l.count > firstPatience>>l.rests || spent-l.spentBefore > firstAllowance>>l.rests
}

// Its name marks a busy loop in a stack trace; see stacks.ts.
//
//go:noinline
func (l *Loop) spin() {
	l.rests++
	time.Sleep(min(time.Duration(l.rests)*50*time.Microsecond, longestRest))
	l.step, l.count, l.spentBefore = steps, 0, spent
}

// Gap sometimes pauses before a call of Lock, as a thread does when the operating system runs another one. The calls
// that run rarely, as in an election, pause as often as those in a busy loop.
func Gap(place int) {
	checkFlood()
	locks++
	// To pause before a step's first Lock would only delay the event, which the network does already.
	if locks == 1 || gapEvery == 0 || serviceCalls > 0 {
		return
	}
	if overtakingStep == steps {
		pauseFor(roundTrip)
		return
	}
	now, drawn := time.Since(booted), &drawnAt[place%len(drawnAt)]
	if *drawn != 0 && now-*drawn < pauseWindow {
		return
	}
	if *drawn = now; rand.IntN(gapEvery) != 0 {
		return
	}
	pauseFor(rand.N(longestPauses[rand.IntN(len(longestPauses))]))
}

// A goroutine may hold another lock while it pauses. So the pauses must not add up to a timeout.
func hasTimeFor(pause time.Duration) bool {
	if now := time.Since(booted); now-pausesSince > pauseWindow {
		pausesSince, paused = now, 0
	}
	return paused+pause <= mostPaused
}

// The host repeats a failed run without pauses, to learn whether they have caused it.
//
//go:wasmimport lockstep mayPause
func mayPause() bool

func pauseFor(pause time.Duration) {
	isAllowed := hasTimeFor(pause)
	if paused += pause; isAllowed && mayPause() {
		time.Sleep(pause)
		resumedStep = steps
	}
}

var (
	// The latest step with a call that overtakes the other goroutines.
	overtakingStep    int
	hasSavedSinceCall bool
)

//go:wasmimport lockstep callsOvertake
func callsOvertake() int32

// calling lets an RPC return before the goroutines that are ready get their locks. In labrpc, an RPC is a chain of
// goroutines, and each is the newest when it wakes. So a leader may commit and compact an entry before it has sent that
// to its second follower. Heartbeats change nothing, so they don't get this pause.
func calling() {
	if hasSavedSinceCall && callsOvertake() != 0 {
		overtakingStep = steps
	}
	hasSavedSinceCall = false
}

// UseGaps sets gapEvery.
func UseGaps(every int) { gapEvery = every }

// WithoutGaps runs a call that the lab expects to return at once.
func WithoutGaps(call func()) {
	serviceCalls++
	call()
	serviceCalls--
}

// Exiting reports the place of a call such as log.Fatal, which ends the program without a stack trace.
func Exiting() { Emit(OutExit, 0, 0, 0, "", debug.Stack()) }

var announced, names []string

// Encoding announces the names of the values that the next statement passes to Encode.
func Encoding(next ...string) {
	announced = append(announced[:0], next...)
	names = announced
}

// NextName returns the name of the value that is being encoded.
func NextName() string {
	if len(names) == 0 {
		return "value"
	}
	name := names[0]
	names = names[1:]
	return name
}

// Seed returns the seed for a new random generator. In the course's tests all servers draw from the same global generator,
// and so get different numbers. Here each has its own copy, so the seeds must differ.
func Seed(seed int64, isGlobal bool) int64 {
	if isGlobal || steps == 0 {
		return seed ^ rand.Int64()
	}
	return seed
}

// UnsignedSeed is Seed for math/rand/v2.
func UnsignedSeed(seed uint64, isGlobal bool) uint64 { return uint64(Seed(int64(seed), isGlobal)) }
