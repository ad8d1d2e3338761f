package codec

import (
	"bytes"
	"encoding/json"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
)

type entry struct {
	Term    int
	Command any
	Votes   []int
}

type operation struct{ Key, Value string }

func anyText(random *rand.Rand) string {
	var text strings.Builder
	for range random.IntN(30) {
		if random.IntN(12) == 0 {
			text.WriteByte(byte(random.IntN(256)))
		} else {
			text.WriteByte("a !#[]~"[random.IntN(7)])
		}
	}
	return text.String()
}

func TestAChangingLogAlwaysHasTheEncodingOfItsCurrentContents(t *testing.T) {
	Register("", operation{})
	Register("", &entry{})
	random, log := rand.New(rand.NewPCG(1, 2)), []entry{}
	for range 5000 {
		commands := []any{nil, anyText(random), anyText(random), random.IntN(2000) - 5, operation{anyText(random), ""}, &entry{}}
		fresh := entry{Term: random.IntN(1200), Command: commands[random.IntN(len(commands))]}
		if random.IntN(8) == 0 {
			fresh.Votes = []int{0}
		}
		switch at := random.IntN(len(log) + 1); {
		case at == len(log) || random.IntN(2) == 0:
			log = append(log, fresh)
		case random.IntN(3) == 0:
			log = log[:at]
		case log[at].Votes != nil:
			log[at].Votes[0]++
		default:
			if inner, ok := log[at].Command.(*entry); ok {
				inner.Term++
			} else {
				log[at] = fresh
			}
		}
		marked, _ := AppendMarked(nil, log)
		shape, plain, _ := Append(nil, log)
		if unmarked := strings.NewReplacer("\t", "", "\r", "").Replace(string(marked)); unmarked != shape+"="+string(plain) {
			t.Fatalf("got %s, want %s", unmarked, plain)
		}
		if !json.Valid(plain) || bytes.ContainsFunc(plain, func(r rune) bool { return r > 127 }) {
			t.Fatalf("%s isn't JSON in ASCII", plain)
		}
		decoded := []entry{}
		if err := Decode(marked, &decoded); err != nil || !reflect.DeepEqual(decoded, log) {
			t.Fatalf("decoded %v (%v), want %v", decoded, err, log)
		}
	}
}
