package race

import (
	"reflect"

	"lockstep/codec"
)

// A solution encodes its whole log again and again, so we follow the references of only a few elements.
const mostElements, mostDepth = 8, 6

func init() {
	codec.OnEncode = func(value any) {
		if v := reflect.ValueOf(value); v.IsValid() {
			encoding{v.Type().String(), 0}.contents(v)
		}
	}
	codec.OnDecoded = decoded
}

// encoding reports what gob would read.
type encoding struct {
	name  string
	depth int
}

func (e encoding) variable(v reflect.Value) {
	if v.CanAddr() && !hasParts(v.Type()) {
		Access(Encodes, v.Addr().UnsafePointer(), v.Type().Size(), e.name)
	}
	e.contents(v)
}

func (e encoding) contents(v reflect.Value) {
	if e.depth++; e.depth > mostDepth {
		return
	}
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		e.variable(v.Elem())
	case reflect.Struct:
		// A type's own method may take a lock that gob doesn't see.
		if !isSentWhole(v) && codec.EncodesItself(v.Type()) {
			return
		}
		for i := range v.NumField() {
			if field := v.Field(i); isSent(field) {
				e.variable(field)
			}
		}
	case reflect.Map:
		Access(Encodes, v.UnsafePointer(), 1, e.name)
		for i, each := 0, v.MapRange(); i < mostElements && each.Next(); i++ {
			e.contents(each.Value())
		}
	case reflect.Slice:
		if v.Len() > 0 && isSentWhole(v.Index(0)) {
			Access(Encodes, v.UnsafePointer(), uintptr(v.Len())*v.Type().Elem().Size(), e.name)
		}
		fallthrough
	case reflect.Array:
		for i := max(v.Len()-mostElements, 0); i < v.Len(); i++ {
			e.variable(v.Index(i))
		}
	}
}

// gob leaves a field alone if the sender's is zero.
func decoded(target any) {
	write := func(v reflect.Value) {
		if v.CanAddr() && isSent(v) && !hasParts(v.Type()) && !v.IsZero() {
			Access(Decodes, v.Addr().UnsafePointer(), v.Type().Size(), reflect.TypeOf(target).String())
		}
	}
	variable := reflect.Indirect(reflect.ValueOf(target))
	write(variable)
	for i := 0; variable.Kind() == reflect.Struct && i < variable.NumField(); i++ {
		write(variable.Field(i))
	}
}

func hasParts(t reflect.Type) bool { return t.Kind() == reflect.Struct || t.Kind() == reflect.Array }

func isSent(v reflect.Value) bool {
	return v.CanInterface() && v.Kind() != reflect.Chan && v.Kind() != reflect.Func
}

func isSentWhole(v reflect.Value) bool {
	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		if !isSentWhole(v.Field(i)) {
			return false
		}
	}
	return isSent(v) && v.Kind() != reflect.Array
}
