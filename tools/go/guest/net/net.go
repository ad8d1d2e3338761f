// Package net replaces Go's in the MapReduce lab. A connection carries only the calls of our net/rpc. It has no Read or
// Write, so code that needs them fails to compile instead of failing a test.
package net

import (
	"net"
	"os"
	"strconv"
	"sync"
	"syscall"
	"time"

	"lockstep/process"
)

// These are Go's own.
type (
	Addr     = net.Addr
	Error    = net.Error
	OpError  = net.OpError
	TCPAddr  = net.TCPAddr
	UnixAddr = net.UnixAddr
)

// These are Go's own.
var (
	ErrClosed     = net.ErrClosed
	JoinHostPort  = net.JoinHostPort
	SplitHostPort = net.SplitHostPort
)

// Listener is a socket on which the process receives calls.
type Listener interface {
	// Accept lets calls in, and blocks until the listener is closed.
	Accept() (Conn, error)
	Close() error
	Addr() Addr
}

// Conn is a connection to another process.
type Conn interface {
	Close() error
	RemoteAddr() Addr
	// LockstepPeer returns the id of that process.
	LockstepPeer() string
}

type listener struct {
	address Addr
	closed  chan struct{}
	once    sync.Once
}

type conn struct {
	address Addr
	peer    string
}

// Listen binds a Unix socket or a TCP port.
func Listen(network, address string) (Listener, error) {
	answer, err := process.Ask("listen", network, []byte(address))
	if err != nil {
		return nil, failure("listen", "bind", addressOf(network, address), answer.B)
	}
	return &listener{address: addressOf(network, string(answer.Data)), closed: make(chan struct{})}, nil
}

// Dial connects to the process that listens at an address.
func Dial(network, address string) (Conn, error) {
	answer, err := process.Ask("dial", network, []byte(address))
	if err != nil {
		return nil, failure("dial", "connect", addressOf(network, address), answer.B)
	}
	return &conn{addressOf(network, address), string(answer.Data)}, nil
}

// DialTimeout is Dial, which never waits long.
func DialTimeout(network, address string, _ time.Duration) (Conn, error) {
	return Dial(network, address)
}

func (l *listener) Accept() (Conn, error) {
	process.Tell(0, "accept", "", nil, 0)
	<-l.closed
	return nil, &OpError{Op: "accept", Net: l.address.Network(), Addr: l.address, Err: ErrClosed}
}

func (l *listener) Close() error {
	l.once.Do(func() {
		process.Tell(0, "close", l.address.Network(), []byte(l.address.String()), 0)
		close(l.closed)
	})
	return nil
}

func (l *listener) Addr() Addr       { return l.address }
func (c *conn) Close() error         { return nil }
func (c *conn) RemoteAddr() Addr     { return c.address }
func (c *conn) LockstepPeer() string { return c.peer }

func addressOf(network, address string) Addr {
	if network == "unix" {
		return &UnixAddr{Name: address, Net: network}
	}
	_, digits, _ := SplitHostPort(address)
	port, _ := strconv.Atoi(digits)
	return &TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port}
}

func failure(operation, call string, address Addr, errno int) error {
	return &OpError{Op: operation, Net: address.Network(), Addr: address, Err: os.NewSyscallError(call, syscall.Errno(errno))}
}
