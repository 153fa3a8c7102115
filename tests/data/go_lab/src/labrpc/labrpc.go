// Package labrpc is an in-memory network with the interface of the course's package, and with the
// private names that the recorder hooks. It has no timers, so tests on it do not depend on speed.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"path"
	"reflect"
	"sync"
)

type reqMsg struct {
	svcMeth string
	args    []byte
	endname interface{}
	replyCh chan replyMsg
}

type replyMsg struct {
	reply []byte
	ok    bool
}

// A Network maps the names of ends to their targets and states, and those of servers to servers.
type Network struct{ targets, enabled, servers sync.Map }

type ClientEnd struct {
	network *Network
	name    interface{}
}

type Server struct{ service *Service }

type Service struct{ receiver reflect.Value }

func MakeNetwork() *Network                              { return new(Network) }
func MakeServer() *Server                                { return new(Server) }
func MakeService(receiver interface{}) *Service          { return &Service{reflect.ValueOf(receiver)} }
func (s *Server) AddService(service *Service)            { s.service = service }
func (n *Network) MakeEnd(end interface{}) *ClientEnd    { return &ClientEnd{n, end} }
func (n *Network) Connect(end, name interface{})         { n.targets.Store(end, name) }
func (n *Network) Enable(end interface{}, on bool)       { n.enabled.Store(end, on) }
func (n *Network) AddServer(name interface{}, s *Server) { n.servers.Store(name, s) }
func (n *Network) DeleteServer(name interface{})         { n.servers.Delete(name) }
func (n *Network) Cleanup()                              {}

func (end *ClientEnd) Call(method string, args, reply interface{}) bool {
	results := make(chan replyMsg)
	go end.network.processReq(reqMsg{svcMeth: method, args: encode(args), endname: end.name, replyCh: results})
	result := <-results
	if result.ok {
		decode(result.reply, reply)
	}
	return result.ok
}

func (n *Network) processReq(request reqMsg) {
	var result replyMsg
	if server := n.reachable(request.endname); server != nil {
		result = server.(*Server).dispatch(request)
		result.ok = n.reachable(request.endname) == server
	}
	request.replyCh <- result
}

func (n *Network) reachable(end interface{}) (server interface{}) {
	if on, _ := n.enabled.Load(end); on == true {
		name, _ := n.targets.Load(end)
		server, _ = n.servers.Load(name)
	}
	return server
}

func (s *Server) dispatch(request reqMsg) replyMsg {
	handler := s.service.receiver.MethodByName(path.Ext(request.svcMeth)[1:])
	args, reply := reflect.New(handler.Type().In(0).Elem()), reflect.New(handler.Type().In(1).Elem())
	decode(request.args, args.Interface())
	handler.Call([]reflect.Value{args, reply})
	return replyMsg{encode(reply.Interface()), true}
}

func encode(value interface{}) []byte {
	var buffer bytes.Buffer
	if err := gob.NewEncoder(&buffer).Encode(value); err != nil {
		panic(err)
	}
	return buffer.Bytes()
}

func decode(data []byte, value interface{}) {
	if err := gob.NewDecoder(bytes.NewReader(data)).Decode(value); err != nil {
		panic(err)
	}
}
