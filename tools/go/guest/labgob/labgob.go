// Package labgob encodes persisted state and snapshots as text, with one line "name=value" for each call of Encode.
package labgob

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"reflect"
	"sync"

	"lockstep/bridge"
	"lockstep/codec"
)

// LabEncoder writes values to a stream.
type LabEncoder struct{ to io.Writer }

// LabDecoder reads what a LabEncoder wrote.
type LabDecoder struct{ from lineReader }

type lineReader interface {
	ReadBytes(delimiter byte) ([]byte, error)
}

var (
	mu sync.Mutex
	// A solution encodes its whole log again and again, so all encoders share one buffer.
	line []byte
)

// NewEncoder returns an encoder that writes to a stream.
func NewEncoder(to io.Writer) *LabEncoder { return &LabEncoder{to} }

// Encode writes one value.
func (encoder *LabEncoder) Encode(value any) error {
	name := bridge.NextName()
	mu.Lock()
	buffer := line
	line = nil
	mu.Unlock()
	buffer, err := codec.AppendMarked(append(append(buffer[:0], name...), '='), value)
	if err != nil {
		return err
	}
	buffer = append(buffer, '\n')
	_, err = encoder.to.Write(buffer)
	mu.Lock()
	line = buffer
	mu.Unlock()
	return err
}

// EncodeValue is Encode for a reflected value.
func (encoder *LabEncoder) EncodeValue(value reflect.Value) error {
	return encoder.Encode(value.Interface())
}

// NewDecoder returns a decoder that reads from a stream.
func NewDecoder(from io.Reader) *LabDecoder {
	if lines, ok := from.(lineReader); ok {
		return &LabDecoder{lines}
	}
	return &LabDecoder{bufio.NewReader(from)}
}

// Decode reads the next value into the variable that target points to.
func (decoder *LabDecoder) Decode(target any) error {
	text, err := decoder.from.ReadBytes('\n')
	if err != nil {
		return err
	}
	_, value, ok := bytes.Cut(text, []byte{'='})
	if !ok {
		return errors.New("labgob didn't write this data")
	}
	return codec.Decode(value, target)
}

// Register allows the value's type in interfaces.
func Register(value any) { codec.Register("", value) }

// RegisterName is Register with a name for the type.
func RegisterName(name string, value any) { codec.Register(name, value) }
