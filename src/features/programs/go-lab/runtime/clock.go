//go:build faketime

// This file takes the place of the runtime's time_fake.go: a clock that only Synod moves.

package runtime

import "unsafe"

const (
	// The system monitor ticks every 10 ms of real time. Synod kills a process that is silent for 10 s.
	synodBusyTicks = 450
	// A loop that allocates is stopped earlier, because no garbage is collected during a step.
	synodGreedyTicks = 70
	synodGreedyBytes = 512 << 20
)

var (
	faketime   int64 = 1e18
	synodState uint64
	// synodStep is odd during SynodSettle. The monitor copies it to synodBusyStep if that takes too long.
	synodStep, synodBusyStep uint32
	// Only the monitor uses these.
	synodSeenStep, synodTicks uint32
)

//go:linkname nanotime
//go:nosplit
func nanotime() int64 { return faketime }

//go:linkname time_now time.now
func time_now() (int64, int32, int64) { return faketime / 1e9, int32(faketime % 1e9), faketime }

//go:nowritebarrierrec
func write(fd uintptr, p unsafe.Pointer, n int32) int32 { return write1(fd, p, n) }

// synodRand is SplitMix64. It feeds select, the order of maps and math/rand.
//
//go:nosplit
func synodRand() uint64 {
	synodState += 0x9e3779b97f4a7c15
	z := synodState
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// synodMonitor replaces preemption, which depends on real time. It interrupts only a step that does not end.
func synodMonitor() uint32 {
	step := synodStep
	if step != synodSeenStep || step%2 == 0 {
		synodSeenStep, synodTicks = step, 0
		return 0
	}
	synodTicks++
	if synodTicks > synodBusyTicks || synodTicks > synodGreedyTicks && gcController.mappedReady.Load() > synodGreedyBytes {
		synodBusyStep = step
		preemptall()
	}
	return 0
}

// SynodBegin sets the clock (ns) and the random numbers of a step.
func SynodBegin(now int64, seed uint64) { faketime, synodState = now, seed }

// SynodSettle waits until every other goroutine is blocked, and returns the time of the next timer, or 0.
// It returns false if some goroutine never blocks.
func SynodSettle() (int64, bool) {
	// The scheduler prefers its global queue on every 61st tick, and a collection takes any number of ticks.
	getg().m.p.ptr().schedtick = 1
	synodStep++
	defer func() { synodStep++ }()
	for synodBusyStep != synodStep {
		Gosched()
		next := timeSleepUntil()
		if runqempty(getg().m.p.ptr()) && sched.runq.empty() && next > faketime {
			if next == maxWhen {
				next = 0
			}
			return next, true
		}
	}
	return 0, false
}
