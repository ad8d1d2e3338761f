package bridge

import (
	"fmt"
	"reflect"
	"sync"

	"lockstep/codec"
)

var (
	callsMu  sync.Mutex
	calls    = map[int]chan Input{}
	lastCall int
	handlers = map[string]*handler{}
)

// handler is a method that serves requests. Asking reflect for its types each time would be slow.
type handler struct {
	method, receiver reflect.Value
	// The types that the two parameters point to. A method may also take its arguments by value.
	args, reply reflect.Type
	isByValue   bool
}

func init() {
	codec.OnDropped = func(field string) { Emit(OutDropped, 0, 0, 0, field, nil) }
}

// The host copies each message at once, so all messages share one buffer.
var buffer []byte

func takeBuffer() (taken []byte) {
	taken, buffer = buffer[:0], nil
	return taken
}

// Call sends a request to a server, and blocks until the host reports a reply or a loss.
func Call(server int, method string, args, reply any) bool {
	data, err := codec.Append(takeBuffer(), args)
	if err != nil {
		panic(fmt.Sprintf("can't send the arguments of %s: %v", method, err))
	}
	done := make(chan Input, 1)
	callsMu.Lock()
	lastCall++
	id := lastCall
	calls[id] = done
	callsMu.Unlock()
	emitWithCallers(OutCall, id, server, method, data)
	buffer = data
	answer := <-done
	if answer.Kind == InNoReply {
		if answer.B != 0 {
			panic(fmt.Sprintf("there is no RPC handler %s", method))
		}
		return false
	}
	if err := codec.Decode(answer.Data, reply); err != nil {
		panic(fmt.Sprintf("can't read the reply of %s: %v", method, err))
	}
	return true
}

func finishCall(answer Input) {
	callsMu.Lock()
	done := calls[answer.A]
	delete(calls, answer.A)
	callsMu.Unlock()
	done <- answer
}

// Serve publishes the receiver's methods of the form Name(args, *reply), as "Type.Name".
func Serve(receiver any) {
	value := reflect.ValueOf(receiver)
	service := reflect.Indirect(value).Type().Name()
	for i := range value.NumMethod() {
		method := value.Type().Method(i)
		if t := method.Type; t.NumIn() == 3 && t.In(2).Kind() == reflect.Pointer && t.NumOut() == 0 {
			name := service + "." + method.Name
			h := &handler{method.Func, value, t.In(1), t.In(2).Elem(), t.In(1).Kind() != reflect.Pointer}
			if !h.isByValue {
				h.args = h.args.Elem()
			}
			handlers[name] = h
			Emit(OutServe, 0, 0, 0, name, nil)
		}
	}
}

func handle(request Input) {
	h := handlers[request.Name]
	args, reply := reflect.New(h.args), reflect.New(h.reply)
	if err := codec.Decode(request.Data, args.Interface()); err != nil {
		panic(fmt.Sprintf("can't read the arguments of %s: %v", request.Name, err))
	}
	if h.isByValue {
		args = args.Elem()
	}
	h.method.Call([]reflect.Value{h.receiver, args, reply})
	data, err := codec.Append(takeBuffer(), reply.Interface())
	if err != nil {
		panic(fmt.Sprintf("can't send the reply of %s: %v", request.Name, err))
	}
	Emit(OutReply, request.A, 0, 0, "", data)
	buffer = data
}
