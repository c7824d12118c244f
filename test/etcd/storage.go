// The node's log and snapshot: in the library's MemoryStorage, on Synod's disk, and in reports.

package main

import (
	"encoding/json"
	"fmt"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

// storage has fixed members, so that the log needs no configuration entries.
type storage struct {
	*raft.MemoryStorage
	members pb.ConfState
}

func (s storage) InitialState() (pb.HardState, pb.ConfState, error) {
	state, _, err := s.MemoryStorage.InitialState()
	return state, s.members, err
}

func (s storage) bounds() (first, last uint64) {
	first, err := s.FirstIndex()
	must(err)
	last, err = s.LastIndex()
	must(err)
	return first, last
}

func (n *node) restore(stored map[string]json.RawMessage) {
	if stored["state"] != nil {
		var state pb.HardState
		must(json.Unmarshal(stored["state"], &state))
		must(n.storage.SetHardState(state))
	}
	if stored["snapshot"] != nil {
		var snapshot pb.Snapshot
		must(json.Unmarshal(stored["snapshot"], &snapshot))
		n.install(snapshot)
	}
	var entries []pb.Entry
	for index := n.store.Applied + 1; stored[entryKey(index)] != nil; index++ {
		var entry pb.Entry
		must(json.Unmarshal(stored[entryKey(index)], &entry))
		entries = append(entries, entry)
	}
	n.appendEntries(entries)
}

// persist uses one save, so that a crash keeps all of a Ready or none.
func (n *node) persist(ready raft.Ready) {
	records := object{}
	first, last := n.storage.bounds()
	if !raft.IsEmptyHardState(ready.HardState) {
		records["state"] = ready.HardState
	}
	if !raft.IsEmptySnap(ready.Snapshot) {
		records["snapshot"] = ready.Snapshot
		deleteEntries(records, first, last)
	} else if len(ready.Entries) > 0 {
		deleteEntries(records, ready.Entries[0].Index, last)
	}
	for _, entry := range ready.Entries {
		records[entryKey(entry.Index)] = entry
	}
	if len(records) > 0 {
		n.send("synod", object{"type": "save", "records": records})
	}
	if !raft.IsEmptySnap(ready.Snapshot) {
		n.install(ready.Snapshot)
	}
	n.appendEntries(ready.Entries)
}

func (n *node) install(snapshot pb.Snapshot) {
	must(n.storage.ApplySnapshot(snapshot))
	n.store = store{}
	must(json.Unmarshal(snapshot.Data, &n.store))
	n.send("synod", object{"type": "report", "snapshot": snapshot.Metadata.Index, "log": []object{}})
}

func (n *node) appendEntries(entries []pb.Entry) {
	if len(entries) == 0 {
		return
	}
	must(n.storage.Append(entries))
	var reported []object
	for _, entry := range entries {
		reported = append(reported, object{"term": entry.Term, "value": string(entry.Data)})
	}
	n.send("synod", object{"type": "report", "log": reported, "from": entries[0].Index})
}

// compact keeps no entries for slow followers, so that they often need the snapshot.
func (n *node) compact() {
	first, _ := n.storage.bounds()
	applied := n.store.Applied
	if applied < first-1+snapshotEvery {
		return
	}
	snapshot, err := n.storage.CreateSnapshot(applied, &n.storage.members, encode(n.store))
	must(err)
	must(n.storage.Compact(applied))
	records := object{"snapshot": snapshot}
	deleteEntries(records, first, applied)
	n.send("synod", object{"type": "save", "records": records})
	n.send("synod", object{"type": "report", "snapshot": applied})
}

func deleteEntries(records object, first, last uint64) {
	for index := first; index <= last; index++ {
		records[entryKey(index)] = nil
	}
}

func entryKey(index uint64) string {
	return fmt.Sprintf("log/%d", index)
}
