package bridge

import (
	"fmt"
	"reflect"
	"strings"
	"sync"

	"lockstep/codec"
)

var (
	answersMu sync.Mutex
	answers   = map[int]chan Input{}
	lastID    int
	handlers  = map[string]*handler{}
	served    []servedObject
)

type servedObject struct {
	receiver any
	isRaft   bool
}

// Expect returns the id for a message to the host, and the channel on which Deliver will pass on the answer.
func Expect() (id int, answer chan Input) {
	answersMu.Lock()
	defer answersMu.Unlock()
	lastID++
	answers[lastID] = make(chan Input, 1)
	return lastID, answers[lastID]
}

// Deliver wakes the goroutine that expects this answer.
func Deliver(answer Input) {
	answersMu.Lock()
	defer answersMu.Unlock()
	answers[answer.A] <- answer
	delete(answers, answer.A)
}

// handler is a method that serves requests. Asking reflect for its types each time would be slow.
type handler struct {
	method, receiver reflect.Value
	// The types that the two parameters point to. A method may also take its arguments by value.
	args, reply reflect.Type
	isByValue   bool
}

// How the course's labrpc differs between years. The main package sets these.
var (
	// UsesLabgob is true if calls get labgob's checks.
	UsesLabgob = true
	// ConvertsArguments is false if the arguments must have the very type of the handler's parameter.
	ConvertsArguments bool
)

func encode(value any) (shape string, text []byte, err error) {
	CheckNames(value)
	return codec.Append(takeBuffer(), value)
}

func decode(shape string, text []byte, target any, isChecked bool) error {
	if isChecked && UsesLabgob {
		return DecodeChecked(shape, text, target)
	}
	return codec.DecodeShaped(shape, text, target)
}

// The host copies each message at once, so all messages share one buffer.
var buffer []byte

func takeBuffer() (taken []byte) {
	taken, buffer = buffer[:0], nil
	return taken
}

// ByName stands for the index of a server that the host must find by its name.
const ByName = -1

// Call sends a request to a server, and blocks until the host reports a reply or a loss.
func Call(server int, name, method string, args, reply any) bool {
	checkFlood()
	shape, data, err := encode(args)
	if err != nil {
		panic(fmt.Sprintf("can't send the arguments of %s: %v", method, err))
	}
	calling()
	id, done := Expect()
	emitWithCallers(OutCall, id, server, method+"\t"+shape+"\t"+name, data)
	buffer = data
	answer := <-done
	if answer.Kind == InNoReply {
		if answer.B != 0 {
			panic(fmt.Sprintf("there is no RPC handler %s; there are only %s", method, answer.Data))
		}
		return false
	}
	parameter, shape, _ := strings.Cut(answer.Name, "\t")
	if given := reflect.TypeOf(args).String(); given != parameter && !ConvertsArguments {
		panic(fmt.Sprintf("%s takes a %s, but Call was given a %s", method, parameter, given))
	}
	if err := decode(shape, answer.Data, reply, true); err != nil {
		panic(fmt.Sprintf("can't read the reply of %s: %v", method, err))
	}
	return true
}

// Serve publishes the receiver's methods of the form Name(args, *reply), as "Type.Name".
func Serve(receiver any, isRaft bool) {
	served = append(served, servedObject{receiver, isRaft})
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
			signature := t.In(1).String() + "\t" + codec.ShapeOf(t.In(1)) + "\t" + codec.ShapeOf(t.In(2))
			Emit(OutServe, Bit(isRaft), 0, 0, name, []byte(signature))
		}
	}
}

// kill calls Kill on the server's objects, in the order in which its constructor has returned them.
func kill(input Input) {
	storeKillsRaft := input.B != 0 && len(served) > 1
	for _, one := range served {
		if service, ok := one.receiver.(interface{ Kill() }); ok && !(one.isRaft && storeKillsRaft) {
			service.Kill()
		}
	}
	Emit(OutReturn, input.A, 0, 0, "", []byte("null"))
}

func handle(request Input) {
	name, shape, _ := strings.Cut(request.Name, "\t")
	h := handlers[name]
	args, reply := reflect.New(h.args), reflect.New(h.reply)
	// For a parameter that is a pointer, the course's labgob sees only nil, and so checks nothing.
	if err := decode(shape, request.Data, args.Interface(), h.isByValue); err != nil {
		panic(fmt.Sprintf("can't read the arguments of %s: %v", name, err))
	}
	if h.isByValue {
		args = args.Elem()
	}
	h.method.Call([]reflect.Value{h.receiver, args, reply})
	shape, data, err := encode(reply.Interface())
	if err != nil {
		panic(fmt.Sprintf("can't send the reply of %s: %v", name, err))
	}
	// The mark tells the host which goroutine replies.
	Marks[0] = Mark
	Emit(OutReply, request.A, 0, 0, shape, data)
	buffer = data
}
