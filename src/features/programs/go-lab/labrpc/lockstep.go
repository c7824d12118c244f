//go:build faketime

// The lock-step driver: read a line, run until every goroutine blocks, print a line.

package labrpc

import (
	"bytes"
	"fmt"
	"math/rand"
	"runtime"
	"runtime/debug"
)

const (
	// Raft saves its whole log each time. Only the pages that changed are recorded.
	pageBytes = 384
	// A rough estimate of the garbage decides when to collect, because the true figure differs between processes.
	garbagePerStep = 8 << 10
	garbageMax     = 4 << 20
	// A peer polls once so many of its timers in a row were short and sent nothing. It is then woken only every
	// pollNs, and runs the timers in between at their own times: their messages just leave that much later.
	pollsMin = 8
	pollNs   = 25e6
	// Synod writes this key every second while it times the peers (src/features/fuzz/judge/agreement.ts). For timedNs after
	// that, a peer that polls is woken every timedPollNs, so that the delay does not count against it.
	probeKey    = 9
	timedNs     = 1.5e9
	timedPollNs = 2e6
	// Real timers are late, and code such as `time.Since(start) > timeout` relies on that.
	lateNs = 2000
)

var (
	outbox = []object{}
	// Go's clock is Synod's plus epoch. All three are in ns; alarm is 0 if no timer is set.
	epoch, clock, alarm int64
	stepSeed            uint64
	// due is the time of Go's next timer, or 0. It precedes alarm in a peer that polls.
	due   int64
	polls int
	// timedUntil is by Go's clock.
	timedUntil int64
)

func prepare() {
	runtime.GOMAXPROCS(1)
	// A collection reorders goroutines, so it runs only between steps.
	debug.SetGCPercent(-1)
	followsCourse = initial.Body.Lockstep.Engine >= 7
	seed := initial.Body.Lockstep.Seed
	// Peers that seed from the clock must differ, even if they use whole seconds.
	epoch, stepSeed, lastCall = 1e18+int64(seed)*10_000_019, seed<<32, int64(seed)*1000
	initial.Now = initial.Body.Lockstep.Now
	beginStep(initial)
}

func drive() {
	rand.Seed(clock)
	settle()
	garbage := 0
	for m := initial; ; m = receive() {
		catchUp(m)
		beginStep(m)
		go handle(m)
		settle()
		go reportRole()
		due = settle()
		if next := nextAlarm(m); next != 0 && next != alarm {
			alarm = next
			emit("synod", object{"type": "set_timer", "name": "go", "after": wait(next - clock + lateNs)})
		}
		locked(save)
		check("printing", stdout.Encode(outbox))
		outbox = outbox[:0]
		if garbage += garbagePerStep + len(saved.State); garbage > garbageMax {
			garbage = 0
			runtime.GC()
			settle()
		}
	}
}

func nextAlarm(m *message) int64 {
	if m.Body.Key == probeKey {
		timedUntil = clock + timedNs
	}
	wake := clock + pollNs
	if clock < timedUntil {
		wake = clock + timedPollNs
	}
	isShort := due != 0 && due < wake
	if followsCourse && polls < pollsMin && m.Src == "synod" {
		if polls++; !isShort || len(outbox) > 0 {
			polls = 0
		}
	}
	switch {
	case polls < pollsMin || !isShort:
		return due
	case due <= alarm && alarm <= wake:
		return alarm
	}
	return wake
}

// catchUp runs the timers that nextAlarm has put off.
func catchUp(m *message) {
	now := epoch + int64(m.Now*1e6)
	for due != 0 && due < alarm && due+lateNs < now {
		clock = due + lateNs
		stepSeed++
		runtime.SynodBegin(clock, stepSeed)
		settle()
		go reportRole()
		due = settle()
	}
}

// wait converts ns to Synod's ms, in whole µs.
func wait(ns int64) float64 { return float64(ns/1000) / 1000 }

func beginStep(m *message) {
	earliest := clock + 1
	if m.Src == "synod" {
		if alarm >= earliest {
			earliest = alarm + 1
		}
		alarm = 0
	}
	// Go's clock never goes back, and it jumps ahead if a timer is fired early.
	if clock = epoch + int64(m.Now*1e6); clock < earliest {
		epoch, clock = epoch+earliest-clock, earliest
	}
	stepSeed++
	runtime.SynodBegin(clock, stepSeed)
}

func settle() int64 {
	next, ok := runtime.SynodSettle()
	if !ok {
		fail("Busy loop: a goroutine never blocks, so time cannot pass. End the loop, or sleep in it.%s\n"+
			`The course allows such a loop. To test with it, use --program "go-lab FOLDER --wall-clock".`, goroutines(true))
	}
	return next
}

func emit(dest string, body interface{}) { outbox = append(outbox, object{"dest": dest, "body": body}) }

func readDisk() disk { return disk{readPages("state"), readPages("snapshot")} }

func readPages(name string) (data []byte) {
	for i := 0; ; i++ {
		page, found := initial.Body.Lockstep.Stored[fmt.Sprint(name, "/", i)]
		if !found {
			return data
		}
		data = append(data, page...)
	}
}

func writeDisk(now disk) {
	records := object{}
	compare := func(name string, before, after []byte) {
		for i := 0; page(before, i) != nil || page(after, i) != nil; i++ {
			if !bytes.Equal(page(before, i), page(after, i)) {
				records[fmt.Sprint(name, "/", i)] = page(after, i)
			}
		}
	}
	compare("state", saved.State, now.State)
	compare("snapshot", saved.Snapshot, now.Snapshot)
	emit("synod", object{"type": "save", "records": records})
}

// page returns nil beyond the end, which deletes the record.
func page(data []byte, i int) []byte {
	if i*pageBytes >= len(data) {
		return nil
	}
	if data = data[i*pageBytes:]; len(data) > pageBytes {
		return data[:pageBytes]
	}
	return data
}
