// Package rpc replaces Go's net/rpc in the MapReduce lab. Calls travel on the simulator's network, and values arrive as
// they do through gob.
package rpc

import (
	"errors"
	"log"
	"reflect"
	"strings"
	"sync"
	"unicode"

	"lockstep/bridge"
	"lockstep/codec"
	"lockstep/net"
	"lockstep/process"
)

// The paths for Server.HandleHTTP.
const (
	DefaultRPCPath   = "/_goRPC_"
	DefaultDebugPath = "/debug/rpc"
)

// Server publishes methods. All servers of a process share them.
type Server struct{}

// The package's functions use DefaultServer.
var (
	DefaultServer = NewServer()
	Register      = DefaultServer.Register
	RegisterName  = DefaultServer.RegisterName
	Accept        = DefaultServer.Accept
	ServeConn     = DefaultServer.ServeConn
)

type handler struct{ method, receiver reflect.Value }

var handlers sync.Map

func init() { process.OnRequest = handle }

// NewServer returns a Server.
func NewServer() *Server { return &Server{} }

// HandleHTTP does nothing, because calls don't go through HTTP.
func HandleHTTP() {}

// HandleHTTP does nothing, because calls don't go through HTTP.
func (*Server) HandleHTTP(_, _ string) {}

// Accept lets calls in until the listener is closed.
func (*Server) Accept(listener net.Listener) { listener.Accept() }

// ServeConn is never reached, because a listener returns no connections.
func (*Server) ServeConn(net.Conn) {}

// Register publishes the receiver's methods under the name of its type.
func (s *Server) Register(receiver any) error {
	return s.RegisterName(reflect.Indirect(reflect.ValueOf(receiver)).Type().Name(), receiver)
}

// RegisterName publishes the receiver's methods of the form Name(args, *reply) error.
func (*Server) RegisterName(service string, receiver any) error {
	value, count := reflect.ValueOf(receiver), 0
	for i := range value.NumMethod() {
		if method := value.Type().Method(i); isHandler(method.Type) {
			count++
			name := service + "." + method.Name
			handlers.Store(name, handler{method.Func, value})
			shapes := "\t" + codec.ShapeOf(method.Type.In(1)) + "\t" + codec.ShapeOf(method.Type.In(2))
			process.Tell(0, "register", name, []byte(shapes), 0)
		}
	}
	if count > 0 {
		return nil
	}
	err := errors.New("rpc.Register: type " + service + " has no exported methods of suitable type")
	log.Print(err)
	return err
}

func isHandler(t reflect.Type) bool {
	return t.NumIn() == 3 && isVisible(t.In(1)) && isVisible(t.In(2)) && t.In(2).Kind() == reflect.Pointer &&
		t.NumOut() == 1 && t.Out(0) == reflect.TypeFor[error]()
}

func isVisible(t reflect.Type) bool {
	if t.Kind() == reflect.Pointer {
		return isVisible(t.Elem())
	}
	return t.PkgPath() == "" || unicode.IsUpper([]rune(t.Name())[0])
}

// The host sends only requests that have a handler.
func handle(request bridge.Input) {
	name, shape, _ := strings.Cut(request.Name, "\t")
	found, _ := handlers.Load(name)
	h := found.(handler)
	if shape, data, err := h.call(shape, request.Data); err != nil {
		process.Tell(request.A, "refuse", "", []byte(err.Error()), h.method.Pointer())
	} else {
		process.Tell(request.A, "reply", shape, data, h.method.Pointer())
	}
}

func (h handler) call(shape string, data []byte) (string, []byte, error) {
	parameter, result := h.method.Type().In(1), h.method.Type().In(2).Elem()
	target := reflect.New(parameter)
	args, reply := target.Elem(), reflect.New(result)
	if parameter.Kind() == reflect.Pointer {
		target = reflect.New(parameter.Elem())
		args = target
	}
	if err := codec.DecodeShaped(shape, data, target.Interface()); err != nil {
		return "", nil, err
	}
	if result.Kind() == reflect.Map {
		reply.Elem().Set(reflect.MakeMap(result))
	}
	if err, _ := h.method.Call([]reflect.Value{h.receiver, args, reply})[0].Interface().(error); err != nil {
		return "", nil, err
	}
	return encode(reply.Interface())
}

func encode(value any) (string, []byte, error) {
	if value == nil {
		return "", nil, errors.New("gob: cannot encode nil value")
	}
	bridge.CheckNames(value)
	return codec.Append(nil, value)
}
