package service

import "reflect"

// applied is an ApplyMsg of any year.
type applied struct {
	IsCommand    bool
	Command      any
	CommandIndex int

	IsSnapshot                  bool
	Snapshot                    []byte
	SnapshotTerm, SnapshotIndex int
}

// readerOf returns a function that reads a solution's ApplyMsg. It looks for the fields by name, because they differ
// between years, and because unfinished code may lack those for snapshots.
func readerOf[Message any]() func(*Message) applied {
	typ := reflect.TypeFor[Message]()
	isCommand, isOldSnapshot := field(typ, true, "CommandValid"), field(typ, false, "UseSnapshot")
	command, index := field[any](typ, nil, "Command"), field(typ, 0, "CommandIndex", "Index")
	isSnapshot, snapshot := field(typ, false, "SnapshotValid"), field[[]byte](typ, nil, "Snapshot")
	snapshotTerm, snapshotIndex := field(typ, 0, "SnapshotTerm"), field(typ, 0, "SnapshotIndex")
	return func(message *Message) applied {
		m := reflect.ValueOf(message).Elem()
		if isSnapshot(m) {
			return applied{IsSnapshot: true, Snapshot: snapshot(m), SnapshotTerm: snapshotTerm(m), SnapshotIndex: snapshotIndex(m)}
		}
		return applied{IsCommand: isCommand(m) && !isOldSnapshot(m), Command: command(m), CommandIndex: index(m)}
	}
}

// field returns a getter for the first of these fields that a struct has.
func field[T any](typ reflect.Type, absent T, names ...string) func(reflect.Value) T {
	wanted := reflect.TypeFor[T]()
	for _, name := range names {
		if found, ok := typ.FieldByName(name); ok && found.Type.ConvertibleTo(wanted) {
			return func(message reflect.Value) T {
				value, _ := message.FieldByIndex(found.Index).Convert(wanted).Interface().(T)
				return value
			}
		}
	}
	return func(reflect.Value) T { return absent }
}
