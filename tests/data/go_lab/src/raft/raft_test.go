package raft

import (
	"encoding/gob"
	"math/rand"
	"os"
	"strings"
	"sync"
	"testing"
	"time"
)

var scenarios = []func(*cluster){rivals, outdatedCandidate, lateRequest, catchUp, conflict, oldEntry}

func TestCorrect(t *testing.T) {
	for _, scenario := range scenarios {
		scenario(newCluster(t, 3, ""))
	}
}

// TestCorrectConcurrently overlaps elections, appends and restarts. Killed servers go on sending.
func TestCorrectConcurrently(t *testing.T) {
	c, random := newCluster(t, 5, ""), rand.New(rand.NewSource(1))
	for round := 0; round < 60; round++ {
		var running sync.WaitGroup
		c.connect(random.Perm(5)[:3+random.Intn(3)]...)
		for task := 0; task < 12; task++ {
			server, command, campaigns := c.servers[task%5], 100*round+task, random.Intn(10) == 0
			running.Add(1)
			go func() {
				defer running.Done()
				if campaigns {
					server.campaign()
				}
				for peer := range server.peers {
					server.Start(command)
					server.prepare(peer)()
				}
			}()
		}
		c.restart(random.Intn(5))
		running.Wait()
	}
}

// TestLongLog sends 12 MB of entries, of which 120 KB are distinct.
func TestLongLog(t *testing.T) {
	c, random := newCluster(t, 3, ""), rand.New(rand.NewSource(1))
	leader := c.elect(0, 1)
	for entry := 0; entry < 200; entry++ {
		command := make([]byte, 600)
		random.Read(command)
		leader.Start(command)
		leader.prepare(2)()
	}
}

func TestWithoutRPCs(t *testing.T) { newCluster(t, 3, "") }
func TestPanic(t *testing.T)       { catchUp(newCluster(t, 3, "panics")) }

// TestDeadlock leaves a handler waiting for its server's lock, and says so in a file.
func TestDeadlock(t *testing.T) {
	c := newCluster(t, 3, "")
	leader := c.elect(0, 1)
	c.servers[1].Lock()
	time.AfterFunc(1200*time.Millisecond, func() { os.WriteFile("stuck", nil, 0o600) })
	c.replicate(leader)
}

func TestBugForgetsVote(t *testing.T)     { rivals(newCluster(t, 3, "forgets-vote")) }
func TestBugCountsRefusals(t *testing.T)  { rivals(newCluster(t, 3, "counts-refusals")) }
func TestBugForgetsTerm(t *testing.T)     { oldEntry(newCluster(t, 3, "forgets-term")) }
func TestBugForgetsLog(t *testing.T)      { catchUp(newCluster(t, 3, "forgets-log")) }
func TestBugIgnoresLogs(t *testing.T)     { outdatedCandidate(newCluster(t, 3, "ignores-logs")) }
func TestBugAlwaysTruncates(t *testing.T) { lateRequest(newCluster(t, 3, "always-truncates")) }
func TestBugIgnoresPrevious(t *testing.T) { conflict(newCluster(t, 3, "ignores-previous")) }
func TestBugCountsLost(t *testing.T)      { conflict(newCluster(t, 3, "counts-lost")) }
func TestBugCommitsOldTerms(t *testing.T) { oldEntry(newCluster(t, 3, "commits-old-terms")) }
func TestBugKeepsVote(t *testing.T)       { conflict(newCluster(t, 3, "keeps-vote")) }
func TestBugOmitsOwnVote(t *testing.T)    { catchUp(newCluster(t, 3, "omits-own-vote")) }
func TestBugNeverBacksUp(t *testing.T)    { catchUp(newCluster(t, 3, "never-backs-up")) }
func TestBugNeverCommits(t *testing.T)    { catchUp(newCluster(t, 3, "never-commits")) }

func rivals(c *cluster) {
	c.elect(0, 1)
	c.restart(1)
	c.replicate(c.elect(2, 1))
}

func outdatedCandidate(c *cluster) {
	c.commit(c.elect(0, 1), 1)
	c.connect(1, 2)
	c.servers[2].campaign()
	c.servers[2].campaign()
}

func lateRequest(c *cluster) {
	leader := c.elect(0, 1)
	late := leader.prepare(1)
	c.commit(leader, "two\nlines \x1b[0m")
	late()
	c.commit(leader, strings.Repeat("long", 10))
}

func catchUp(c *cluster) {
	c.commit(c.elect(0, 1), 1)
	c.restart(1)
	c.commit(c.elect(1, 2), 2)
}

func conflict(c *cluster) {
	isolated := c.elect(0, 1, 2)
	c.connect()
	isolated.Start(1)
	c.replicate(isolated)
	c.commit(c.elect(1, 2), 2)
	c.commit(c.elect(2, 0), 3)
}

// A nested command makes gob define types in the middle of a value, and order a map at random.
type nested struct {
	Pairs map[string]float64
	Inner interface{}
}

func oldEntry(c *cluster) {
	gob.Register(nested{})
	gob.Register([2]uint{})
	c.elect(0, 1).Start(1)
	c.replicate(c.elect(0, 1))
	c.restart(1)
	c.commit(c.elect(1, 0), nested{map[string]float64{"a": 1, "b": 2, "c": 3}, [2]uint{4, 5}})
}
