package bridge

import (
	"reflect"
	"unsafe"

	"lockstep/codec"
)

// The host shows a solution's fields by reading the instance's memory, so looking can't change a run. It asks a separate
// instance for the layouts of the types, which have the same addresses in every instance. See fields.ts.

type layout struct {
	Kind, Name, Package string
	Size, Element       uint64
	Length              int
	Fields              []fieldLayout
}

type fieldLayout struct {
	Name         string
	Offset, Type uint64
}

// Addresses returns the address that a pointer holds, and the address of the type that it points to.
func Addresses(pointer any) (value, typ int) {
	v := reflect.ValueOf(pointer)
	if v.Kind() != reflect.Pointer {
		return 0, 0
	}
	return int(v.Pointer()), int(codec.AddressOf(v.Type().Elem()))
}

//go:wasmexport describe
func describe(address uint32) {
	// An interface starts with the address of its type.
	var holder any
	*(*uintptr)(unsafe.Pointer(&holder)) = uintptr(address)
	t := reflect.TypeOf(holder)
	described := layout{Kind: t.Kind().String(), Name: t.String(), Package: t.PkgPath(), Size: uint64(t.Size())}
	switch t.Kind() {
	case reflect.Array:
		described.Element, described.Length = uint64(codec.AddressOf(t.Elem())), t.Len()
	case reflect.Pointer, reflect.Slice:
		described.Element = uint64(codec.AddressOf(t.Elem()))
	case reflect.Map:
		described.Element = uint64(address)
	case reflect.Interface:
		described.Length = t.NumMethod()
	case reflect.Struct:
		for i := range t.NumField() {
			f := t.Field(i)
			described.Fields = append(described.Fields, fieldLayout{f.Name, uint64(f.Offset), uint64(codec.AddressOf(f.Type))})
		}
	}
	_, text, _ := codec.Append(nil, described)
	Emit(OutText, 0, 0, 0, "", text)
}
