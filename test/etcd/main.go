// A lock-step node around etcd's raft library (3.4). The library decides everything about consensus; this program
// connects it to Synod's messages, timers and storage, and applies committed requests to a map.
package main

import (
	"encoding/json"
	"io"
	"log"
	"math"
	"math/rand"
	"os"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

const heartbeatMs, electionMs = 100, 300

// Far smaller than in production, so that short runs split batches, fill the window and send snapshots.
const batchBytes, windowMessages, snapshotEvery = 256, 4, 5

// With --stale-reads, a node answers reads from its own map: the checks must notice.
var staleReads = len(os.Args) > 1 && os.Args[1] == "--stale-reads"

var roles = map[raft.StateType]string{
	raft.StateFollower: "follower", raft.StateCandidate: "candidate", raft.StateLeader: "leader",
}

type object = map[string]interface{}

type request struct {
	Type, Client         string
	ID                   int `json:"msg_id"`
	Key, Value, From, To int
}

type body struct {
	request
	NodeID   string   `json:"node_id"`
	NodeIDs  []string `json:"node_ids"`
	Name     string
	Raft     pb.Message
	Lockstep struct {
		Seed   int64
		Stored map[string]json.RawMessage
	}
}

// store is the state machine, and the content of a snapshot.
type store struct {
	Applied     uint64
	Data        map[int]int
	LastRequest map[string]int
}

type node struct {
	raft    *raft.RawNode
	storage storage
	names   []string // By raft ID, minus one.
	random  *rand.Rand
	store   store
	reads   []raft.ReadState // Confirmed by the leader; each waits until its index is applied.
	waiting map[request]bool
	outbox  []object
}

func main() {
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	var n *node
	for {
		var message struct {
			Src  string
			Body body
		}
		err := input.Decode(&message)
		if err == io.EOF {
			return
		}
		must(err)
		message.Body.Client = message.Src
		if message.Body.Type == "init" {
			n = start(message.Body)
		} else {
			n.handle(message.Body)
		}
		for n.raft.HasReady() {
			n.carryOut(n.raft.Ready())
		}
		must(output.Encode(n.outbox))
		n.outbox = []object{}
	}
}

func start(init body) *node {
	n := &node{
		storage: storage{MemoryStorage: raft.NewMemoryStorage()},
		names:   init.NodeIDs,
		random:  rand.New(rand.NewSource(init.Lockstep.Seed)),
		store:   store{Data: map[int]int{}, LastRequest: map[string]int{}},
		waiting: map[request]bool{},
	}
	n.reply(init.request, object{"type": "init_ok", "reset": true})
	n.send("synod", object{"type": "report", "protocol": "raft"})
	n.restore(init.Lockstep.Stored)
	config := raft.Config{
		// The library seeds its election timeouts from the wall clock, so a timer of Synod's calls Campaign instead.
		ElectionTick:    math.MaxInt32,
		HeartbeatTick:   1,
		MaxSizePerMsg:   batchBytes,
		MaxInflightMsgs: windowMessages,
		Logger:          &raft.DefaultLogger{Logger: log.New(os.Stderr, "", 0)},
	}
	for index, name := range n.names {
		n.storage.members.Voters = append(n.storage.members.Voters, uint64(index+1))
		if name == init.NodeID {
			config.ID = uint64(index + 1)
		}
	}
	config.Storage = n.storage
	var err error
	n.raft, err = raft.NewRawNode(&config)
	must(err)
	n.reportStatus()
	n.setTimer("tick", heartbeatMs)
	n.resetElectionTimer()
	return n
}

func (n *node) handle(b body) {
	switch {
	case b.Type == "timer" && b.Name == "tick":
		n.raft.Tick()
		n.setTimer("tick", heartbeatMs)
	case b.Type == "timer":
		must(n.raft.Campaign()) // A leader ignores this.
		n.resetElectionTimer()
	case b.Type == "read" && staleReads:
		n.reply(b.request, n.execute(b.request))
	case b.Type == "read":
		n.raft.ReadIndex(encode(b.request))
	case b.Type == "write" || b.Type == "cas":
		if err := n.raft.Propose(encode(b.request)); err != nil {
			n.reply(b.request, object{"type": "error", "code": 11, "text": err.Error()})
		} else {
			n.waiting[b.request] = true
		}
	default:
		if err := n.raft.Step(b.Raft); err != raft.ErrProposalDropped {
			must(err)
		}
		if b.Raft.From == n.raft.BasicStatus().Lead {
			n.resetElectionTimer()
		}
	}
}

// carryOut follows the library's contract: persist, then send, then apply.
func (n *node) carryOut(ready raft.Ready) {
	n.persist(ready)
	n.reportStatus()
	for _, message := range ready.Messages {
		n.send(n.names[message.To-1], object{"type": message.Type.String(), "raft": message})
	}
	for _, entry := range ready.CommittedEntries {
		n.store.Applied = entry.Index
		if len(entry.Data) > 0 {
			n.apply(entry.Data)
		}
	}
	n.serveReads(append(n.reads, ready.ReadStates...))
	n.raft.Advance(ready)
	for _, message := range ready.Messages {
		// The leader sends a follower no entries until it is told. If the snapshot is lost, its next probe finds out.
		if message.Type == pb.MsgSnap {
			n.raft.ReportSnapshot(message.To, raft.SnapshotFinish)
		}
	}
	n.compact()
}

func (n *node) serveReads(reads []raft.ReadState) {
	n.reads = nil
	for _, read := range reads {
		if read.Index > n.store.Applied {
			n.reads = append(n.reads, read)
			continue
		}
		var r request
		must(json.Unmarshal(read.RequestCtx, &r))
		n.reply(r, n.execute(r))
	}
}

func (n *node) apply(data []byte) {
	var r request
	must(json.Unmarshal(data, &r))
	// A forwarded proposal that the network duplicated is in the log twice.
	if r.ID <= n.store.LastRequest[r.Client] {
		return
	}
	n.store.LastRequest[r.Client] = r.ID
	result := n.execute(r)
	if n.waiting[r] {
		delete(n.waiting, r)
		n.reply(r, result)
	}
}

func (n *node) execute(r request) object {
	value, exists := n.store.Data[r.Key]
	switch {
	case r.Type == "write":
		n.store.Data[r.Key] = r.Value
	case !exists:
		return object{"type": "error", "code": 20}
	case r.Type == "read":
		return object{"type": "read_ok", "value": value}
	case value != r.From:
		return object{"type": "error", "code": 22}
	default:
		n.store.Data[r.Key] = r.To
	}
	return object{"type": r.Type + "_ok"}
}

func (n *node) reportStatus() {
	status := n.raft.BasicStatus()
	report := object{"type": "report", "role": roles[status.RaftState], "term": status.Term, "commit": status.Commit, "leader": nil}
	if status.Lead != raft.None {
		report["leader"] = n.names[status.Lead-1]
	}
	n.send("synod", report)
}

func (n *node) resetElectionTimer() {
	n.setTimer("election", electionMs+n.random.Intn(electionMs))
}

func (n *node) setTimer(name string, afterMs int) {
	n.send("synod", object{"type": "set_timer", "name": name, "after": afterMs})
}

func (n *node) reply(r request, result object) {
	result["in_reply_to"] = r.ID
	n.send(r.Client, result)
}

func (n *node) send(dest string, content object) {
	n.outbox = append(n.outbox, object{"dest": dest, "body": content})
}

func encode(value interface{}) []byte {
	data, err := json.Marshal(value)
	must(err)
	return data
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
