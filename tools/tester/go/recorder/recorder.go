package labrpc

// This file joins the lab's labrpc package for one build. It writes a file for each network, in
// the format that go_lab/parser.rs describes. It must compile as Go 1.15.

import (
	"encoding/base64"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"
	"time"
)

const (
	raftbankMaxBytes = 48_000_000
	raftbankMinChunk = 32
	raftbankMaxChunk = 2048
)

var (
	// The lock of all recorders. It makes the order of the lines an order in real time.
	raftbankLock   sync.Mutex
	raftbankLatest *raftbankRecorder
)

// After Ctrl-C, the recording ends at the present time, and Go prints where each goroutine waits.
func init() {
	interrupts := make(chan os.Signal, 1)
	signal.Notify(interrupts, os.Interrupt)
	go func() {
		<-interrupts
		raftbankLock.Lock()
		if raftbankLatest != nil {
			raftbankLatest.close("end")
		}
		debug.SetTraceback("all")
		panic("test interrupted")
	}()
}

type raftbankRecorder struct {
	file           *os.File // nil once the recording has ended
	start          time.Time
	written, calls int
	ends, names    raftbankNumbers
	servers        raftbankNumbers
	chunks         map[string]int
}

type raftbankCall struct {
	recorder *raftbankRecorder
	number   int
}

// raftbankNumbers numbers values from 0, in the order of their first use.
type raftbankNumbers map[interface{}]int

func (numbers raftbankNumbers) of(value interface{}) int {
	number, known := numbers[value]
	if !known {
		number = len(numbers)
		numbers[value] = number
	}
	return number
}

func (r *raftbankRecorder) connect(end, name interface{}) {
	r.record(func() { r.line("connect", r.ends.of(end), r.names.of(name)) })
}

func (r *raftbankRecorder) enable(end interface{}, enabled bool) {
	if !enabled && raftbankIsCleanup() {
		r.finish()
	}
	r.record(func() { r.line("enable", r.ends.of(end), enabled) })
}

func (r *raftbankRecorder) add(name interface{}, server *Server) {
	r.record(func() { r.line("add", r.names.of(name), r.servers.of(server)) })
}

func (r *raftbankRecorder) remove(name interface{}) {
	r.record(func() { r.line("delete", r.names.of(name)) })
}

func (r *raftbankRecorder) reliable(yes bool) {
	r.record(func() { r.line("reliable", yes) })
}

func (r *raftbankRecorder) finish() {
	r.record(func() { r.close("end") })
}

// send records a request, and later its result, before the caller can act on that.
func (r *raftbankRecorder) send(request *reqMsg) {
	chunks := raftbankSplit(request.args)
	r.record(func() {
		number, caller, results := r.calls, request.replyCh, make(chan replyMsg, 1)
		r.calls++
		r.line("send", r.ends.of(request.endname), r.store(chunks), strconv.Quote(request.svcMeth))
		request.raftbank, request.replyCh = &raftbankCall{r, number}, results
		go func() {
			result := <-results
			r.record(func() { r.line("return", number, result.ok) })
			caller <- result
		}()
	})
}

// arrive records that a handler is about to run. It returns the function that records the reply.
func (call *raftbankCall) arrive(server *Server) func(*replyMsg) {
	if call == nil {
		return func(*replyMsg) {}
	}
	r := call.recorder
	r.record(func() { r.line("arrive", call.number, r.servers.of(server)) })
	return func(reply *replyMsg) {
		if reply.ok {
			chunks := raftbankSplit(reply.reply)
			r.record(func() { r.line("answer", call.number, r.store(chunks)) })
		}
	}
}

// record calls write under the lock, unless the recording has ended.
func (r *raftbankRecorder) record(write func()) {
	raftbankLock.Lock()
	defer raftbankLock.Unlock()
	if r.start.IsZero() {
		r.open()
	}
	if r.file != nil {
		write()
	}
	if r.written > raftbankMaxBytes {
		r.close("full")
	}
}

func (r *raftbankRecorder) open() {
	// Before 2018, labrpc had no Cleanup, and the servers of earlier tests ran on.
	if raftbankLatest != nil {
		raftbankLatest.close("end")
	}
	raftbankLatest = r
	file, err := os.CreateTemp(os.Getenv("RAFTBANK_RECORDINGS"), "")
	raftbankCheck(err)
	r.file, r.start, r.chunks = file, time.Now(), map[string]int{}
	r.ends, r.names, r.servers = raftbankNumbers{}, raftbankNumbers{}, raftbankNumbers{}
	fmt.Println("RAFTBANK RECORDING", filepath.Base(file.Name()))
}

func (r *raftbankRecorder) close(reason string) {
	if r.file != nil {
		r.line(reason)
		raftbankCheck(r.file.Close())
		*r = raftbankRecorder{start: r.start}
	}
}

// line writes without a buffer, because log.Fatal and panics end the process without warning.
func (r *raftbankRecorder) line(words ...interface{}) {
	size, err := fmt.Fprint(r.file, time.Since(r.start).Milliseconds(), " ", fmt.Sprintln(words...))
	raftbankCheck(err)
	r.written += size
}

// store writes the chunks that are new, and returns the numbers of all, each followed by a comma.
func (r *raftbankRecorder) store(chunks [][]byte) string {
	var numbers []byte
	for _, chunk := range chunks {
		number, known := r.chunks[string(chunk)]
		if !known {
			number = len(r.chunks)
			r.chunks[string(chunk)] = number
			r.line("chunk", base64.StdEncoding.EncodeToString(chunk))
		}
		numbers = append(strconv.AppendInt(numbers, int64(number), 10), ',')
	}
	return string(numbers)
}

// raftbankSplit cuts a message where a rolling hash of its content says so. Entries that a leader
// sends again therefore yield the same chunks, wherever in the message they are.
func raftbankSplit(data []byte) (chunks [][]byte) {
	start, hash := 0, uint32(0)
	for i, b := range data {
		hash = hash<<1 + (uint32(b)+1)*0x9e3779b1
		if size := i - start; size >= raftbankMinChunk && hash>>25 == 0 || size == raftbankMaxChunk {
			chunks, start = append(chunks, data[start:i]), i
		}
	}
	return append(chunks, data[start:])
}

// raftbankIsCleanup reports whether the caller is tearing a test down, which is not a fault.
func raftbankIsCleanup() bool {
	var callers [16]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(2, callers[:])])
	for {
		frame, more := frames.Next()
		if found := strings.HasSuffix(strings.ToLower(frame.Function), ".cleanup"); found || !more {
			return found
		}
	}
}

func raftbankCheck(err error) {
	if err != nil {
		fmt.Println("RAFTBANK CANNOT RECORD", err)
		os.Exit(1)
	}
}
