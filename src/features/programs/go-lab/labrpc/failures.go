// Traces deadlocks, busy loops and panics to the student's lines.

package labrpc

import (
	"fmt"
	"os"
	"reflect"
	"runtime"
	"sort"
	"strings"
	"time"
)

const (
	deadlockSeconds = 5
	// While a Call is under way, its caller may hold the mutex, which is slow but no deadlock.
	deadlockSecondsInCall = 40
	// A peer that applies nothing for so long despite requests logs its goroutines.
	idleSecondsMax = 20
	// Synod quotes only the last lines of standard error.
	placesMax = 9
)

// activity follows the calls of one of Raft's methods. Seconds count from the last return.
type activity struct{ pending, seconds, secondsWithoutCall int }

var (
	activities  = map[string]activity{}
	isAsked     bool
	idleSeconds int
)

func fail(format string, args ...interface{}) {
	fmt.Fprintf(os.Stderr, "\n"+format+"\n", args...)
	os.Exit(1)
}

func check(doing string, err error) {
	if err != nil {
		fail("Error in %s: %v%s", doing, err, list(places(stacks(false))))
	}
}

// invoke converts the arguments, because students give the parameters types of their own.
func invoke(name string, function reflect.Value, args ...interface{}) (results []reflect.Value) {
	watched(name, func() {
		values := make([]reflect.Value, len(args))
		for i, arg := range args {
			values[i] = reflect.ValueOf(arg).Convert(function.Type().In(i))
		}
		results = function.Call(values)
	})
	return results
}

// watched calls into the student's code.
func watched(name string, call func()) {
	locked(func() {
		a := activities[name]
		a.pending++
		activities[name] = a
	})
	defer func() {
		if cause := recover(); cause != nil {
			fail("panic in %s: %v%s", name, cause, list(places(stacks(false))))
		}
		locked(func() { activities[name] = activity{pending: activities[name].pending - 1} })
	}()
	call()
}

// watchCalls counts its own ticks, so that a frozen node or a jump of the clock is no deadlock.
func watchCalls() {
	for {
		time.Sleep(time.Second)
		locked(func() {
			if stuck := stuckMethods(); stuck != "" {
				fail("Deadlock: %s did not return for %d s or more. The goroutines wait here:%s", stuck, deadlockSeconds, goroutines(false))
			}
			if !isAsked {
				return
			}
			if idleSeconds++; idleSeconds == idleSecondsMax {
				fmt.Fprintf(os.Stderr, "Nothing came on applyCh for %d s. The goroutines wait here:%s\n", idleSeconds, goroutines(false))
			}
		})
	}
}

func stuckMethods() string {
	var names []string
	for name, a := range activities {
		if a.pending == 0 {
			continue
		}
		a.seconds++
		if a.secondsWithoutCall++; len(replies) > 0 {
			a.secondsWithoutCall = 0
		}
		activities[name] = a
		if a.secondsWithoutCall > deadlockSeconds || a.seconds > deadlockSecondsInCall {
			names = append(names, name)
		}
	}
	sort.Strings(names)
	return strings.Join(names, ", ")
}

func stacks(all bool) string {
	buffer := make([]byte, 8<<20)
	return string(buffer[:runtime.Stack(buffer, all)])
}

// places returns the student's frames of one goroutine, innermost first: "raft/raft.go:12 in ticker".
func places(stack string) (found []string) {
	lines := strings.Split(stack, "\n")
	for i := 1; i < len(lines); i++ {
		file, function := strings.TrimPrefix(lines[i], "\t"+lab.Root), lines[i-1]
		if file == lines[i] || strings.HasPrefix(file, "labrpc/") || !strings.HasSuffix(function, ")") {
			continue
		}
		function = function[strings.LastIndex(function, "/")+1 : strings.LastIndex(function, "(")]
		if !strings.Contains(function, ".gowrap") {
			function = strings.TrimPrefix(function[strings.Index(function, ".")+1:], "(*Raft).")
			found = append(found, strings.Split(file, " +0x")[0]+" in "+function)
		}
	}
	return found
}

// goroutines lists where the student's goroutines are: the busy ones, or all.
func goroutines(onlyBusy bool) string {
	var lines []string
	rank := map[string]int{}
	for _, stack := range strings.Split(stacks(true), "\n\n") {
		frames := places(stack)
		if len(frames) == 0 {
			continue
		}
		status := stack[strings.Index(stack, "[")+1 : strings.IndexAny(stack, ",]")]
		if onlyBusy && status != "runnable" && status != "preempted" {
			continue
		}
		line := frames[0] + " [" + status + "]"
		if len(frames) > 1 {
			line += ", from " + frames[1]
		}
		if rank[line] == 0 {
			lines = append(lines, line)
		}
		// The holder of a mutex usually sends on a channel, or locks again deep in its stack.
		if rank[line] = len(frames); strings.HasPrefix(status, "chan send") {
			rank[line] += 100
		}
	}
	sort.Strings(lines)
	sort.SliceStable(lines, func(i, j int) bool { return rank[lines[i]] > rank[lines[j]] })
	return list(lines)
}

func list(lines []string) string {
	if len(lines) > placesMax {
		lines = append(lines[:placesMax], fmt.Sprintf("and %d more", len(lines)-placesMax))
	}
	return strings.Join(append([]string{""}, lines...), "\n  ")
}
