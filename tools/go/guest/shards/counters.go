package shards

import (
	"reflect"

	"lockstep/calls"
)

// How many ids one boot can take before it reaches those of the next.
const idsPerBoot = 100_000

var counters []any

// Counter registers a global variable from which the solution takes ids. In the course's tests, all clerks share that
// variable. Here each boot of a machine has its own, so each counts from a different start.
func Counter(pointer any) bool {
	counters = append(counters, pointer)
	return true
}

func init() {
	calls.Export("number", func(boot int64) any {
		for _, counter := range counters {
			advance(reflect.ValueOf(counter), boot*idsPerBoot)
		}
		return nil
	})
}

func advance(pointer reflect.Value, by int64) {
	switch value := pointer.Elem(); {
	case value.CanInt():
		value.SetInt(value.Int() + by)
	case value.CanUint():
		value.SetUint(value.Uint() + uint64(by))
	case value.Type().PkgPath() == "sync/atomic":
		if add := pointer.MethodByName("Add"); add.IsValid() {
			add.Call([]reflect.Value{reflect.ValueOf(by).Convert(add.Type().In(0))})
		}
	}
}
