package raft

import (
	"fmt"
	"time"
)

var began = time.Now()

// say prints what a server does: say("VOTE S%d -> S%d term=%d", me, peer, term)
func say(event string, values ...any) {
	fmt.Printf("%06d %s\n", time.Since(began).Milliseconds(), fmt.Sprintf(event, values...))
}
