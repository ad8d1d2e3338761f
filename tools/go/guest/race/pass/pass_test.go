package main

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"math/rand/v2"
	"strings"
	"testing"
)

// The pass can't see the types of this package.
const foreign = `package foreign; type Box struct{ N int }; func (*Box) Lock() {}; func Make() *Box; type ID [2]int`

const hookDeclarations = `package race; const Reads, Writes, ReadsMap, WritesMap = 0, 1, 8, 9; func NameLock(string)
func Variable[T any](int, string, *T) *T { return nil }; func Operand[T any](string, *T) *T { return nil }
func Map[M any](_ int, _ string, m M) M { return m }; type Range struct{}; func (*Range) Next(string) {}
func Over[S ~[]E, E any](*Range, S) S { return nil }; type Target[S ~[]E, E any] struct{}
func Onto[S ~[]E, E any](string, string, S) (t Target[S, E]) { return }
func (Target[S, E]) Append(...E) S { return nil }; func (Target[S, E]) Copy([]E) int { return 0 }`

const mapDeclarations = `package bridge; func ReadsMap[M any](_ string, m M) M { return m }
func WritesMap[M any](_ string, m M) M { return m }; func IteratesMap[M any](_ string, m M) M { return m }
func ReadsMapAt[K, M any](k K, _ string, _ M) K { return k }`

const skeleton = `package p
import "foreign"
type T struct { n int; s []int; any []any; bytes []byte; a [2]int; m map[int]*T; c chan int; box foreign.Box; id foreign.ID; *T2 }
type T2 struct{ deep int }
func (T) value() int { return 0 }
func two(int) (int, bool)
var g int
func f(t *T, i int, ok bool) { @; @; @ }`

// In these, @ stands for a statement, $ for a number, and # for a variable that holds one.
var grammar = map[string][]string{
	"@": {
		"# = $", "#++", "# += $", "#, # = $, $", "#, ok = two($)", "i, ok := two($); _, _ = i, ok", "{ @ }", "t.c <- $",
		"t.m[$] = t", "t.m[$], ok = t.m[$]", "delete(t.m, $)", "defer delete(t.m, $)", "t.box.Lock()", "go func() { @ }()",
		"t.s = append(t.s,\n$,\n$,\n)", "t.any = append(t.any, $)", "t.s = append(t.s[:$], t.s...)", "copy(t.s, t.s[$:])",
		"t.bytes = append(t.bytes, `x`...)", "copy(t.bytes, `x`)", "for i, v := range t.s { _, _ = i, v; @ }",
		"for i = range t.a { @ }", "for range t.m { @ }", "for # = $; $ < $; #++ { @ }", "if # = $; $ > 0 { @ }",
		"select { case # = <-t.c: @; case t.c <- $: @ }", "switch $ { case g: @ }", "var _ [len(t.a) + len(t.id)]int",
		"switch t.any[$].(type) { case *T, *foreign.Box: @ }", "_ = &#", "_ = T{n: $, m: map[int]*T{g: t}}",
	},
	"$": {"#", "#", "-($)", "len(t.m)", "cap(t.s)", "<-t.c", "t.value()", "($ +\n$)", "min($, $)", "func() int { @; return $ }()"},
	"#": {"i", "g", "t.n", "(t.n)", "t.s[$]", "t.a[$]", "t.m[$].n", "t.deep", "*&t.n", "t.box.N", "t.id[0]", "foreign.Make().N"},
}

type checker map[string]string

func (c checker) Import(path string) (*types.Package, error) {
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, "", c[path], 0)
	if err != nil {
		return nil, err
	}
	return (&types.Config{Importer: c, GoVersion: "go1.21"}).Check(path, positions, []*ast.File{file}, nil)
}

func TestAnyProgramStillCompilesAndKeepsItsLines(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 1000 {
		source := skeleton
		for range 25 {
			symbol := []string{"@", "$", "#"}[random.IntN(3)]
			choice := grammar[symbol][random.IntN(len(grammar[symbol]))]
			if symbol == "@" {
				choice = "{ " + choice + " }"
			}
			source = strings.Replace(source, symbol, choice, 1)
		}
		source = strings.NewReplacer("@", "", "$", "i", "#", "t.n").Replace(source)
		sources := map[string]string{"solution/p.go": source}
		for _, rewritten := range []map[string]string{rewrite(sources), hookMaps(sources, "")} {
			got := cmp.Or(rewritten["solution/p.go"], source)
			known := checker{"p": got, "foreign": foreign, "lockstep/race": hookDeclarations, "lockstep/bridge": mapDeclarations}
			if _, err := known.Import("p"); err != nil || strings.Count(got, "\n") != strings.Count(source, "\n") {
				t.Fatalf("%v in\n%s", err, got)
			}
		}
	}
}

func withMapHooks(statement, language string) string {
	const start = "package p; func lock() int; func f(m map[int]int, all map[int]map[int]int, c chan int) { "
	got := hookMaps(map[string]string{"solution/p.go": start + statement + " }"}, language)["solution/p.go"]
	_, body, _ := strings.Cut(strings.ReplaceAll(got, mapHooks+".", ""), "chan int) { ")
	return strings.TrimSuffix(body, " }")
}

func TestNothingCanSynchronizeBetweenAMapsHookAndItsAccess(t *testing.T) {
	for statement, want := range map[string]string{
		"m[0] = m[1]":            `WritesMap("m", m)[0] = ReadsMap("m", m)[1]`,
		"all[0][1]++":            `WritesMap("all[...]", ReadsMap("all", all)[0])[1]++`,
		"delete(m, 0)":           `delete(WritesMap("m", m), 0)`,
		"for range m {}":         `for range IteratesMap("m", m) {}`,
		"m[0] = lock()":          `m[0] = lock(); WritesMap("m", m)`,
		"m[<-c] = 0":             `m[<-c] = 0; WritesMap("m", m)`,
		"_ = m[lock()]":          `_ = m[ReadsMapAt(lock(), "m", m)]`,
		"_ = m[lock()] + lock()": "",
		"_ = m[0] + <-c":         "",
		"delete(m, lock())":      "",
		"defer delete(m, 0)":     "",
		"_ = len(m)":             "",
		"if m[0] = <-c; true {}": "",
	} {
		if got := withMapHooks(statement, ""); got != want {
			t.Errorf("%s became %s", statement, got)
		}
	}
}

func TestCodeThatItsOwnLanguageRejectsGetsNoMapHooks(t *testing.T) {
	if withMapHooks("var _ any = m[0]", "go1.15") != "" || withMapHooks("_ = m[0]", "go1.15") == "" {
		t.Fail()
	}
}
