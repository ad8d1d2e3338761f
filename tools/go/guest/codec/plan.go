// Package codec encodes Go values as JSON in ASCII, so that Lockstep can show messages and persisted state.
//
// It keeps the rules of encoding/gob that a solution can notice. Unexported fields are dropped. A field with a zero value
// doesn't overwrite the destination. A type in an interface must be registered.
package codec

import (
	"encoding"
	"fmt"
	"reflect"
	"sync"
	"unsafe"
)

// OnDropped is called once for each unexported field, as "Type.field".
var OnDropped = func(string) {}

// plan is what the encoder and the decoder need to know about a type.
type plan struct {
	kind    reflect.Kind
	typ     reflect.Type
	size    uintptr
	element *plan
	key     *plan
	fields  []field
	// The type encodes itself, as time.Time does.
	isCustom bool
	lastLog  *lastLog
}

type field struct {
	// The name in quotes, with its colon.
	label  string
	offset uintptr
	plan   *plan
}

type custom interface {
	encoding.BinaryMarshaler
	encoding.BinaryUnmarshaler
}

type gobCustom interface {
	GobEncode() ([]byte, error)
	GobDecode([]byte) error
}

var (
	mu     sync.Mutex
	plans  = map[uintptr]*plan{}
	byName = map[string]reflect.Type{}
	nameOf = map[reflect.Type]string{}
)

// Register allows the value's type in interfaces. An empty name means the type's own.
func Register(name string, value any) {
	t := reflect.TypeOf(value)
	if name == "" {
		name = t.String()
	}
	mu.Lock()
	defer mu.Unlock()
	byName[name], nameOf[baseOf(t)] = t, name
}

// As in gob, a type and a pointer to it share one registration.
func baseOf(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t
}

var builtIn = []any{
	false, "", 0, int8(0), int16(0), int32(0), int64(0), uint(0), uint8(0), uint16(0), uint32(0), uint64(0), float32(0), 0.0,
	[]byte{}, []string{}, []bool{}, []int{}, []int32{}, []int64{}, []uint{}, []uint32{}, []uint64{}, []float64{},
}

func registeredName(t reflect.Type) string {
	mu.Lock()
	name, ok := nameOf[baseOf(t)]
	mu.Unlock()
	if !ok {
		name = t.String()
		registeredType(name)
	}
	return name
}

func registeredType(name string) reflect.Type {
	mu.Lock()
	defer mu.Unlock()
	if t, ok := byName[name]; ok {
		return t
	}
	for _, value := range builtIn {
		if t := reflect.TypeOf(value); t.String() == name {
			return t
		}
	}
	panic(failure("the type %s is in an interface, but labgob.Register wasn't called for it", name))
}

func planOf(t reflect.Type) *plan {
	mu.Lock()
	defer mu.Unlock()
	return makePlan(t)
}

func makePlan(t reflect.Type) *plan {
	// An address is much faster to hash than an interface.
	id := uintptr((*interfaceHeader)(unsafe.Pointer(&t)).data)
	if p, ok := plans[id]; ok {
		return p
	}
	p := &plan{kind: t.Kind(), typ: t, size: t.Size()}
	plans[id] = p
	switch p.kind {
	case reflect.Map:
		p.key, p.element = makePlan(t.Key()), makePlan(t.Elem())
	case reflect.Pointer, reflect.Slice, reflect.Array:
		p.element = makePlan(t.Elem())
	case reflect.Struct:
		switch reflect.New(t).Interface().(type) {
		case gobCustom, custom:
			p.isCustom = true
		default:
			p.fields = fieldsOf(t)
		}
	}
	return p
}

func fieldsOf(t reflect.Type) (fields []field) {
	for i := range t.NumField() {
		f := t.Field(i)
		if kind := baseOf(f.Type).Kind(); kind == reflect.Chan || kind == reflect.Func {
			continue
		}
		if !f.IsExported() {
			OnDropped(t.Name() + "." + f.Name)
			continue
		}
		fields = append(fields, field{string(appendString(nil, f.Name)) + ":", f.Offset, makePlan(f.Type)})
	}
	return fields
}

// codecError travels up as a panic, which keeps error checks out of the inner loops.
type codecError struct{ error }

func failure(format string, values ...any) codecError {
	return codecError{fmt.Errorf(format, values...)}
}

func catch(err *error) {
	switch caught := recover().(type) {
	case nil:
	case codecError:
		*err = caught.error
	default:
		panic(caught)
	}
}
