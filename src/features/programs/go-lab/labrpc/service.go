// A key-value store on top of Start and applyCh.

package labrpc

import (
	"fmt"
	"reflect"
)

// Maelstrom's error codes.
const (
	unavailable      = 11
	keyMissing       = 20
	comparisonFailed = 22
)

// A command is text, so that it reads well in the student's own logs.
var formats = map[string]string{
	"read":  "read %d (%s #%d)",
	"write": "write %d = %d (%s #%d)",
	"cas":   "cas %d: %d → %d (%s #%d)",
}

type request struct {
	kind, client         string
	id, key, from, value int64
}

// store is the state machine, and the content of a snapshot.
type store struct {
	Index  int
	Values map[int64]int64
}

var (
	// Only the goroutine of runService uses state.
	state = store{Values: map[int64]int64{}}
	// waiting holds the commands that this peer has started and must answer.
	waiting = map[string]bool{}
)

// fields returns pointers to the operands of the request's format.
func (r *request) fields() []interface{} {
	switch r.kind {
	case "write":
		return []interface{}{&r.key, &r.value, &r.client, &r.id}
	case "cas":
		return []interface{}{&r.key, &r.from, &r.value, &r.client, &r.id}
	}
	return []interface{}{&r.key, &r.client, &r.id}
}

func (r request) command() string {
	fields := r.fields()
	for i, field := range fields {
		fields[i] = reflect.ValueOf(field).Elem()
	}
	return fmt.Sprintf(formats[r.kind], fields...)
}

// parseCommand returns false for an entry of the student's own, such as a no-op.
func parseCommand(command string) (r request, ok bool) {
	fmt.Sscan(command, &r.kind)
	_, err := fmt.Sscanf(command, formats[r.kind], r.fields()...)
	return r, err == nil
}

func submit(m *message) {
	b := &m.Body
	r, isForwarded := parseCommand(b.Command)
	if !isForwarded {
		r = request{kind: b.Type, client: m.Src, id: b.ID, key: b.Key, from: b.From, value: b.Value + b.To}
	}
	command := r.command()
	var termBefore int
	locked(func() { waiting[command], isAsked, termBefore = true, true, reported.term })
	if results := invoke("Start", method("Start"), command); results[2].Bool() {
		if followsCourse {
			locked(func() { noteStarted(command, integer(results[0]), integer(results[1]), termBefore) })
		}
		return
	}
	var leader string
	locked(func() {
		delete(waiting, command)
		leader = lastLeader.leader
	})
	if !isForwarded && leader != "" {
		send(leader, object{"type": "forward", "command": command})
	} else {
		send(r.client, object{"type": "error", "code": unavailable, "text": "not the leader", "in_reply_to": r.id})
	}
}

func integer(value reflect.Value) int { return int(value.Convert(reflect.TypeOf(0)).Int()) }

func execute(r request) object {
	reply := object{"type": r.kind + "_ok", "in_reply_to": r.id}
	switch old, found := state.Values[r.key]; {
	case r.kind != "write" && !found:
		reply["type"], reply["code"] = "error", keyMissing
	case r.kind == "read":
		reply["value"] = old
	case r.kind == "cas" && old != r.from:
		reply["type"], reply["code"] = "error", comparisonFailed
	default:
		state.Values[r.key] = r.value
	}
	return reply
}
