package codec

import (
	"encoding"
	"encoding/gob"
	"reflect"
	"strconv"
	"sync"
	"unsafe"
)

// plan is what the fast path needs to know about a type.
type plan struct {
	kind    reflect.Kind
	typ     reflect.Type
	size    uintptr
	element *plan
	key     *plan
	fields  []field
	// Empty if the type isn't plain, and so is left to gob.
	shape string
	// The type is a number, a string or a truth value, or a struct of those.
	isFlat  bool
	isTime  bool
	lastLog *lastLog
}

type field struct {
	// The name in quotes, with its colon.
	label  string
	offset uintptr
	plan   *plan
}

var (
	mu    sync.Mutex
	plans = map[uintptr]*plan{}
	// Most calls ask for the same type as the call before.
	latest = &plan{}
)

func planOf(t reflect.Type) *plan {
	if p := latest; AddressOf(p.typ) == AddressOf(t) {
		return p
	}
	mu.Lock()
	defer mu.Unlock()
	latest = makePlan(t)
	return latest
}

// AddressOf returns the address of a type, which is much faster to hash and to compare than an interface.
func AddressOf(t reflect.Type) uintptr { return uintptr((*interfaceHeader)(unsafe.Pointer(&t)).data) }

// makePlan sets the shape last, so a recursive type finds a part without a shape, and gets none itself.
func makePlan(t reflect.Type) *plan {
	if p, ok := plans[AddressOf(t)]; ok {
		return p
	}
	p := &plan{kind: t.Kind(), typ: t, size: t.Size(), isTime: t == timeType}
	plans[AddressOf(t)] = p
	if EncodesItself(t) {
		if p.isTime {
			p.shape = "time"
		}
		return p
	}
	switch p.kind {
	case reflect.Struct:
		p.planFields()
	case reflect.Slice:
		p.planElement("[]")
	case reflect.Array:
		p.planElement("[" + strconv.Itoa(t.Len()) + "]")
	case reflect.Map:
		if p.key = makePlan(t.Key()); p.key.isFlat && p.key.shape != "" {
			p.planElement("map[" + p.key.shape + "]")
		}
	case reflect.Pointer:
		if to := makePlan(t.Elem()); to.isFlat || to.kind == reflect.Struct || to.kind == reflect.Slice {
			p.planElement("*")
		}
	case reflect.Interface:
		p.shape = "any"
	case reflect.Chan, reflect.Func, reflect.Complex64, reflect.Complex128, reflect.Uintptr, reflect.UnsafePointer:
	default:
		p.shape, p.isFlat = p.kind.String(), true
	}
	return p
}

func (p *plan) planElement(prefix string) {
	if p.element = makePlan(p.typ.Elem()); p.element.shape != "" {
		p.shape = prefix + p.element.shape
	}
}

func (p *plan) planFields() {
	shape, isFlat := "{", true
	for i := range p.typ.NumField() {
		f := p.typ.Field(i)
		if kind := baseOf(f.Type).Kind(); !f.IsExported() || kind == reflect.Chan || kind == reflect.Func {
			continue
		}
		inner := makePlan(f.Type)
		if inner.shape == "" {
			return
		}
		shape, isFlat = shape+f.Name+":"+inner.shape+";", isFlat && inner.isFlat
		p.fields = append(p.fields, field{string(appendString(nil, f.Name)) + ":", f.Offset, inner})
	}
	if len(p.fields) > 0 || p.typ.NumField() == 0 {
		p.shape, p.isFlat = shape+"}", isFlat
	}
}

var ownEncodings = []reflect.Type{
	reflect.TypeFor[gob.GobEncoder](), reflect.TypeFor[encoding.BinaryMarshaler](),
	reflect.TypeFor[gob.GobDecoder](), reflect.TypeFor[encoding.BinaryUnmarshaler](),
}

// EncodesItself reports whether gob calls a method of the type, instead of looking inside it.
func EncodesItself(t reflect.Type) bool {
	if kind := t.Kind(); kind == reflect.Struct || t.PkgPath() != "" && kind != reflect.Interface {
		t = reflect.PointerTo(t)
	}
	for _, own := range ownEncodings {
		if t.Implements(own) {
			return true
		}
	}
	return false
}
