package process

import (
	"strconv"
	"strings"
	"time"

	"lockstep/bridge"
)

// Main stands for the course's two main programs. The host chooses one of them.
func Main(coordinator func() (made any, isDone func() bool), worker func()) {
	run := func(input bridge.Input) {
		bridge.UseGaps(input.A)
		if input.Name == "worker" {
			worker()
		} else {
			coordinate(coordinator())
		}
		Ask("return", "", nil)
	}
	bridge.OnInput = func(input bridge.Input) {
		switch input.Kind {
		case inAnswer:
			bridge.Deliver(input)
		case inMain:
			go run(input)
		case inRequest:
			go OnRequest(input)
		}
	}
}

func coordinate(made any, isDone func() bool) {
	address, typ := bridge.Addresses(made)
	bridge.Emit(bridge.OutBooted, address, typ, 0, "", nil)
	for !isDone() {
		time.Sleep(time.Second)
	}
	Tell(0, "done", "", nil, 0)
	time.Sleep(time.Second)
}

// AwaitFile blocks until the host allows the file operation that it has just put off.
func AwaitFile() { Ask("file", "", nil) }

// Exit ends the process without ending Go's runtime, so that the host can reuse the instance.
func Exit(status int) { Ask("exit", strconv.Itoa(status), nil) }

// Map calls the application, which runs in the host. So there are no plugins.
func Map(file, contents string, emit func(key, value string)) {
	answer, _ := Ask("Map", file, []byte(contents))
	for words := strings.Split(string(answer.Data), "\x00"); len(words) >= 2; words = words[2:] {
		emit(words[0], words[1])
	}
}

// Reduce is like Map.
func Reduce(key string, values []string) string {
	var data []byte
	for _, value := range values {
		data = append(append(data, value...), 0)
	}
	answer, _ := Ask("Reduce", key, data)
	return string(answer.Data)
}
