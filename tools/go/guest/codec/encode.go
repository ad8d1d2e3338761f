package codec

import (
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
	"unsafe"
)

const (
	// JavaScript's numbers are exact up to here. Larger integers go in quotes.
	mostExact = 1<<53 - 1
	// A byte that isn't part of a character we write is stored as this character plus its value.
	firstRawByte = 0xf700
	// The host uses this character as a placeholder; see state.ts.
	reserved = '…'
	// A value this deep may refer to itself.
	mostDepth = 50
)

type encoder struct {
	text  []byte
	depth int
	// The next list of structs gets a tab before each element, and a carriage return after the last. With these marks, the
	// host finds the log entries that have changed without parsing all of them.
	marksList bool
	// The text depends on data behind a pointer, other than the bytes of a string; see lastLog.
	sawMutable bool
}

// The header of a slice in memory.
type sliceHeader struct {
	data     unsafe.Pointer
	len, cap int
}

func (e *encoder) top(value any) {
	v := reflect.ValueOf(value)
	require(v.IsValid())
	if v.Kind() != reflect.Pointer {
		e.boxed(value)
		return
	}
	p := planOf(v.Type().Elem())
	require(p.shape != "" && !v.IsNil())
	e.value(p, v.UnsafePointer())
}

// The layout of an interface in memory.
type interfaceHeader struct{ table, data unsafe.Pointer }

// boxed encodes the contents of an interface. An interface points to its value, unless the value is a pointer itself.
func (e *encoder) boxed(value any) {
	p := planOf(reflect.TypeOf(value))
	require(p.shape != "")
	if p.size != wordSize || p.kind == reflect.Int {
		e.value(p, (*interfaceHeader)(unsafe.Pointer(&value)).data)
	} else {
		e.copyOf(reflect.ValueOf(value))
	}
}

// copyOf encodes a value that has no address.
func (e *encoder) copyOf(v reflect.Value) {
	holder := reflect.New(v.Type())
	holder.Elem().Set(v)
	e.value(planOf(v.Type()), holder.UnsafePointer())
}

func (e *encoder) value(p *plan, at unsafe.Pointer) {
	switch p.kind {
	case reflect.Int, reflect.Int64:
		e.integer(*(*int64)(at))
	case reflect.Int8, reflect.Int16, reflect.Int32:
		e.integer(reflect.NewAt(p.typ, at).Elem().Int())
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		if n := reflect.NewAt(p.typ, at).Elem().Uint(); n <= mostExact {
			e.integer(int64(n))
		} else {
			e.text = appendString(e.text, strconv.FormatUint(n, 10))
		}
	case reflect.Float32, reflect.Float64:
		e.float(reflect.NewAt(p.typ, at).Elem().Float())
	case reflect.Bool:
		e.text = strconv.AppendBool(e.text, *(*bool)(at))
	case reflect.String:
		e.text = appendString(e.text, *(*string)(at))
	case reflect.Struct:
		e.object(p, at)
	case reflect.Slice:
		e.sawMutable = e.sawMutable || (*sliceHeader)(at).len > 0
		if s := (*sliceHeader)(at); p.element.kind == reflect.Uint8 {
			e.text = appendString(e.text, unsafe.String((*byte)(s.data), s.len))
		} else {
			e.list(p.element, s.data, s.len)
		}
	case reflect.Array:
		e.list(p.element, at, p.typ.Len())
	case reflect.Map:
		e.sawMutable = true
		e.table(reflect.NewAt(p.typ, at).Elem())
	case reflect.Pointer:
		require(*(*unsafe.Pointer)(at) != nil)
		e.sawMutable = true
		e.value(p.element, *(*unsafe.Pointer)(at))
	case reflect.Interface:
		if p.typ.NumMethod() == 0 {
			e.dynamic(*(*any)(at))
		} else {
			e.dynamic(reflect.NewAt(p.typ, at).Elem().Interface())
		}
	}
}

func (e *encoder) integer(n int64) {
	switch {
	case 0 <= n && n < 10:
		e.text = append(e.text, byte('0'+n))
	case 0 <= n && n < 100:
		e.text = append(e.text, byte('0'+n/10), byte('0'+n%10))
	case 0 <= n && n < 1000:
		e.text = append(e.text, byte('0'+n/100), byte('0'+n/10%10), byte('0'+n%10))
	case -mostExact <= n && n <= mostExact:
		e.text = strconv.AppendInt(e.text, n, 10)
	default:
		e.text = append(strconv.AppendInt(append(e.text, '"'), n, 10), '"')
	}
}

func (e *encoder) float(f float64) {
	// The host's JSON would lose these three.
	require(!math.IsNaN(f) && !math.IsInf(f, 0) && (f != 0 || !math.Signbit(f)))
	e.text = strconv.AppendFloat(e.text, f, 'g', -1, 64)
}

func (e *encoder) object(p *plan, at unsafe.Pointer) {
	if p.isTime {
		data, err := (*time.Time)(at).GobEncode()
		require(err == nil)
		e.text = appendString(e.text, string(data))
		return
	}
	e.text = append(e.text, '{')
	for i := range p.fields {
		f := &p.fields[i]
		if i > 0 {
			e.text = append(e.text, ',')
		}
		e.text = append(e.text, f.label...)
		if inner := unsafe.Add(at, f.offset); f.plan.kind == reflect.Pointer && *(*unsafe.Pointer)(inner) == nil {
			e.text = append(e.text, "null"...)
		} else {
			e.value(f.plan, inner)
		}
	}
	e.text = append(e.text, '}')
}

func (e *encoder) list(element *plan, first unsafe.Pointer, count int) {
	if e.marksList && (element.kind == reflect.Struct || element.kind == reflect.Pointer) {
		if e.marksList = false; count > 0 {
			e.markedList(element, first, count)
			return
		}
	}
	e.text = append(e.text, '[')
	for i := range count {
		if i > 0 {
			e.text = append(e.text, ',')
		}
		e.value(element, unsafe.Add(first, uintptr(i)*element.size))
	}
	e.text = append(e.text, ']')
}

// table sorts the keys, so that an unchanged map has an unchanged encoding.
func (e *encoder) table(m reflect.Value) {
	if m.IsNil() {
		e.text = append(e.text, "null"...)
		return
	}
	pairs := make([]string, 0, m.Len())
	for each := m.MapRange(); each.Next(); {
		pair := encoder{depth: e.depth}
		pair.copyOf(each.Key())
		if each.Key().Kind() != reflect.String {
			pair.text = appendString(nil, string(pair.text))
		}
		pair.text = append(pair.text, ':')
		pair.copyOf(each.Value())
		pairs = append(pairs, string(pair.text))
	}
	slices.Sort(pairs)
	e.text = append(append(append(e.text, '{'), strings.Join(pairs, ",")...), '}')
}

// dynamic writes the contents of an interface: a string as it is, and other values as {"type": value}.
func (e *encoder) dynamic(value any) {
	switch known := value.(type) {
	case nil:
		e.text = append(e.text, "null"...)
	case string:
		e.text = appendString(e.text, known)
	default:
		e.text = append(appendString(append(e.text, '{'), registeredName(reflect.TypeOf(value))), ':')
		e.depth++
		require(e.depth < mostDepth)
		e.boxed(value)
		e.depth--
		e.text = append(e.text, '}')
	}
}

// plainWords returns the length of a prefix that needs no escapes. It tests eight bytes at a time.
func plainWords(s string) int {
	const ones, signs = 0x0101010101010101, 0x8080808080808080
	start, i := unsafe.Pointer(unsafe.StringData(s)), 0
	for ; i+wordSize <= len(s); i += wordSize {
		w := *(*uint64)(unsafe.Add(start, i))
		// A subtraction sets the sign of a byte that was smaller.
		if (w|(w-ones*' ')|((w^ones*'"')-ones)|((w^ones*'\\')-ones))&signs != 0 {
			break
		}
	}
	return i
}

func appendString(text []byte, s string) []byte {
	const hex = "0123456789abcdef"
	text = append(text, '"')
	from := 0
	for i := plainWords(s); i < len(s); {
		c := s[i]
		if ' ' <= c && c < utf8.RuneSelf && c != '"' && c != '\\' {
			i++
			continue
		}
		text = append(text, s[from:i]...)
		r, size := utf8.DecodeRuneInString(s[i:])
		if r >= firstRawByte || r == reserved {
			r, size = firstRawByte+rune(c), 1
		}
		if c == '"' || c == '\\' {
			text = append(text, '\\', c)
		} else {
			text = append(text, '\\', 'u', hex[r>>12], hex[r>>8&15], hex[r>>4&15], hex[r&15])
		}
		i += size
		from = i
	}
	return append(append(text, s[from:]...), '"')
}
