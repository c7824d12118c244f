package labrpc

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"reflect"
	"strings"
	"time"
)

// ClientEnd is the address of a peer.
type ClientEnd struct {
	name string
	// isSilent is whether the peer has not replied since a call to it failed.
	isSilent bool
}

// packet is a call or its reply. Gob carries the value, as in the lab; Fields is a copy for people to read.
type packet struct {
	Type      string          `json:"type"`
	Fields    json.RawMessage `json:"fields,omitempty"`
	ID        int64           `json:"msg_id,omitempty"`
	InReplyTo int64           `json:"in_reply_to,omitempty"`
	// Leads is the term that the caller leads, which tells followers where to forward requests.
	Leads int    `json:"leads,omitempty"`
	Gob   []byte `json:"synod_opaque"`
}

var (
	// lastCall begins at another number after each start, so that a late reply matches no call.
	lastCall int64
	replies  = map[int64]chan []byte{}
	ends     []*ClientEnd
)

// Call sends an RPC and waits for the reply. Without one, it returns false.
func (end *ClientEnd) Call(name string, args interface{}, reply interface{}) bool {
	if followsCourse {
		checkCall(name, args, reply)
	}
	var patience time.Duration
	request, answer := pack(name[strings.LastIndex(name, ".")+1:], args), make(chan []byte, 1)
	locked(func() {
		lastCall++
		request.ID, replies[lastCall] = lastCall, answer
		patience = callTimeout(lastCall, end.isSilent)
		if reported.leads {
			request.Leads = reported.term
		}
	})
	defer locked(func() { delete(replies, request.ID) })
	send(end.name, request)
	timeout := time.NewTimer(patience)
	defer timeout.Stop()
	select {
	case data := <-answer:
		if followsCourse {
			checkReply(name, reply)
		}
		check("decoding the reply to "+name, gob.NewDecoder(bytes.NewReader(data)).Decode(reply))
		return true
	case <-timeout.C:
		locked(func() { end.isSilent = true })
		return false
	}
}

// callTimeout spans the course's delays for a lost call: under 27 ms, or up to 7 s. A peer cannot know that a call is
// lost, so only calls to a silent peer fail quickly, and a healthy network loses none.
func callTimeout(id int64, isSilent bool) time.Duration {
	// Fibonacci hashing, so that the draw does not follow the order of peers.
	draw := time.Duration(uint64(id) * 0x9e3779b97f4a7c15 >> 40)
	switch eighth := draw >> 21; {
	case followsCourse && eighth < 3 && isSilent:
		return (1 + draw%26) * time.Millisecond
	case followsCourse && eighth == 7:
		return (3000 + draw%4000) * time.Millisecond
	}
	return time.Duration(1+id%3) * time.Second
}

func pack(name string, value interface{}) packet {
	var data bytes.Buffer
	check("encoding "+name, gob.NewEncoder(&data).Encode(value))
	// A value that JSON cannot express travels without its copy.
	fields, _ := json.Marshal(value)
	return packet{Type: name, Fields: fields, Gob: data.Bytes()}
}

func completeCall(m *message) {
	locked(func() {
		for _, end := range ends {
			end.isSilent = end.isSilent && end.name != m.Src
		}
		if answer := replies[m.Body.InReplyTo]; answer != nil {
			delete(replies, m.Body.InReplyTo)
			answer <- m.Body.Gob
		}
	})
}

func serveCall(m *message) {
	name := m.Body.Type
	locked(func() {
		if m.Body.Leads > 0 && m.Body.Leads >= lastLeader.term {
			lastLeader = role{term: m.Body.Leads, leader: m.Src}
		}
	})
	handler := method(name)
	signature := handler.Type()
	if signature.NumIn() != 2 || signature.In(1).Kind() != reflect.Ptr {
		fail("The handler %s must take its arguments and a pointer to its reply.", name)
	}
	args, reply := reflect.New(signature.In(0)), reflect.New(signature.In(1).Elem()).Interface()
	check("decoding the arguments of "+name, gob.NewDecoder(bytes.NewReader(m.Body.Gob)).DecodeValue(args))
	invoke(name, handler, args.Elem().Interface(), reply)
	response := pack(name+"Reply", reply)
	response.InReplyTo = m.Body.ID
	send(m.Src, response)
}
