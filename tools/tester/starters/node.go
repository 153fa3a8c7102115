// A node for `raftbank test`. Write your Raft in the type Raft; the rest is plumbing.
//
//	go build -o node node.go && raftbank test --lockstep -- ./node
//
// Runs repeat only if you take time from io.Now and randomness from io.Random, start no goroutine,
// and never send in the order of a map. Print notes with log.Print.
package main

import (
	"bufio"
	"encoding/json"
	"log"
	"math/rand"
	"os"
	"time"
)

// Raft is made anew at every start, so only what io.Save was given survives a crash.
//
// So far each node keeps a store of its own, which the tester soon notices.
// Name your messages' fields as the paper's Figure 2 does, and it checks them too.
type Raft struct {
	io    *IO
	store map[int]int
}

func NewRaft(io *IO) *Raft {
	return &Raft{io: io, store: map[int]int{}}
}

// Request is a client's read, write or cas.
type Request struct {
	Type  string `json:"type"`
	MsgID int    `json:"msg_id"`
	Key   int    `json:"key"`
	Value int    `json:"value"`
	From  int    `json:"from"`
	To    int    `json:"to"`
}

// OnMessage handles a client's request or another node's message.
func (r *Raft) OnMessage(src, kind string, body json.RawMessage) {
	switch kind {
	case "read", "write", "cas":
		request := decode[Request](body)
		r.io.Reply(src, request.MsgID, r.apply(request))
	}
}

// OnWake runs once io.Now has reached io.WakeAt.
func (r *Raft) OnWake() {}

// apply is the state machine.
func (r *Raft) apply(request Request) Body {
	value, exists := r.store[request.Key]
	switch {
	case request.Type == "write":
		r.store[request.Key] = request.Value
	case !exists:
		return Body{"type": "error", "code": 20}
	case request.Type == "read":
		return Body{"type": "read_ok", "value": value}
	case value != request.From:
		return Body{"type": "error", "code": 22}
	default:
		r.store[request.Key] = request.To
	}
	return Body{"type": request.Type + "_ok"}
}

type Body = map[string]any

// IO is the network, the disk, the clock and the random numbers of one life.
type IO struct {
	ID       string
	Peers    []string
	Now      int64 // in milliseconds
	WakeAt   int64 // set it to have OnWake called; 0 for never
	Random   *rand.Rand
	Disk     map[string]json.RawMessage // what earlier lives saved
	lockstep bool
}

var output = bufio.NewWriter(os.Stdout)

// Send takes a Body, or a struct with a "type".
func (io *IO) Send(dest string, body any) {
	check(json.NewEncoder(output).Encode(Body{"src": io.ID, "dest": dest, "body": body}))
}

func (io *IO) Reply(dest string, msgID int, body Body) {
	body["in_reply_to"] = msgID
	io.Send(dest, body)
}

// Save writes to the disk. A crash can fall between any two calls of Save and Send.
func (io *IO) Save(key string, value any) {
	if io.lockstep {
		io.Send("raftbank", Body{"type": "save", "key": key, "value": value})
	}
}

func (io *IO) endStep() {
	if io.lockstep {
		done := Body{"type": "done"}
		if io.WakeAt > 0 {
			done["wake"] = io.WakeAt
		}
		io.Send("raftbank", done)
	}
	check(output.Flush())
}

type message struct {
	Src  string
	Now  *int64
	Body json.RawMessage
}

func start(m message, now int64) *Raft {
	body := decode[struct {
		MsgID int      `json:"msg_id"`
		ID    string   `json:"node_id"`
		IDs   []string `json:"node_ids"`
		Seed  int64
		Disk  map[string]json.RawMessage
	}](m.Body)
	io := &IO{ID: body.ID, Now: now, Disk: body.Disk, lockstep: m.Now != nil}
	if !io.lockstep {
		body.Seed = time.Now().UnixNano()
	}
	io.Random = rand.New(rand.NewSource(body.Seed))
	for _, id := range body.IDs {
		if id != io.ID {
			io.Peers = append(io.Peers, id)
		}
	}
	io.Reply(m.Src, body.MsgID, Body{"type": "init_ok"})
	return NewRaft(io)
}

func main() {
	messages := make(chan message)
	go func() {
		defer close(messages)
		for input := json.NewDecoder(os.Stdin); input.More(); {
			var m message
			check(input.Decode(&m))
			messages <- m
		}
	}()

	var raft *Raft
	var timer <-chan time.Time
	for began := time.Now(); ; {
		m, isOpen := message{Body: []byte(`{"type":"wake"}`)}, true
		select {
		case m, isOpen = <-messages:
		case <-timer:
		}
		if !isOpen {
			return
		}
		now := time.Since(began).Milliseconds()
		if m.Now != nil {
			now = *m.Now
		}
		kind := decode[struct{ Type string }](m.Body).Type
		if kind == "init" {
			raft = start(m, now)
		}
		io := raft.io
		io.Now = now
		if kind != "init" && kind != "wake" {
			raft.OnMessage(m.Src, kind, m.Body)
		}
		if io.WakeAt > 0 && io.WakeAt <= now {
			io.WakeAt = 0
			raft.OnWake()
		}
		io.endStep()

		timer = nil
		if !io.lockstep && io.WakeAt > 0 {
			timer = time.After(time.Duration(io.WakeAt-now) * time.Millisecond)
		}
	}
}

func decode[T any](text json.RawMessage) (value T) {
	check(json.Unmarshal(text, &value))
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
