package codec

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
	"unsafe"
)

type decoder struct {
	text string
	at   int
	err  error // What to report if the decoder gives up.
}

// decode reads JSON into a variable that has the sender's shape. The variable must be flat or zero.
func decode(text []byte, pointer reflect.Value) error {
	d := decoder{text: unsafe.String(unsafe.SliceData(text), len(text)), err: ErrForeign}
	if succeeds(func() { d.value(planOf(pointer.Type().Elem()), pointer.UnsafePointer()) }) {
		return nil
	}
	return d.err
}

// next returns the next byte that isn't a mark, or 0 at the end.
func (d *decoder) next() byte {
	for ; d.at < len(d.text); d.at++ {
		if c := d.text[d.at]; c > ' ' {
			return c
		}
	}
	return 0
}

func (d *decoder) skips(word string) bool {
	if d.next() != word[0] || !strings.HasPrefix(d.text[d.at:], word) {
		return false
	}
	d.at += len(word)
	return true
}

func (d *decoder) expect(c byte) {
	require(d.next() == c)
	d.at++
}

// more reports whether another element follows, and consumes the comma or the closing bracket.
func (d *decoder) more(closing byte) bool {
	c := d.next()
	require(c != 0)
	if c == ',' || c == closing {
		d.at++
	}
	return c != closing
}

func (d *decoder) value(p *plan, at unsafe.Pointer) {
	switch p.kind {
	case reflect.Int, reflect.Int64:
		*(*int64)(at) = d.integer()
	case reflect.Bool:
		if *(*bool)(at) = d.skips("true"); !*(*bool)(at) && !d.skips("false") {
			panic(giveUp{})
		}
	case reflect.String:
		*(*string)(at) = d.string()
	case reflect.Struct:
		d.object(p, at)
	case reflect.Pointer:
		to := (*unsafe.Pointer)(at)
		*to = reflect.New(p.element.typ).UnsafePointer()
		d.value(p.element, *to)
	case reflect.Interface:
		d.dynamic(p, at)
	default:
		d.reflected(p, reflect.NewAt(p.typ, at).Elem())
	}
}

func (d *decoder) reflected(p *plan, v reflect.Value) {
	var err error
	switch {
	case p.kind == reflect.Slice && p.element.kind == reflect.Uint8:
		if data := []byte(d.string()); len(data) > 0 {
			v.SetBytes(data[:len(data):len(data)])
		}
	case p.kind == reflect.Slice || p.kind == reflect.Array:
		d.list(p, v)
	case p.kind == reflect.Map:
		d.table(p, v)
	case v.CanInt():
		v.SetInt(d.integer())
	case v.CanUint():
		var n uint64
		n, err = strconv.ParseUint(d.number(), 10, 64)
		v.SetUint(n)
	case v.CanFloat():
		var f float64
		f, err = strconv.ParseFloat(d.number(), 64)
		v.SetFloat(f)
	default:
		panic(giveUp{})
	}
	require(err == nil)
}

func (d *decoder) number() string {
	if d.next() == '"' {
		return d.string()
	}
	from := d.at
	for d.at < len(d.text) {
		if c := d.text[d.at]; c <= ' ' || c == ',' || c == '}' || c == ']' {
			break
		}
		d.at++
	}
	return d.text[from:d.at]
}

func (d *decoder) integer() int64 {
	from, small := d.at, int64(0)
	for text, i := d.text, from; i < len(text) && i < from+18; i++ {
		if c := text[i]; '0' <= c && c <= '9' {
			small = 10*small + int64(c-'0')
		} else if i > from && (c == ',' || c == '}') {
			d.at = i
			return small
		} else {
			break
		}
	}
	n, err := strconv.Atoi(d.number())
	require(err == nil)
	return int64(n)
}

func (d *decoder) string() string {
	d.expect('"')
	var text []byte
	from := d.at
	for d.at += plainWords(d.text[from:]); d.at < len(d.text); {
		switch d.text[d.at] {
		case '"':
			d.at++
			if text == nil {
				return strings.Clone(d.text[from : d.at-1])
			}
			return string(append(text, d.text[from:d.at-1]...))
		case '\\':
			text = d.escape(append(text, d.text[from:d.at]...))
			from = d.at
		default:
			d.at++
		}
	}
	panic(giveUp{})
}

func (d *decoder) escape(text []byte) []byte {
	rest := d.text[d.at+1:]
	if len(rest) > 0 {
		if i := strings.IndexByte(`"\/bfnrt`, rest[0]); i >= 0 {
			d.at += 2
			return append(text, "\"\\/\b\f\n\r\t"[i])
		}
	}
	r, err := strconv.ParseUint(rest[min(1, len(rest)):min(5, len(rest))], 16, 16)
	require(err == nil)
	d.at += 6
	if r&^0xff == firstRawByte {
		return append(text, byte(r))
	}
	return utf8.AppendRune(text, rune(r))
}

func (d *decoder) object(p *plan, at unsafe.Pointer) {
	if p.isTime {
		require((*time.Time)(at).GobDecode([]byte(d.string())) == nil)
		return
	}
	d.expect('{')
	for i := 0; d.more('}'); i++ {
		if f := d.field(p, i); !d.skipsZero(f.plan) {
			d.value(f.plan, unsafe.Add(at, f.offset))
		}
	}
}

// field reads a label. It's nearly always the one at the expected position.
func (d *decoder) field(p *plan, expected int) *field {
	for i := range p.fields {
		if f := &p.fields[(expected+i)%len(p.fields)]; d.skips(f.label) {
			return f
		}
	}
	panic(giveUp{})
}

// skipsZero skips the value of a field if gob wouldn't have sent it.
func (d *decoder) skipsZero(p *plan) bool {
	switch c := d.next(); {
	case c == 'n':
		return d.skips("null")
	case p.kind == reflect.Interface:
		return false
	case c == '0' && !strings.HasPrefix(d.text[d.at:], "0."):
		return d.skips("0")
	case c == 'f':
		return d.skips("false")
	case c == '"':
		return d.skips(`""`)
	default:
		return d.skips("[]")
	}
}

func (d *decoder) list(p *plan, v reflect.Value) {
	d.expect('[')
	if p.kind == reflect.Array {
		for i := 0; d.more(']'); i++ {
			require(i != v.Len())
			d.value(p.element, v.Index(i).Addr().UnsafePointer())
		}
		return
	}
	s := (*sliceHeader)(v.Addr().UnsafePointer())
	for s.len = 0; d.more(']'); s.len++ {
		if s.len == s.cap {
			v.Grow(1 + s.len)
		}
		d.value(p.element, unsafe.Add(s.data, uintptr(s.len)*p.element.size))
	}
	// gob allocates no spare room, so an append to the result makes a copy.
	s.cap = s.len
}

func (d *decoder) table(p *plan, m reflect.Value) {
	m.Set(reflect.MakeMap(p.typ))
	if d.skips("null") {
		return
	}
	for d.expect('{'); d.more('}'); {
		key, value := reflect.New(p.key.typ), reflect.New(p.element.typ)
		if name := d.string(); p.key.kind == reflect.String {
			key.Elem().SetString(name)
		} else {
			(&decoder{text: name}).value(p.key, key.UnsafePointer())
		}
		d.expect(':')
		d.value(p.element, value.UnsafePointer())
		m.SetMapIndex(key.Elem(), value.Elem())
	}
}

func (d *decoder) dynamic(p *plan, at unsafe.Pointer) {
	if d.next() == '"' && p.typ.NumMethod() == 0 {
		*(*any)(at) = d.string()
		return
	}
	target := reflect.NewAt(p.typ, at).Elem()
	if d.skips("null") {
		return
	}
	d.expect('{')
	t := registeredType(d.string())
	if !t.AssignableTo(p.typ) {
		d.err = fmt.Errorf("gob: %s is not assignable to type %s", t, p.typ)
		panic(giveUp{})
	}
	d.expect(':')
	value := reflect.New(t)
	d.value(planOf(t), value.UnsafePointer())
	d.expect('}')
	target.Set(value.Elem())
}
