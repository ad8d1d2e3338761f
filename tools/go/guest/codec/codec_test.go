package codec

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"math"
	"math/big"
	"math/rand/v2"
	"reflect"
	"sync"
	"testing"
	"time"
)

type (
	role     int
	private  struct{ term int }
	stranger struct{ Key string }
	Common   struct{ A int }
	query    struct{ Num int }
	packed   []bool
	embeds   struct {
		Common
		private
		B string
	}
	guarded struct {
		sync.Mutex
		A int
	}
	chain struct {
		A    int
		Next *chain
	}
)

func (r role) String() string                 { return "role" }
func (q *query) String() string               { return "query" }
func (p packed) GobEncode() ([]byte, error)   { return []byte{byte(len(p))}, nil }
func (p *packed) GobDecode(data []byte) error { *p = make(packed, data[0]); return nil }

var (
	usual   = append([]any{[]byte{}, role(0), entry{}, operation{}, &operation{}, struct{}{}, time.Time{}, embeds{}}, scalars...)
	unusual = []any{private{}, stranger{}, packed{}, &guarded{}, chain{}, 1i, make(chan int), new(int), []float32{}, new(big.Int)}
)

// generator draws types and values. Two generators with the same seed draw the same, except where noise interferes.
type generator struct{ random, noise *rand.Rand }

func seeded(seed, stream uint64) generator {
	return generator{random: rand.New(rand.NewPCG(seed, stream))}
}

func pick[T any](g generator, choices ...T) T {
	i := g.random.IntN(len(choices))
	if g.noise != nil && g.noise.IntN(6) == 0 {
		i = g.noise.IntN(len(choices))
	}
	return choices[i]
}

func (g generator) leaf() reflect.Type {
	return reflect.TypeOf(pick(g, pick(g, usual, usual, usual, usual, usual, unusual)...))
}

func (g generator) anyType(depth int) reflect.Type {
	switch choice := g.random.IntN(9); {
	case depth == 0 || choice < 2:
		return g.leaf()
	case choice == 2:
		return pick(g, reflect.TypeFor[any](), reflect.TypeFor[any](), reflect.TypeFor[fmt.Stringer]())
	case choice < 7:
		inner, key := g.anyType(depth-1), reflect.TypeOf(pick[any](g, "", 0, uint64(0), operation{}, [1]int{}))
		array := reflect.ArrayOf(pick(g, 0, 2), inner)
		return pick(g, reflect.SliceOf(inner), reflect.PointerTo(inner), array, reflect.MapOf(key, inner))
	}
	var fields []reflect.StructField
	for _, name := range pick(g, "A", "AB", "BAC", "É") {
		fields = append(fields, reflect.StructField{Name: string(name), Type: g.anyType(depth - 1)})
	}
	return reflect.StructOf(fields)
}

func (g generator) filled(t reflect.Type) reflect.Value {
	v := reflect.New(t).Elem()
	switch kind := t.Kind(); {
	case g.random.IntN(5) == 0:
	case t == timeType:
		v.Set(reflect.ValueOf(time.Unix(g.random.Int64N(1e9), 5).UTC()))
	case v.CanInt():
		v.SetInt(pick[int64](g, -1, 7, 300, 1<<40, math.MinInt64))
	case v.CanUint():
		v.SetUint(pick[uint64](g, 1, 300, math.MaxUint64))
	case v.CanFloat():
		v.SetFloat(pick(g, 0.1, -3, 1e21, 1e-7, math.Inf(1)))
	case kind == reflect.Bool:
		v.SetBool(true)
	case kind == reflect.String:
		v.SetString(pick(g, "12", "日志…😀\uf700", anyText(g.random)))
	case kind == reflect.Pointer:
		v.Set(g.filled(t.Elem()).Addr())
	case kind == reflect.Interface && t.NumMethod() > 0:
		v.Set(reflect.ValueOf(role(2)))
	case kind == reflect.Interface:
		v.Set(g.filled(g.leaf()))
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(t))
		for range g.random.IntN(3) {
			v.SetMapIndex(g.filled(t.Key()), g.filled(t.Elem()))
		}
	case kind == reflect.Struct:
		for i := range t.NumField() {
			if t.Field(i).IsExported() {
				v.Field(i).Set(g.filled(t.Field(i).Type))
			}
		}
	case kind == reflect.Slice:
		length := g.random.IntN(4)
		v.Set(reflect.MakeSlice(t, length, length+g.random.IntN(2)))
		fallthrough
	case kind == reflect.Array:
		for i := range v.Len() {
			v.Index(i).Set(g.filled(t.Elem()))
		}
	}
	return v
}

func outcome(encode, decode func() error) (result string) {
	defer func() {
		if recover() != nil {
			result = "panics"
		}
	}()
	if encode() != nil {
		return "can't encode"
	}
	if decode() != nil {
		return "can't decode"
	}
	return "works"
}

func TestAnyValueArrivesInAnyVariableAsItDoesThroughGob(t *testing.T) {
	for _, value := range []any{operation{}, &entry{}, role(0), chain{}, embeds{}, time.Time{}} {
		Register("", value)
	}
	seen := map[string]int{}
	for seed := range uint64(6000) {
		sent, receiver := seeded(seed, 1).filled(seeded(seed, 0).anyType(3)).Interface(), seeded(seed, 0)
		if seed%3 == 0 {
			receiver.noise = seeded(seed, 2).random
		}
		wanted := receiver.anyType(3)
		theirs, ours := reflect.New(wanted).Interface(), reflect.New(wanted).Interface()
		if seed%2 == 0 {
			theirs, ours = seeded(seed, 3).filled(wanted).Addr().Interface(), seeded(seed, 3).filled(wanted).Addr().Interface()
		}
		var data bytes.Buffer
		var text []byte
		want := outcome(
			func() error { return gob.NewEncoder(&data).Encode(sent) },
			func() error { return gob.NewDecoder(&data).Decode(theirs) })
		got := outcome(
			func() (err error) { text, err = AppendMarked(nil, sent); return err },
			func() error { return Decode(text, ours) })
		if got != want || want == "works" && !reflect.DeepEqual(ours, theirs) {
			t.Errorf("seed %d: %T %q into %s: gob %s with %v, the codec %s with %v", seed, sent, text, wanted, want, theirs, got, ours)
		}
		seen[fmt.Sprint(want, bytes.HasPrefix(text, []byte(opaque)))]++
	}
	if seen["worksfalse"] < 2000 || seen["workstrue"] < 200 || seen["can't decodefalse"] < 200 || seen["can't encodetrue"] < 200 {
		t.Errorf("the values don't cover both paths and both errors: %v", seen)
	}
}

func TestAValueThatWasRegisteredInsteadOfItsPointerGetsGobsError(t *testing.T) {
	type command struct{ Args fmt.Stringer }
	Register("", command{})
	Register("", query{})
	sent := []any{command{&query{1}}}
	var data bytes.Buffer
	gob.NewEncoder(&data).Encode(sent)
	want := gob.NewDecoder(&data).Decode(new([]any))
	text, _ := AppendMarked(nil, sent)
	if got := Decode(text, new([]any)); want == nil || fmt.Sprint(got) != want.Error() {
		t.Errorf("gob returns %v, and the codec %v", want, got)
	}
}

// BenchmarkSavingALog and BenchmarkACall show why there is a fast path.
func BenchmarkSavingALog(b *testing.B) {
	log := make([]entry, 500)
	for i := range log {
		log[i] = entry{Term: i, Command: "a command"}
	}
	var text []byte
	compare(b, func(data *bytes.Buffer) { gob.NewEncoder(data).Encode(log) }, func() { text, _ = AppendMarked(text[:0], log) })
}

func BenchmarkACall(b *testing.B) {
	sent := &entry{Term: 3, Command: "a command", Votes: []int{1, 2}}
	compare(b, func(data *bytes.Buffer) {
		gob.NewEncoder(data).Encode(sent)
		gob.NewDecoder(data).Decode(new(entry))
	}, func() {
		shape, text, _ := Append(nil, sent)
		DecodeShaped(shape, text, new(entry))
	})
}

func compare(b *testing.B, withGob func(*bytes.Buffer), withCodec func()) {
	b.Run("gob", func(b *testing.B) {
		for b.Loop() {
			withGob(new(bytes.Buffer))
		}
	})
	b.Run("codec", func(b *testing.B) {
		for b.Loop() {
			withCodec()
		}
	})
}

// Decode reads the result of AppendMarked into the variable that target points to.
func Decode(encoding []byte, target any) error {
	shape, text, _ := bytes.Cut(encoding, []byte{'='})
	return DecodeShaped(string(shape), text, target)
}
