package raft

import (
	"testing"

	"lab/labrpc"
)

type cluster struct {
	*testing.T
	bug     string
	network *labrpc.Network
	servers []*Raft
}

type endName struct {
	owner *Raft
	peer  int
}

func newCluster(t *testing.T, size int, bug string) *cluster {
	c := &cluster{t, bug, labrpc.MakeNetwork(), make([]*Raft, size)}
	t.Cleanup(c.cleanup)
	for server := range c.servers {
		c.restart(server)
	}
	return c
}

// cleanup disconnects the servers first, as the course's tester does since 2026.
func (c *cluster) cleanup() {
	c.connect()
	c.network.Cleanup()
}

// restart replaces a server with a disconnected one. The old instance is not stopped.
func (c *cluster) restart(me int) {
	fresh := &Raft{bug: c.bug, me: me, durable: durable{vote: nobody, log: []Entry{{}}}}
	if old := c.servers[me]; old != nil {
		for peer := range c.servers {
			c.network.Enable(endName{old, peer}, false)
		}
		c.network.DeleteServer(me)
		fresh.durable = old.saved()
	}
	for peer := range c.servers {
		fresh.peers = append(fresh.peers, c.network.MakeEnd(endName{fresh, peer}))
		c.network.Connect(endName{fresh, peer}, peer)
	}
	server := labrpc.MakeServer()
	server.AddService(labrpc.MakeService(fresh))
	c.network.AddServer(me, server)
	c.servers[me] = fresh
}

// connect links these servers with each other, and isolates the rest.
func (c *cluster) connect(group ...int) {
	inside := map[int]bool{}
	for _, server := range group {
		inside[server] = true
	}
	for me, server := range c.servers {
		for peer := range c.servers {
			c.network.Enable(endName{server, peer}, inside[me] && inside[peer])
		}
	}
}

// elect connects a group, and gives its first server three tries to become the leader.
func (c *cluster) elect(group ...int) *Raft {
	c.connect(group...)
	server := c.servers[group[0]]
	for try := 0; try < 3; try++ {
		if server.campaign(); server.leads {
			return server
		}
	}
	c.Fatal("expected one leader")
	return nil
}

func (c *cluster) replicate(leader *Raft) {
	for turn := 0; turn < 8*len(c.servers); turn++ {
		leader.prepare(turn % len(c.servers))()
	}
}

func (c *cluster) commit(leader *Raft, command interface{}) {
	leader.Start(command)
	c.replicate(leader)
	if leader.commit != len(leader.log)-1 {
		c.Fatalf("one(%v) failed to reach agreement", command)
	}
}
