// The program of the MapReduce lab. It has the calls of 2026, and solution.ts adapts them to earlier years.
package main

import (
	"os"
	"syscall"

	mr "course/mr"
	"lockstep/process"
)

func main() {}

func init() {
	// overlay.ts adds these two.
	syscall.LockstepAwaitFile, syscall.LockstepExit = process.AwaitFile, process.Exit
	process.Main(coordinator, worker)
}

func coordinator() (any, func() bool) {
	made := mr.MakeCoordinator(os.Args[1], os.Args[2:], 10)
	return made, func() bool { return made.Done() }
}

func worker() { mr.Worker(os.Args[2], mapf, process.Reduce) }

func mapf(file, contents string) []mr.KeyValue {
	pairs := []mr.KeyValue{}
	process.Map(file, contents, func(key, value string) { pairs = append(pairs, mr.KeyValue{Key: key, Value: value}) })
	return pairs
}
