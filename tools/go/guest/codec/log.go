package codec

import (
	"reflect"
	"unsafe"
)

// lastLog remembers the marked list that was encoded last. A solution saves its whole log after each change, but only
// the end differs. Elements with the same bits have the same encoding, unless they refer to data that can change.
type lastLog struct {
	// Copies of the elements. They keep their strings alive, so an equal address means an equal string.
	elements reflect.Value
	text     []byte
	// Where the text of each element ends.
	ends []int
}

const wordSize = 8

// markedList writes a tab before each element, and a carriage return after the last.
func (e *encoder) markedList(element *plan, first unsafe.Pointer, count int) {
	// Another goroutine may run at any allocation, so we take the memory away while we use it.
	last := element.lastLog
	element.lastLog = nil
	if last == nil {
		last = &lastLog{elements: reflect.New(reflect.SliceOf(element.typ)).Elem()}
	}
	same := last.keepSame(element.size, first, count)
	e.text = append(e.text, '[')
	from := len(e.text)
	e.text = append(e.text, last.text...)
	e.sawMutable = element.size == 0 || element.size%wordSize != 0
	for i := same; i < count; i++ {
		if i > 0 {
			e.text = append(e.text, ',')
		}
		e.text = append(e.text, '\t')
		e.value(element, unsafe.Add(first, uintptr(i)*element.size))
		if !e.sawMutable {
			last.ends = append(last.ends, len(e.text)-from)
		}
	}
	if kept := len(last.ends); kept > same {
		last.text = append(last.text, e.text[from+len(last.text):from+last.ends[kept-1]]...)
		added := reflect.SliceAt(element.typ, unsafe.Add(first, uintptr(same)*element.size), kept-same)
		last.elements.Grow(kept - same)
		last.elements.SetLen(kept)
		reflect.Copy(last.elements.Slice(same, kept), added)
	}
	element.lastLog = last
	e.text = append(e.text, '\r', ']')
}

// keepSame forgets the first element that differs and all later ones, and returns how many are left.
func (last *lastLog) keepSame(size uintptr, first unsafe.Pointer, count int) int {
	if len(last.ends) == 0 {
		return 0
	}
	each := int(size / wordSize)
	words := min(count, len(last.ends)) * each
	before, now := unsafe.Slice((*uint64)(last.elements.UnsafePointer()), words), unsafe.Slice((*uint64)(first), words)
	equal := 0
	for equal < len(now) && equal < len(before) && before[equal] == now[equal] {
		equal++
	}
	same := equal / each
	last.elements.SetLen(same)
	if last.ends = last.ends[:same]; same == 0 {
		last.text = last.text[:0]
	} else {
		last.text = last.text[:last.ends[same-1]]
	}
	return same
}
