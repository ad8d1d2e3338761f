package bridge

import (
	"reflect"
	"slices"
	"sync"

	"lockstep/codec"
)

// The course's labgob checks each value that passes through it, including those of RPCs. So do we.

// The kinds of warnings. They match WARNINGS in warnings.ts.
const (
	lowerCase = iota
	notZero
	keptOld
	encodeFailed
	decodeFailed
)

// scalar is a number, a string or a truth value that labgob looks at before it decodes into a variable.
type scalar struct {
	name string
	// The index of the field, or -1 for the variable itself.
	field      int
	isExported bool
	// The last kind of warning that was given.
	warned int
}

var (
	checksMu sync.Mutex
	// For each type that was checked, by its address: the scalars of what it points to.
	checked = map[uintptr][]*scalar{}
)

// EncodeFailed reports an error that solutions usually ignore, and returns it.
func EncodeFailed(err error) error {
	Emit(OutWarning, encodeFailed, 0, 0, err.Error(), nil)
	return err
}

// DecodeFailed is like EncodeFailed.
func DecodeFailed(err error) error {
	Emit(OutWarning, decodeFailed, 0, 0, err.Error(), nil)
	return err
}

// CheckNames warns once of each field that gob drops because of its name.
func CheckNames(value any) { check(value) }

func check(value any) []*scalar {
	if value == nil {
		panic("labgob can't encode nil, or decode into it")
	}
	checksMu.Lock()
	defer checksMu.Unlock()
	return checkOnce(reflect.TypeOf(value))
}

func checkOnce(t reflect.Type) []*scalar {
	if scalars, ok := checked[codec.AddressOf(t)]; ok {
		return scalars
	}
	scalars := scalarsBehind(t)
	checked[codec.AddressOf(t)] = scalars
	if codec.EncodesItself(t) {
		return scalars
	}
	switch t.Kind() {
	case reflect.Map:
		checkOnce(t.Key())
		fallthrough
	case reflect.Pointer, reflect.Slice, reflect.Array:
		checkOnce(t.Elem())
	case reflect.Struct:
		for i := range t.NumField() {
			if f := t.Field(i); f.IsExported() {
				checkOnce(f.Type)
			} else {
				Emit(OutWarning, lowerCase, 0, 0, t.Name()+"."+f.Name, nil)
			}
		}
	}
	return scalars
}

func scalarsBehind(pointer reflect.Type) (scalars []*scalar) {
	if pointer.Kind() != reflect.Pointer {
		return nil
	}
	t := pointer.Elem()
	if isScalar(t) {
		return []*scalar{{name: t.String(), field: -1, isExported: true}}
	}
	for i := 0; t.Kind() == reflect.Struct && i < t.NumField(); i++ {
		if f := t.Field(i); isScalar(f.Type) {
			scalars = append(scalars, &scalar{name: t.Name() + "." + f.Name, field: i, isExported: f.IsExported()})
		}
	}
	return scalars
}

func isScalar(t reflect.Type) bool { return t.Kind() <= reflect.Float64 || t.Kind() == reflect.String }

func (s *scalar) in(variable reflect.Value) reflect.Value {
	if s.field < 0 {
		return variable
	}
	return variable.Field(s.field)
}

func (s *scalar) warn(kind int) {
	if s.warned < kind {
		s.warned = kind
		Emit(OutWarning, kind, 0, 0, s.name, nil)
	}
}

// DecodeChecked is codec.DecodeShaped with labgob's checks. It also finds out whether an old value has survived.
func DecodeChecked(shape string, text []byte, target any) error {
	scalars, variable := check(target), reflect.Indirect(reflect.ValueOf(target))
	for _, s := range scalars {
		if !s.isExported {
			panic("labgob can't decode into the field " + s.name + ", because its name isn't capitalized")
		}
	}
	if !variable.IsValid() || variable.IsZero() {
		return codec.DecodeShaped(shape, text, target)
	}
	used := slices.DeleteFunc(slices.Clone(scalars), func(s *scalar) bool {
		return s.warned == keptOld || s.in(variable).IsZero()
	})
	if sent := reflect.New(variable.Type()); len(used) > 0 && codec.DecodeShaped(shape, text, sent.Interface()) == nil {
		for _, s := range used {
			if s.field >= 0 && s.in(sent.Elem()).IsZero() {
				s.warn(keptOld)
			}
			s.warn(notZero)
		}
	}
	return codec.DecodeShaped(shape, text, target)
}
