package labrpc

import (
	"bytes"
	"encoding/json"
)

// Persister is the student's own, because some solutions use its private fields. Synod polls it.
type Persister interface {
	ReadRaftState() []byte
	ReadSnapshot() []byte
}

type disk struct{ State, Snapshot []byte }

var saved disk

func restore() {
	saved = readDisk()
	if len(saved.State)+len(saved.Snapshot) == 0 {
		return
	}
	switch p := lab.Persister.(type) {
	case interface{ Save([]byte, []byte) }:
		p.Save(clone(saved.State), clone(saved.Snapshot))
	case interface{ SaveStateAndSnapshot([]byte, []byte) }:
		p.SaveStateAndSnapshot(clone(saved.State), clone(saved.Snapshot))
	default:
		fail("The Persister has neither Save nor SaveStateAndSnapshot. Restore the lab's persister.go.")
	}
}

// save needs mu.
func save() {
	now := disk{lab.Persister.ReadRaftState(), lab.Persister.ReadSnapshot()}
	if bytes.Equal(now.State, saved.State) && bytes.Equal(now.Snapshot, saved.Snapshot) {
		return
	}
	// In wall-clock time, Raft may save between the two reads.
	if !bytes.Equal(now.State, lab.Persister.ReadRaftState()) {
		save()
		return
	}
	now = disk{clone(now.State), clone(now.Snapshot)}
	writeDisk(now)
	if followsCourse && !bytes.Equal(now.Snapshot, saved.Snapshot) {
		noteSnapshot(now)
	}
	saved = now
	if !reached["state-saved"] {
		reached["state-saved"] = true
		emit("synod", object{"type": "report", "reached": "state-saved"})
	}
}

// noteSnapshot needs mu.
func noteSnapshot(now disk) {
	var snapshot struct{ Index int }
	// A snapshot from the leader is reported when it comes on applyCh.
	if json.Unmarshal(now.Snapshot, &snapshot) == nil && snapshot.Index <= highest {
		emit("synod", object{"type": "report", "snapshot": snapshot.Index})
		checkSize(now, snapshot.Index)
	}
}

func clone(data []byte) []byte { return append([]byte(nil), data...) }
