// Reads applyCh as the tester of the lab's year does, and takes snapshots.

package labrpc

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"
)

const snapshotEvery = 10

var (
	// Only the goroutine of runService uses these.
	applied        = map[int]string{}
	takesSnapshots bool
	// rollback explains the next index after an old snapshot.
	rollback string

	// highest is the last index reported as applied. An old snapshot lowers only state.Index.
	highest int
)

// isOrderStrict is whether the tester rejects a repeated index and an empty snapshot.
func isOrderStrict() bool { return followsCourse && takesSnapshots && lab.Year >= 2022 }

// receiveDuringMake collects what Make sends on applyCh. The tester of 2020 is already receiving by then.
func receiveDuringMake(applyCh reflect.Value) (early []reflect.Value) {
	cases := []reflect.SelectCase{{Dir: reflect.SelectRecv, Chan: applyCh}, {Dir: reflect.SelectRecv, Chan: reflect.ValueOf(made)}}
	for {
		_, m, ok := reflect.Select(cases)
		if !ok {
			<-made
			return early
		}
		early = append(early, m)
	}
}

func runService(applyCh reflect.Value, snapshot []byte, early []reflect.Value) {
	peer, hasSnapshots := raft.Interface().(interface{ Snapshot(int, []byte) })
	for _, name := range []string{"SnapshotValid", "Snapshot", "SnapshotTerm", "SnapshotIndex"} {
		_, found := applyCh.Type().Elem().FieldByName(name)
		hasSnapshots = hasSnapshots && found
	}
	takesSnapshots = hasSnapshots && os.Args[len(os.Args)-1] != "--no-snapshots"
	if !hasSnapshots {
		reach("no-snapshot-interface")
	} else if takesSnapshots && len(snapshot) > 0 {
		install(decodeSnapshot(snapshot, "The Persister"))
	}
	if isOrderStrict() {
		reach("strict-order")
	}
	take := func(m reflect.Value) {
		if hasSnapshots && m.FieldByName("SnapshotValid").Bool() {
			receiveSnapshot(m)
		} else if m.FieldByName("CommandValid").Bool() {
			isNext := apply(int(m.FieldByName("CommandIndex").Int()), fmt.Sprint(m.FieldByName("Command").Interface()))
			if isNext && takesSnapshots && state.Index%snapshotEvery == 0 {
				data, _ := json.Marshal(state)
				watched("Snapshot", func() { peer.Snapshot(state.Index, data) })
				reach("snapshot-requested")
			}
			if takesSnapshots && len(lab.Persister.ReadSnapshot()) > 0 {
				reach("snapshot-saved")
			}
		}
	}
	for _, m := range early {
		take(m)
	}
	for m, ok := applyCh.Recv(); ok; m, ok = applyCh.Recv() {
		take(m)
	}
}

func receiveSnapshot(m reflect.Value) {
	data, index := m.FieldByName("Snapshot").Bytes(), int(m.FieldByName("SnapshotIndex").Int())
	const ask = "CondInstallSnapshot"
	if lab.CondInstall && !invoke(ask, method(ask), m.FieldByName("SnapshotTerm").Int(), index, data)[0].Bool() {
		return
	}
	if len(data) == 0 && index <= 0 {
		if isOrderStrict() {
			fail("applyCh gave an empty snapshot." + courseRule)
		}
		return
	}
	snapshot := decodeSnapshot(data, "applyCh")
	if snapshot.Index != index {
		fail("applyCh gave SnapshotIndex %d with the snapshot that was taken at index %d.", index, snapshot.Index)
	}
	if index > highest {
		install(snapshot)
		reach("snapshot-installed")
	} else if followsCourse && lab.Year >= 2021 {
		if index < state.Index {
			rollback = fmt.Sprintf("\nAfter index %d, it gave an old snapshot, which rolled the service back to index %d.", state.Index, index)
		}
		state = snapshot
	}
}

func decodeSnapshot(data []byte, source string) (snapshot store) {
	if json.Unmarshal(data, &snapshot) != nil || snapshot.Values == nil {
		fail("%s gave a snapshot of %d bytes that was never passed to Snapshot.", source, len(data))
	}
	return snapshot
}

func install(snapshot store) {
	state, applied, rollback = snapshot, map[int]string{}, ""
	fields := object{"from": state.Index + 1, "log": []object{}, "commit": state.Index}
	if followsCourse {
		fields["snapshot"] = state.Index
	}
	report(fields)
	locked(func() { highest = state.Index })
}

func checkOrder(index int, isRequest bool) {
	const wrong = "applyCh gave index %d, but the next index to apply is %d.%s"
	switch next := state.Index + 1; {
	case index > next && rollback != "":
		fail(wrong+courseRule, index, next, rollback)
	case index > next || index < 1 && isRequest:
		fail(wrong, index, next, "")
	case index < next && isOrderStrict():
		fail(wrong+courseRule, index, next, "\nWith snapshots, no index may come twice, or after a snapshot that covers it.")
	}
}

// apply returns whether the entry was the next one, and not a repeat.
func apply(index int, command string) bool {
	r, isRequest := parseCommand(command)
	checkOrder(index, isRequest)
	// Synod's checks judge an entry that has changed.
	if before, isKnown := applied[index]; index > highest || isKnown && before != command {
		applied[index] = command
		report(object{"from": index, "commit": index, "log": []object{{"value": command}}})
	}
	if index <= state.Index {
		return false
	}
	state.Index, rollback = index, ""
	var isMine bool
	locked(func() {
		isMine, isAsked, idleSeconds = waiting[command], false, 0
		delete(waiting, command)
		if index > highest {
			highest = index
		}
		if followsCourse {
			noteApplied(command, index, isRequest)
		}
	})
	if isRequest {
		if reply := execute(r); isMine {
			send(r.client, reply)
		}
	}
	return true
}
