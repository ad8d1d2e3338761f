// Package nolock stands in for a lock that wasn't handed in. Like the skeleton's, it does nothing.
package nolock

type Lock struct{}

func MakeLock(any, string) Lock { return Lock{} }
func (Lock) Acquire()           {}
func (Lock) Release()           {}
