package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"
)

func TestEachKindOfStatementGetsItsHook(t *testing.T) {
	for code, want := range map[string]string{
		"for range []int{1} {}":                     "{#.Turn(); }",
		"for i := 0; i < n; i += 2 {}":              "{#.Turn(); }",
		"for i := 0; i < n || !done; i++ {}":        "{lockstepLoop1.Turn(); }",
		"for x := read(); x < n; x = read() {}":     "{lockstepLoop1.Turn(); }",
		"switch { case a: L: for {} }":              "case a: lockstepLoop1.Enter(); L: for {",
		"L: f(); goto L":                            "lockstepLoop1.Turn(); goto L",
		"f(`for {}`); r.locks[i].RLock()":           "f(`for {}`); #.Gap(1); r.locks",
		"logger.Fatalf(``)":                         "#.Exiting(); logger",
		"go f()":                                    "#.Spawning(); go",
		"if recover() != nil {}":                    "#.Recovering(); if",
		"var (a = e.Encode(&r.x); b = e.Encode(y))": `#.Encoding("x", "y"); var`,
		"return e.Encode(int(r.term.Load()))":       `#.Encoding("term"); return`,
		"dice = rand.New(rand.NewSource(1))":        "#.Seed(1, true)",
		"dice := rand.New(rand.NewSource(1))":       "#.Seed(1, false)",
		"n := 0; next = func() { n++; k := n }":     `#.Global("p.n", &n); next =`,
		"n := 0; defer func() { n++ }()":            "0; defer",
		"}; var a, _ = 1, 2; func g() {":            `func init() { #.Global("p.a", &a); }`,
		"n, ok := log[i].Command.(int)":             `#.Asserting(log[i].Command, "int").(int)`,
		"switch r := f().(type) { case *IncRep: }":  `r := #.Asserting(f(), "IncRep").(type)`,
		"op := command.(Op)":                        ":= command.(Op)",
		"rand := own(); rand.NewSource(1)":          "NewSource(1)",
	} {
		got := new(pass).rewrite(`package p; import "math/rand"; func f() {`+code+"}", false)
		if !strings.Contains(got, strings.ReplaceAll(want, "#", hooks)) {
			t.Errorf("%s lacks %s", got, want)
		}
	}
}

// In these statements, @ stands for more statements, and # for a new label.
var statements = []string{
	"m.Lock()", "defer m.Lock()", "go func() {@}()", "_ = recover()", "{@}", "if m.Lock(); ok {@} else if m.Encode(1) {@}",
	"for ok {@}", "for m.Lock(); ok; m.Lock() {@}", "#: for m.Encode(m) {@; continue #}", "#: for {@; goto #}",
	"goto #; @; #: for range []T{{}} {@}", "#: switch m.Encode(ok) {case m.Encode(1):@; fallthrough; default:@; break #}",
	"select {default:@}", "{var (\n_ = m.Encode(1)\n_ = m.Encode(2)\n)}", "_ = []bool{\nm.Encode(1),\n}",
	"for func() (b bool) {for {@}}() {}", "#:m.Lock(); goto #", "@\n@",
	"m.n++", "#: m.n = 1; goto #", "m.c <- 1", "select {case m.c <- 1:@; case m.n = <-m.c:}", "if ok {@; return}",
	"#: for m.n = 0; ok; m.n++ {@; if ok {continue #}}", "if m.n++; ok {@} else if m.n--; ok {@} else {return}",
	"_ = func() (n int) {@; panic(&m.n)}", "_ = func() (n int) {for ; ; m.n++ {@}}", "m.Lock = func() {@}",
	"_ = func(k int) (f func()) {@; return func() {k++; @}}",
	"interface{}(m.n).(interface{}).(*T).n = interface{}(1).(int)", "#: switch interface{}(m).(type) {case int:@; break #}",
	"_ = func() (n int) {if m.Encode(&m.n) {return 1} else {@; return 2}}",
}

const bridge = `package bridge; type Loop struct{}; func (*Loop) Enter() {}; func (*Loop) Turn() {}
var (Turn, Spawning, Recovering func(); Gap func(int); Encoding func(...string)
Global func(string, interface{}); Uses func(int, string)
Asserting func(interface{}, string) interface{}
Marks [256]uint64); const Mark = 1`

type checker struct{}

func (c checker) Import(string) (*types.Package, error) { return c.check(bridge) }

func (c checker) check(source string) (*types.Package, error) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", source, 0)
	if err != nil {
		return nil, err
	}
	return (&types.Config{Importer: c, GoVersion: "go1.13"}).Check(file.Name.Name, files, []*ast.File{file}, nil)
}

func TestAnyProgramStillCompilesAndKeepsItsLines(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 1000 {
		source := "package p\ntype T struct{ Lock func(); Encode func(interface{}) bool; n int; c chan int }\nfunc (T) F(m T, ok bool) {@;@}"
		for i := range 8 {
			next := strings.ReplaceAll(statements[random.IntN(len(statements))], "#", "L"+strconv.Itoa(i))
			source = strings.Replace(source, "@", next, 1)
		}
		source = strings.ReplaceAll(source, "@", "")
		got := new(marker).mark("0", new(pass).rewrite(source, false))
		if _, err := (checker{}).check(got); err != nil || strings.Count(got, "\n") != strings.Count(source, "\n") {
			t.Fatalf("%v in\n%s", err, got)
		}
	}
}
