package rpc

import (
	"errors"
	"io"
	"reflect"

	"lockstep/codec"
	"lockstep/net"
	"lockstep/process"
)

// ServerError is the error that a handler has returned.
type ServerError string

func (e ServerError) Error() string { return string(e) }

// ErrShutdown is the error of a call on a closed connection.
var ErrShutdown = errors.New("connection is shut down")

// The host's reason for a failed call, if the other process has ended.
const peerEnded = 2

// Client calls one process.
type Client struct {
	peer               string
	isClosed, isBroken bool
}

// Call is a call that Client.Go has started.
type Call struct {
	ServiceMethod string
	Args, Reply   any
	Error         error
	Done          chan *Call
}

// NewClient returns a client that uses a connection.
func NewClient(conn net.Conn) *Client { return &Client{peer: conn.LockstepPeer()} }

// Dial connects to the process that listens at an address.
func Dial(network, address string) (*Client, error) {
	conn, err := net.Dial(network, address)
	if err != nil {
		return nil, err
	}
	return NewClient(conn), nil
}

// DialHTTP is Dial.
func DialHTTP(network, address string) (*Client, error) { return Dial(network, address) }

// DialHTTPPath is Dial.
func DialHTTPPath(network, address, _ string) (*Client, error) { return Dial(network, address) }

// Close makes later calls fail.
func (c *Client) Close() error {
	if c.isClosed {
		return ErrShutdown
	}
	c.isClosed = true
	return nil
}

// Call sends a request, and waits for the reply.
func (c *Client) Call(method string, args, reply any) error { return c.prepare(method, args, reply)() }

// Go is like Call, but doesn't wait.
func (c *Client) Go(method string, args, reply any, done chan *Call) *Call {
	if done == nil {
		done = make(chan *Call, 1)
	}
	call, send := &Call{ServiceMethod: method, Args: args, Reply: reply, Done: done}, c.prepare(method, args, reply)
	go func() {
		call.Error = send()
		done <- call
	}()
	return call
}

// prepare encodes the arguments at once, because the caller of Go may change them.
func (c *Client) prepare(method string, args, reply any) (send func() error) {
	shape, data, err := encode(args)
	if c.isClosed || c.isBroken {
		err = ErrShutdown
	}
	return func() error {
		if err != nil {
			return failed(method, err)
		}
		answer, err := process.Ask("call", method+"\t"+shape+"\t"+c.peer, data)
		switch {
		case answer.B == peerEnded:
			c.isBroken = true
			return io.ErrUnexpectedEOF
		case err != nil:
			return failed(method, ServerError(err.Error()))
		case reply == nil:
			return nil
		}
		reportKeptFields(answer.Name, answer.Data, reply)
		if err := codec.DecodeShaped(answer.Name, answer.Data, reply); err != nil {
			return failed(method, errors.New("reading body "+err.Error()))
		}
		return nil
	}
}

// failed reports an error that solutions often ignore, and returns it.
func failed(method string, err error) error {
	process.Tell(0, "failed", method, []byte(err.Error()), 0)
	return err
}

// gob doesn't send a field that is zero, so a reply that is used twice keeps that field's old value.
func reportKeptFields(shape string, data []byte, reply any) {
	old := reflect.Indirect(reflect.ValueOf(reply))
	if old.Kind() != reflect.Struct || old.IsZero() {
		return
	}
	if sent := reflect.New(old.Type()); codec.DecodeShaped(shape, data, sent.Interface()) == nil {
		for i := range old.NumField() {
			if f := old.Type().Field(i); f.IsExported() && sent.Elem().Field(i).IsZero() && !old.Field(i).IsZero() {
				process.Tell(0, "kept", old.Type().Name()+"."+f.Name, nil, 0)
			}
		}
	}
}
