package codec

import (
	"encoding/gob"
	"reflect"
	"strings"
)

var (
	byName = map[string]reflect.Type{}
	nameOf = map[reflect.Type]string{}
)

// Register allows the value's type in interfaces. An empty name means the type's own.
func Register(name string, value any) {
	t := reflect.TypeOf(value)
	if name == "" {
		gob.Register(value)
		name = t.String()
	} else {
		gob.RegisterName(name, value)
	}
	isPlain := planOf(t).shape != ""
	mu.Lock()
	defer mu.Unlock()
	// Types of two packages can have the same short name.
	if isPlain && byName[name] == nil {
		byName[name], nameOf[baseOf(t)] = t, name
	}
}

// As in gob, a type and a pointer to it share one registration.
func baseOf(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t
}

func registeredName(t reflect.Type) string {
	mu.Lock()
	name, ok := nameOf[baseOf(t)]
	mu.Unlock()
	if !ok {
		name = t.String()
		require(registeredType(name) == t)
	}
	return name
}

func registeredType(name string) reflect.Type {
	mu.Lock()
	t, ok := byName[name]
	mu.Unlock()
	if ok {
		return t
	}
	if element, isSlice := strings.CutPrefix(name, "[]"); isSlice {
		return reflect.SliceOf(scalarNamed(element))
	}
	return scalarNamed(name)
}
