// Package labrpc takes the place of the lab's package of that name, and runs one Raft peer as a Synod program.
// It is compiled as part of the student's module, so it keeps to the language of Go 1.13.
package labrpc

import (
	"bufio"
	"encoding/json"
	"os"
	"reflect"
	"sync"
)

// Lab describes the student's code. Its types differ between years, so they are used through reflection.
type Lab struct {
	Make      interface{}
	Persister Persister
	// Root is the folder of the lab's packages, with a final slash.
	Root string
	// Year is the first year whose tester matches the lab.
	Year int
	// CondInstall is whether the service must call CondInstallSnapshot, as in 2021 and 2022.
	CondInstall bool
	// Notice is logged at the start.
	Notice string
}

type object = map[string]interface{}

type message struct {
	Src  string
	Now  float64
	Body struct {
		Type, Command        string
		NodeID               string   `json:"node_id"`
		NodeIDs              []string `json:"node_ids"`
		ID                   int64    `json:"msg_id"`
		InReplyTo            int64    `json:"in_reply_to"`
		Key, Value, From, To int64
		Leads                int
		Gob                  []byte `json:"synod_opaque"`
		Lockstep             struct {
			Engine int
			Seed   uint64
			Now    float64
			Stored map[string][]byte
		}
	}
}

type role struct {
	term   int
	leads  bool
	leader string
}

var (
	stdin   = bufio.NewReader(os.Stdin)
	stdout  = json.NewEncoder(os.Stdout)
	initial *message
	lab     Lab
	// followsCourse turns on the course's rules and delays. A run saved before engine 7 must get its recorded
	// answers, so it skips them all: even a new map would change the step's random numbers.
	followsCourse = true
	// raft is set before made is closed.
	raft reflect.Value
	made = make(chan struct{})

	// mu guards the package's other variables. It is never held while the student's Raft runs.
	mu       sync.Mutex
	reported = role{term: -1}
	// lastLeader is the peer that has called this one as the leader of the highest term.
	lastLeader role
	isAsking   bool
	reached    = map[string]bool{}
)

// This runs before the student's package is initialized, which may already print, or seed from the clock.
func init() {
	os.Stdout = os.Stderr
	stdout.SetEscapeHTML(false)
	initial = receive()
	prepare()
}

// Run serves until standard input ends.
func Run(given Lab) {
	lab = given
	os.Stderr.WriteString(lab.Notice)
	restore()
	send(initial.Src, object{"type": "init_ok", "in_reply_to": initial.Body.ID})
	report(object{"protocol": "raft"})
	go watchCalls()
	drive()
}

func receive() *message {
	line, err := stdin.ReadBytes('\n')
	if err != nil {
		os.Exit(0)
	}
	m := &message{}
	check("reading a message", json.Unmarshal(line, m))
	return m
}

func locked(f func()) {
	mu.Lock()
	defer mu.Unlock()
	f()
}

// send saves first, so that the disk holds whatever Raft had persisted by now.
func send(dest string, body interface{}) {
	locked(func() {
		save()
		emit(dest, body)
	})
}

func report(fields object) {
	fields["type"] = "report"
	send("synod", fields)
}

// reach tells `synod test` that a part of the lab was exercised.
func reach(milestone string) {
	var isKnown bool
	locked(func() { isKnown, reached[milestone] = reached[milestone], true })
	if !isKnown {
		report(object{"reached": milestone})
	}
}

func handle(m *message) {
	switch {
	case m == initial:
		start()
	case m.Src == "synod":
	case m.Body.InReplyTo != 0:
		completeCall(m)
	case m.Body.Gob != nil:
		serveCall(m)
	default:
		submit(m)
	}
}

func start() {
	var peers []*ClientEnd
	var me int
	for i, name := range initial.Body.NodeIDs {
		peers = append(peers, &ClientEnd{name: name})
		if name == initial.Body.NodeID {
			me = i
		}
	}
	locked(func() { ends = append(ends, peers...) })
	constructor := reflect.ValueOf(lab.Make)
	if constructor.Type().NumIn() != 4 || constructor.Type().In(3).Kind() != reflect.Chan {
		fail("Make must take the lab's four arguments: peers, me, persister and applyCh.")
	}
	snapshot := lab.Persister.ReadSnapshot()
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, constructor.Type().In(3).Elem()), 0)
	construct := func() {
		// From 2025 on, Make returns an interface that hides the RPC handlers.
		peer := invoke("Make", constructor, peers, me, lab.Persister, applyCh.Interface())[0].Interface()
		locked(func() { raft = reflect.ValueOf(peer) })
		close(made)
	}
	var early []reflect.Value
	if followsCourse && lab.Year == 2020 {
		go construct()
		early = receiveDuringMake(applyCh)
	} else {
		construct()
	}
	runService(applyCh, snapshot, early)
}

func method(name string) reflect.Value {
	<-made
	found := raft.MethodByName(name)
	if !found.IsValid() {
		fail("Raft has no exported method %s.", name)
	}
	return found
}

// reportRole needs a goroutine of its own, because GetState may wait for the student's mutex.
func reportRole() {
	var wasAsking bool
	var started int
	locked(func() { wasAsking, isAsking, started = isAsking, true, startTerm })
	if wasAsking {
		return
	}
	<-made
	peer, ok := raft.Interface().(interface{ GetState() (int, bool) })
	if !ok {
		fail("Raft needs the lab's method GetState() (int, bool).")
	}
	var now, before role
	watched("GetState", func() { now.term, now.leads = peer.GetState() })
	if now.term < 0 {
		now.term = 0
	}
	if followsCourse {
		checkTerm(now, started)
	}
	locked(func() {
		if lastLeader.term == now.term {
			now.leader = lastLeader.leader
		}
		before, reported, isAsking = reported, now, false
	})
	if now == before {
		return
	}
	fields := object{"term": now.term, "role": "follower"}
	if now.leads {
		fields["role"] = "leader"
	} else if now.leader != "" {
		fields["leader"] = now.leader
	}
	report(fields)
}
