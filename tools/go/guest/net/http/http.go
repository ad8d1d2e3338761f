// Package http replaces Go's in the MapReduce lab. It has only what a program needs to serve net/rpc.
package http

import (
	"context"
	"errors"

	"lockstep/net"
)

// ErrServerClosed is the result of Server.Serve after Close.
var ErrServerClosed = errors.New("http: Server closed")

// Handler is ignored, because every listener of a process serves all of its RPC handlers.
type Handler any

// ServeMux is ignored, like Handler.
type ServeMux struct{}

// DefaultServeMux is ignored, like Handler.
var DefaultServeMux = NewServeMux()

// NewServeMux returns a ServeMux.
func NewServeMux() *ServeMux { return &ServeMux{} }

// Handle does nothing.
func (*ServeMux) Handle(string, Handler) {}

// Serve lets calls in until the listener is closed.
func Serve(listener net.Listener, _ Handler) error {
	_, err := listener.Accept()
	return err
}

// ListenAndServe is Serve on a TCP port.
func ListenAndServe(address string, handler Handler) error {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	return Serve(listener, handler)
}

// Server can stop serving.
type Server struct {
	Handler  Handler
	listener net.Listener
}

// Serve lets calls in until the server is closed.
func (s *Server) Serve(listener net.Listener) error {
	s.listener = listener
	listener.Accept()
	return ErrServerClosed
}

// Close closes the listener.
func (s *Server) Close() error {
	if s.listener == nil {
		return nil
	}
	return s.listener.Close()
}

// Shutdown is Close. In Go, it doesn't wait for the connections of net/rpc either.
func (s *Server) Shutdown(context.Context) error { return s.Close() }
