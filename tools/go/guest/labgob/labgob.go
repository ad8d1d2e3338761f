// Package labgob is package gob with the checks of the course's labgob.
package labgob

import (
	"io"
	"reflect"

	"lockstep/bridge"
	"lockstep/gob"
)

// LabEncoder writes values to a stream.
type LabEncoder struct{ plain gob.Encoder }

// LabDecoder reads what a LabEncoder wrote.
type LabDecoder struct{ plain gob.Decoder }

// NewEncoder returns an encoder that writes to a stream.
func NewEncoder(to io.Writer) *LabEncoder { return &LabEncoder{*gob.NewEncoder(to)} }

// Encode writes one value.
func (encoder *LabEncoder) Encode(value any) error {
	bridge.CheckNames(value)
	return encoder.plain.Encode(value)
}

// EncodeValue is Encode for a reflected value.
func (encoder *LabEncoder) EncodeValue(value reflect.Value) error {
	bridge.CheckNames(value.Interface())
	return encoder.plain.EncodeValue(value)
}

// NewDecoder returns a decoder that reads from a stream.
func NewDecoder(from io.Reader) *LabDecoder { return &LabDecoder{*gob.NewDecoder(from)} }

// Decode reads the next value into the variable that target points to.
func (decoder *LabDecoder) Decode(target any) error {
	return gob.DecodeWith(&decoder.plain, target, bridge.DecodeChecked)
}

// Register allows the value's type in interfaces.
func Register(value any) { RegisterName("", value) }

// RegisterName is Register with a name for the type.
func RegisterName(name string, value any) {
	bridge.CheckNames(value)
	gob.RegisterName(name, value)
}
