package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"strings"
	"testing"
)

const declarations = `package p
import ("fmt"; "log"; "os"; "sync/atomic"; "time"; "unsafe"; "solution/other")
func DPrintf(format string, a ...interface{}) (n int, err error) {
	if !flag { return }; log.Printf(text+format, a...); return
}
func (r *R) killed() bool { return atomic.LoadInt32(&r.dead) == 1 }
func (r *R) debug(s string) {
	if r.killed() || level() == 0 { return }; since := time.Since(start); DPrintf(s, since, r.me)
}
func level() int { if bad() { log.Fatal() }; return 1 }
func (r *R) elect() { r.term++ }
`

func TestOnlyAReadThatCanReachTheServerIsAUse(t *testing.T) {
	for code, want := range map[string]string{
		"r.debug(text)": "",
		"text = fmt.Sprint(r.me); start = time.Now()":   "",
		"once.Do(func() { start = time.Now() })":        "",
		"if !flag { flag = true; log.SetPrefix(text) }": "",
		"table[r.me]++":                          "",
		"r.text = r.start":                       "",
		"text := 1; r.id = text":                 "",
		"r.debug(fmt.Sprintf(`%p`, &r.mu))":      "",
		"text += `x`; r.id = text":               "text",
		"id := len(table); r.id = id":            "table",
		"if flag { return }":                     "flag",
		"if r.ok { } else if flag { r.elect() }": "flag",
		"switch r.id { case text: r.elect() }":   "text",
		"select { case r.id = <-ids: }":          "ids",
		"once.Do(r.elect)":                       "once",
		"table.Decode(&r.id)":                    "table",
		"if flag { panic(1) }":                   "flag",
		"go func() { r.id = other.Next }()":      "Next",
		"r.id = os.Getenv(`N`)":                  environment,
		"r.id = fmt.Sprintf(`%p`, r)":            addresses,
		"r.id = uintptr(unsafe.Pointer(r))":      addresses,
	} {
		source := declarations + "func (r *R) f() { r.elect(); " + code + " }"
		var files []*ast.File
		for _, text := range []string{source, "package p; var flag, text, start, once, table, ids, Next T"} {
			file, err := parser.ParseFile(token.NewFileSet(), "", text, 0)
			if err != nil {
				t.Fatal(err)
			}
			files = append(files, file)
		}
		var p pass
		p.survey(files)
		var names []string
		for _, match := range regexp.MustCompile(`Uses\(\d+, "(.*?)"`).FindAllStringSubmatch(p.rewrite(source, false), -1) {
			names = append(names, match[1])
		}
		if got := strings.Join(names, " "); got != want {
			t.Errorf("%s uses %q instead of %q", code, got, want)
		}
	}
}
