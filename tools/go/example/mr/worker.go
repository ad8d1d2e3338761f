package mr

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"log"
	"net/rpc"
	"os"
	"time"
)

// KeyValue is one result of a map.
type KeyValue struct{ Key, Value string }

// Worker runs tasks until the job is over, or the coordinator is gone.
func Worker(mapf func(string, string) []KeyValue, reducef func(string, []string) string) {
	coordinator := must(rpc.DialHTTP("unix", socket))
	for {
		var task Task
		if coordinator.Call("Coordinator.Assign", os.Getpid(), &task) != nil {
			return
		}
		switch task.Kind {
		case "map":
			partition(task, mapf(task.Input, string(must(os.ReadFile(task.Input)))))
		case "reduce":
			reduce(task, reducef)
		case "wait":
			time.Sleep(500 * time.Millisecond)
			continue
		default:
			return
		}
		coordinator.Call("Coordinator.Finish", task, nil)
	}
}

func partition(task Task, pairs []KeyValue) {
	buckets := make([][]KeyValue, task.Reduces)
	for _, pair := range pairs {
		i := int(crc32.ChecksumIEEE([]byte(pair.Key))) % task.Reduces
		buckets[i] = append(buckets[i], pair)
	}
	for i, bucket := range buckets {
		publish(intermediate(task.Number, i), must(json.Marshal(bucket)))
	}
}

func reduce(task Task, reducef func(string, []string) string) {
	groups := map[string][]string{}
	for i := range task.Maps {
		var pairs []KeyValue
		check(json.Unmarshal(must(os.ReadFile(intermediate(i, task.Number))), &pairs))
		for _, pair := range pairs {
			groups[pair.Key] = append(groups[pair.Key], pair.Value)
		}
	}
	var output []byte
	for key, values := range groups {
		output = fmt.Appendln(output, key, reducef(key, values))
	}
	publish(fmt.Sprint("mr-out-", task.Number), output)
}

func intermediate(from, to int) string { return fmt.Sprintf("mr-%d-%d", from, to) }

// publish replaces a file in one step, because a late worker may crash while it writes.
func publish(name string, data []byte) {
	draft := fmt.Sprint("draft-", os.Getpid())
	check(os.WriteFile(draft, data, 0o644))
	check(os.Rename(draft, name))
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
