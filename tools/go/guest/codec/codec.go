// Package codec transfers Go values with the results and the errors of encoding/gob, in a form that Lockstep can show.
//
// An encoding is "shape=JSON", in ASCII. The shape describes the sender's type; see shape.go. The fast path handles only
// the usual case: a plain value that is decoded into an empty variable of the same shape. It never rejects anything.
// Whenever it gives up, gob does the work.
package codec

import (
	"bytes"
	"encoding/gob"
	"errors"
	"reflect"
)

// opaque is the shape of a value that gob has encoded. Its JSON is a string with gob's bytes.
const opaque = "gob"

// ErrForeign is the error for data that is damaged, or that comes from another encoder.
var ErrForeign = errors.New("gob: this data wasn't written by Encode, or has a type that isn't registered")

// Package race sets these, to learn which memory is read and written.
var OnEncode, OnDecoded = func(any) {}, func(any) {}

// Append appends the JSON of a value, and returns its shape separately.
func Append(text []byte, value any) (shape string, _ []byte, _ error) {
	OnEncode(value)
	if e := (encoder{text: text}); succeeds(func() { e.top(value) }) {
		return ShapeOf(reflect.TypeOf(value)), e.text, nil
	}
	text, err := appendOpaque(text, value)
	return opaque, text, err
}

// AppendMarked appends the whole encoding of a value, and marks the elements of its first list.
func AppendMarked(text []byte, value any) ([]byte, error) {
	OnEncode(value)
	e := encoder{text: append(append(text, ShapeOf(reflect.TypeOf(value))...), '='), marksList: true}
	if succeeds(func() { e.top(value) }) {
		return e.text, nil
	}
	return appendOpaque(append(text, opaque+"="...), value)
}

func appendOpaque(text []byte, value any) ([]byte, error) {
	var data bytes.Buffer
	err := gob.NewEncoder(&data).Encode(value)
	return appendString(text, data.String()), err
}

// DecodeShaped reads the results of Append into the variable that target points to.
func DecodeShaped(shape string, text []byte, target any) error {
	defer OnDecoded(target)
	if shape == opaque {
		var data []byte
		if decode(text, reflect.ValueOf(&data)) != nil {
			return ErrForeign
		}
		return gob.NewDecoder(bytes.NewReader(data)).Decode(target)
	}
	to := reflect.ValueOf(target)
	if to.Kind() == reflect.Pointer && !to.IsNil() && shape == ShapeOf(to.Type()) && decodesOver(text, to) {
		return nil
	}
	// Rebuild the sender's value, and let gob convert it, merge it into the target, or reject it.
	var sent reflect.Value
	if !succeeds(func() { sent = reflect.New(typeOf(shape)) }) {
		return ErrForeign
	}
	if err := decode(text, sent); err != nil {
		return err
	}
	var data bytes.Buffer
	if err := gob.NewEncoder(&data).EncodeValue(sent); err != nil {
		return err
	}
	return gob.NewDecoder(&data).Decode(target)
}

// decodesOver gives up if gob would reuse memory that the target refers to.
func decodesOver(text []byte, to reflect.Value) bool {
	old := to.Elem()
	if planOf(old.Type()).isFlat || old.IsZero() {
		return decode(text, to) == nil
	}
	fresh := reflect.New(old.Type())
	if old.Kind() != reflect.Slice || decode(text, fresh) != nil || fresh.Elem().Len() <= old.Cap() {
		return false
	}
	old.Set(fresh.Elem())
	return true
}

// The fast path panics with giveUp, which keeps error checks out of its inner loops.
type giveUp struct{}

func require(condition bool) {
	if !condition {
		panic(giveUp{})
	}
}

func succeeds(fastPath func()) (ok bool) {
	defer func() {
		if caught := recover(); caught != nil && caught != (giveUp{}) {
			panic(caught)
		}
	}()
	fastPath()
	return true
}
