package service

import (
	"path"
	"reflect"
)

// How many ids one boot can take before it reaches those of the next.
const idsPerBoot = 100_000

var counters []any

// Counter registers a global variable from which the solution may take ids.
func Counter(pointer any) bool {
	counters = append(counters, pointer)
	return true
}

// NumberBoot gives this boot its own range of ids. In the course's tests, one process has the only copy of each counter.
func NumberBoot(boot int) {
	by := int64(boot) * idsPerBoot
	for _, counter := range counters {
		pointer := reflect.ValueOf(counter)
		switch value := pointer.Elem(); {
		case value.CanInt():
			value.SetInt(value.Int() + by)
		case value.CanUint():
			value.SetUint(value.Uint() + uint64(by))
		case path.Base(value.Type().PkgPath()) == "atomic":
			add := pointer.MethodByName("Add")
			add.Call([]reflect.Value{reflect.ValueOf(by).Convert(add.Type().In(0))})
		}
	}
}
