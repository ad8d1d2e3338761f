// Package gob takes the place of encoding/gob in a solution. It writes one line "name shape=value" for each call of
// Encode, so that the host can show persisted state; see state.ts.
package gob

import (
	"bufio"
	"bytes"
	"encoding/gob"
	"io"
	"reflect"

	"lockstep/bridge"
	"lockstep/codec"
)

// These types need no replacement.
type (
	CommonType = gob.CommonType
	GobDecoder = gob.GobDecoder
	GobEncoder = gob.GobEncoder
)

// Encoder writes values to a stream.
type Encoder struct{ to io.Writer }

// Decoder reads what an Encoder wrote.
type Decoder struct{ from io.ByteReader }

// A solution encodes its whole log again and again, so all encoders share one buffer.
var spare []byte

// NewEncoder returns an encoder that writes to a stream.
func NewEncoder(to io.Writer) *Encoder { return &Encoder{to} }

// Encode writes one value.
func (encoder *Encoder) Encode(value any) error {
	line := spare[:0]
	spare = nil
	line, err := codec.AppendMarked(append(append(line, bridge.NextName()...), ' '), value)
	if err != nil {
		return bridge.EncodeFailed(err)
	}
	line = append(line, '\n')
	bridge.Copying(len(line))
	_, err = encoder.to.Write(line)
	spare = line
	return err
}

// EncodeValue is Encode for a reflected value.
func (encoder *Encoder) EncodeValue(value reflect.Value) error {
	if !value.IsValid() {
		return encoder.Encode(nil)
	}
	if value.CanAddr() {
		value = value.Addr()
	}
	return encoder.Encode(value.Interface())
}

// NewDecoder returns a decoder that reads from a stream. Like gob's, it doesn't read ahead in an io.ByteReader.
func NewDecoder(from io.Reader) *Decoder {
	if exact, ok := from.(io.ByteReader); ok {
		return &Decoder{exact}
	}
	return &Decoder{bufio.NewReader(from)}
}

// Decode reads the next value into the variable that target points to.
func (decoder *Decoder) Decode(target any) error {
	return DecodeWith(decoder, target, codec.DecodeShaped)
}

// DecodeValue is Decode for a reflected value.
func (decoder *Decoder) DecodeValue(target reflect.Value) error {
	if !target.IsValid() {
		return decoder.Decode(nil)
	}
	if target.CanSet() {
		target = target.Addr()
	}
	return decoder.Decode(target.Interface())
}

// DecodeWith lets labgob add its checks to Decode.
func DecodeWith(decoder *Decoder, target any, decode func(shape string, text []byte, target any) error) error {
	if target != nil && reflect.TypeOf(target).Kind() != reflect.Pointer {
		// gob rejects such a target before it reads, so the value stays in the stream.
		return bridge.DecodeFailed(gob.NewDecoder(new(bytes.Buffer)).Decode(target))
	}
	line, err := decoder.readLine()
	if err == io.EOF && len(line) > 0 {
		return io.ErrUnexpectedEOF
	}
	if err != nil {
		return err
	}
	bridge.Copying(len(line))
	head, text, _ := bytes.Cut(line, []byte{'='})
	_, shape, _ := bytes.Cut(head, []byte{' '})
	if err := decode(string(shape), text, target); err != nil {
		return bridge.DecodeFailed(err)
	}
	return nil
}

func (decoder *Decoder) readLine() (line []byte, err error) {
	if lines, ok := decoder.from.(interface{ ReadBytes(byte) ([]byte, error) }); ok {
		return lines.ReadBytes('\n')
	}
	for c := byte(0); c != '\n'; line = append(line, c) {
		if c, err = decoder.from.ReadByte(); err != nil {
			break
		}
	}
	return line, err
}

// Register allows the value's type in interfaces.
func Register(value any) { codec.Register("", value) }

// RegisterName is Register with a name for the type.
func RegisterName(name string, value any) { codec.Register(name, value) }
