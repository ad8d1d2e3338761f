package codec

import (
	"reflect"
	"strconv"
	"strings"
	"unicode/utf8"
	"unsafe"
)

type decoder struct {
	text string
	at   int
}

// Decode reads one value into the variable that target points to. A nil target discards the value.
func Decode(data []byte, target any) (err error) {
	defer catch(&err)
	if target == nil {
		return nil
	}
	v := reflect.ValueOf(target)
	if v.Kind() != reflect.Pointer || v.IsNil() {
		panic(failure("the destination must be a pointer, not a %s", v.Type()))
	}
	d := decoder{text: unsafe.String(unsafe.SliceData(data), len(data))}
	d.value(planOf(v.Type().Elem()), v.UnsafePointer())
	return nil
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

func (d *decoder) expect(c byte, p *plan) {
	if d.next() != c {
		panic(d.mismatch(p))
	}
	d.at++
}

func (d *decoder) mismatch(p *plan) codecError {
	return failure("expected a %s, but found %.40s", p.typ, d.text[min(d.at, len(d.text)):])
}

// more reports whether another element follows, and consumes the comma or the closing bracket.
func (d *decoder) more(closing byte) bool {
	c := d.next()
	if c == 0 {
		panic(failure("the data ends too early"))
	}
	if c == ',' || c == closing {
		d.at++
	}
	return c != closing
}

func (d *decoder) value(p *plan, at unsafe.Pointer) {
	switch p.kind {
	case reflect.Int, reflect.Int64:
		*(*int64)(at) = d.integer(p)
	case reflect.Bool:
		if *(*bool)(at) = d.skips("true"); !*(*bool)(at) && !d.skips("false") {
			panic(d.mismatch(p))
		}
	case reflect.String:
		*(*string)(at) = d.string(p)
	case reflect.Struct:
		d.object(p, at)
	case reflect.Pointer:
		to := (*unsafe.Pointer)(at)
		if d.skips("null") {
			return
		}
		if *to == nil {
			*to = reflect.New(p.element.typ).UnsafePointer()
		}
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
		v.SetBytes([]byte(d.string(p)))
	case p.kind == reflect.Slice || p.kind == reflect.Array:
		d.list(p, v)
	case p.kind == reflect.Map:
		d.table(p, v)
	case v.CanInt():
		v.SetInt(d.integer(p))
	case v.CanUint():
		var n uint64
		n, err = strconv.ParseUint(d.number(p), 10, 64)
		v.SetUint(n)
	case v.CanFloat():
		var f float64
		f, err = strconv.ParseFloat(d.number(p), 64)
		v.SetFloat(f)
	default:
		panic(d.mismatch(p))
	}
	if err != nil {
		panic(codecError{err})
	}
}

func (d *decoder) number(p *plan) string {
	if d.next() == '"' {
		return d.string(p)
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

func (d *decoder) integer(p *plan) int64 {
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
	n, err := strconv.Atoi(d.number(p))
	if err != nil {
		d.at = from
		panic(d.mismatch(p))
	}
	return int64(n)
}

func (d *decoder) string(p *plan) string {
	d.expect('"', p)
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
	panic(failure("the data ends too early"))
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
	if err != nil {
		panic(codecError{err})
	}
	d.at += 6
	if r&^0xff == firstRawByte {
		return append(text, byte(r))
	}
	return utf8.AppendRune(text, rune(r))
}

func (d *decoder) object(p *plan, at unsafe.Pointer) {
	if p.isCustom {
		d.custom(reflect.NewAt(p.typ, at).Interface(), []byte(d.string(p)))
		return
	}
	d.expect('{', p)
	for i := 0; d.more('}'); i++ {
		if f := d.field(p, i); f == nil {
			d.skipValue(p)
		} else if !d.skipsZero(f.plan) {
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
	d.string(p)
	d.expect(':', p)
	return nil
}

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

func (d *decoder) skipValue(p *plan) {
	for depth := 0; ; {
		switch c := d.next(); {
		case c == 0 || depth == 0 && (c == ',' || c == '}'):
			return
		case c == '"':
			d.string(p)
			continue
		case c == '{' || c == '[':
			depth++
		case c == '}' || c == ']':
			depth--
		}
		d.at++
	}
}

func (d *decoder) custom(target any, data []byte) {
	var err error
	if own, ok := target.(gobCustom); ok {
		err = own.GobDecode(data)
	} else {
		err = target.(custom).UnmarshalBinary(data)
	}
	if err != nil {
		panic(codecError{err})
	}
}

func (d *decoder) list(p *plan, v reflect.Value) {
	d.expect('[', p)
	if p.kind == reflect.Array {
		for i := 0; d.more(']'); i++ {
			if i == v.Len() {
				panic(d.mismatch(p))
			}
			d.value(p.element, v.Index(i).Addr().UnsafePointer())
		}
		return
	}
	s := (*sliceHeader)(v.Addr().UnsafePointer())
	room := s.cap
	for s.len = 0; d.more(']'); s.len++ {
		if s.len == s.cap {
			v.Grow(1 + s.len)
		}
		d.value(p.element, unsafe.Add(s.data, uintptr(s.len)*p.element.size))
	}
	// gob allocates no spare room, so an append to the result makes a copy.
	if s.cap != room {
		s.cap = s.len
	}
}

func (d *decoder) table(p *plan, m reflect.Value) {
	if m.IsNil() {
		m.Set(reflect.MakeMap(p.typ))
	}
	if d.skips("null") {
		return
	}
	for d.expect('{', p); d.more('}'); {
		key, value := reflect.New(p.key.typ), reflect.New(p.element.typ)
		if name := d.string(p); p.key.kind == reflect.String {
			key.Elem().SetString(name)
		} else {
			(&decoder{text: name}).value(p.key, key.UnsafePointer())
		}
		d.expect(':', p)
		d.value(p.element, value.UnsafePointer())
		m.SetMapIndex(key.Elem(), value.Elem())
	}
}

func (d *decoder) dynamic(p *plan, at unsafe.Pointer) {
	if d.next() == '"' && p.typ.NumMethod() == 0 {
		*(*any)(at) = d.string(p)
		return
	}
	target := reflect.NewAt(p.typ, at).Elem()
	if d.skips("null") {
		target.SetZero()
		return
	}
	d.expect('{', p)
	t := registeredType(d.string(p))
	if !t.AssignableTo(p.typ) {
		panic(d.mismatch(p))
	}
	d.expect(':', p)
	value := reflect.New(t)
	d.value(planOf(t), value.UnsafePointer())
	d.expect('}', p)
	target.Set(value.Elem())
}
