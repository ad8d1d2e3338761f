//go:build wasip1

// Command instrument inserts the hooks of package bridge into the Go files in the current folder. It runs as WebAssembly
// on an in-memory file system; see src/build/instrument.ts.
package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"strings"
)

func main() {}

// rewriteAll expects files that are named after their number. Those of libraries have a name that starts with "v".
// It also writes a copy of each with marks, and the list of their sites.
//
//go:wasmexport step
func rewriteAll() {
	entries, err := os.ReadDir(".")
	must(err)
	var p pass
	var m marker
	p.survey(parseOwn(entries))
	for _, entry := range entries {
		name := entry.Name()
		source, err := os.ReadFile(name)
		must(err)
		text := p.rewrite(string(source), name[0] == 'v')
		must(os.WriteFile(name, []byte(text), 0o644))
		if name[0] != 'v' {
			text = m.mark(name, text)
		}
		must(os.WriteFile(name+".marked", []byte(text), 0o644))
	}
	must(os.WriteFile("sites", []byte(strings.Join(m.sites, "\n")), 0o644))
}

// parseOwn leaves out libraries, and files with a syntax error.
func parseOwn(entries []os.DirEntry) (files []*ast.File) {
	for _, entry := range entries {
		if entry.Name()[0] == 'v' {
			continue
		}
		if file, err := parser.ParseFile(token.NewFileSet(), entry.Name(), nil, 0); err == nil {
			files = append(files, file)
		}
	}
	return files
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
