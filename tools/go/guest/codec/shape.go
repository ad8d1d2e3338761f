package codec

import (
	"reflect"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// A shape is a type without the names of types and the fields that gob ignores, such as []{Term:int;Command:any;}.

var timeType = reflect.TypeFor[time.Time]()

var scalars = []any{
	"", 0, false, int8(0), int16(0), int32(0), int64(0), uint(0), uint8(0), uint16(0), uint32(0), uint64(0), float32(0), 0.0,
}

// ShapeOf returns the shape that values of a type have, unless the fast path gives up on them.
func ShapeOf(t reflect.Type) string {
	if t == nil {
		return opaque
	}
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if shape := planOf(t).shape; shape != "" {
		return strings.TrimPrefix(shape, "*")
	}
	return opaque
}

// typeOf returns a type that gob encodes like any other type with this shape.
func typeOf(shape string) reflect.Type {
	r := shapeReader{shape}
	t := r.next()
	require(r.rest == "")
	return t
}

type shapeReader struct{ rest string }

func (r *shapeReader) skips(prefix string) (found bool) {
	r.rest, found = strings.CutPrefix(r.rest, prefix)
	return found
}

func (r *shapeReader) word() string {
	before := r.rest
	r.rest = strings.TrimLeftFunc(before, func(c rune) bool { return c == '_' || unicode.IsLetter(c) || unicode.IsDigit(c) })
	return before[:len(before)-len(r.rest)]
}

func (r *shapeReader) next() reflect.Type {
	switch {
	case r.skips("*"):
		return reflect.PointerTo(r.next())
	case r.skips("[]"):
		return reflect.SliceOf(r.next())
	case r.skips("["):
		length, err := strconv.Atoi(r.word())
		require(err == nil && r.skips("]"))
		return reflect.ArrayOf(length, r.next())
	case r.skips("map["):
		key := r.next()
		require(r.skips("]") && key.Comparable())
		return reflect.MapOf(key, r.next())
	case r.skips("{"):
		var fields []reflect.StructField
		for !r.skips("}") {
			name := r.word()
			require(strings.IndexFunc(name, unicode.IsUpper) == 0 && r.skips(":"))
			fields = append(fields, reflect.StructField{Name: name, Type: r.next()})
			require(r.skips(";"))
		}
		return reflect.StructOf(fields)
	case r.skips("any"):
		return reflect.TypeFor[any]()
	case r.skips("time"):
		return timeType
	}
	return scalarNamed(r.word())
}

func scalarNamed(name string) reflect.Type {
	for _, value := range scalars {
		if t := reflect.TypeOf(value); t.String() == name {
			return t
		}
	}
	panic(giveUp{})
}
