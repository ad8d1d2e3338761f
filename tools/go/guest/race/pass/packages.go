// Command pass inserts the calls of package race into a solution, or only the hooks for maps. It runs as
// WebAssembly, like package instrument.
//
// It knows the types of the solution, but not those of other packages, because loading them would take seconds. Where a
// type is unknown, it reports no more than is certain.
package main

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"path"
	"slices"
	"strings"
)

const hooks = "lockstepRace"

var replacedImports = map[string]string{`"sync"`: `"lockstep/race/sync"`, `"sync/atomic"`: `"lockstep/race/atomic"`}

type program struct {
	positions *token.FileSet
	folders   map[string][]*ast.File
	packages  map[string]*types.Package
	// A version such as go1.15, and whether the code uses a feature that it lacks.
	language           string
	needsLaterLanguage *bool
	*types.Info
}

// parse reads the files that have no syntax error. An empty language allows all that Go has.
func parse(sources map[string]string, language string) (program, map[string]*ast.File) {
	folders, packages := map[string][]*ast.File{}, map[string]*types.Package{}
	p := program{token.NewFileSet(), folders, packages, language, new(bool), &types.Info{
		Types:      map[ast.Expr]types.TypeAndValue{},
		Defs:       map[*ast.Ident]types.Object{},
		Uses:       map[*ast.Ident]types.Object{},
		Selections: map[*ast.SelectorExpr]*types.Selection{},
	}}
	files := map[string]*ast.File{}
	for _, name := range slices.Sorted(maps.Keys(sources)) {
		if file, err := parser.ParseFile(p.positions, name, sources[name], parser.SkipObjectResolution); err == nil {
			files[name] = file
			p.folders[path.Dir(name)] = append(p.folders[path.Dir(name)], file)
		}
	}
	return p, files
}

// rewrite returns the solution's files with their hooks, on the same lines. Libraries get only our sync and atomic.
func rewrite(sources map[string]string) map[string]string {
	p, files := parse(sources, "")
	rewritten := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if !strings.HasPrefix(name, "solution/") {
			continue
		}
		r := rewriter{Info: p.Info, file: files[name], source: sources[name]}
		if _, err := p.Import(path.Dir(name)); err == nil && !strings.HasPrefix(path.Base(name), "lockstep_") {
			r.declarations()
		}
		for _, spec := range r.file.Imports {
			if ours, ok := replacedImports[spec.Path.Value]; ok {
				r.replace(spec.Path.Pos(), spec.Path.End(), ours)
			}
		}
		rewritten[name] = r.result()
	}
	return rewritten
}

// Import checks a package, and ignores the errors that unknown types cause.
func (p program) Import(imported string) (*types.Package, error) {
	folder := strings.TrimPrefix(imported, "lockstep/")
	if p.folders[folder] == nil || strings.Contains(folder, "/vendored/") {
		return nil, errors.ErrUnsupported
	}
	if p.packages[folder] == nil {
		config := types.Config{Importer: p, GoVersion: p.language, Error: func(err error) {
			*p.needsLaterLanguage = *p.needsLaterLanguage || strings.Contains(err.Error(), "requires go1.")
		}}
		p.packages[folder] = types.NewPackage(imported, "")
		types.NewChecker(&config, p.positions, p.packages[folder], p.Info).Files(p.folders[folder])
	}
	return p.packages[folder], nil
}

type edit struct {
	from, to token.Pos
	text     string
}

// rewriter rewrites one file.
type rewriter struct {
	*types.Info
	file   *ast.File
	source string
	edits  []edit
	// The local variables that another goroutine may access.
	shared map[types.Object]bool
	// The index of the edit that declares the current function's race.Range variables.
	ranges int
	// Go may read an operand before or after a receive in the same statement. So no read up to here is reported.
	quietUntil token.Pos
}

func (r *rewriter) insert(at token.Pos, format string, values ...any) {
	r.edits = append(r.edits, edit{at, at, fmt.Sprintf(format, values...)})
}

// replace keeps the line breaks, so text must be able to end a line.
func (r *rewriter) replace(from, to token.Pos, text string) {
	r.edits = append(r.edits, edit{from, to, text + strings.Repeat("\n", strings.Count(r.between(from, to), "\n"))})
}

func (r *rewriter) between(from, to token.Pos) string {
	return r.source[from-r.file.FileStart : to-r.file.FileStart]
}

func (r *rewriter) text(node ast.Node) string { return r.between(node.Pos(), node.End()) }

func (r *rewriter) result() string {
	if slices.ContainsFunc(r.edits, func(e edit) bool { return strings.Contains(e.text, hooks) }) {
		r.insert(r.file.Name.End(), `; import %s "lockstep/race"`, hooks)
	}
	return r.edited()
}

func (r *rewriter) edited() string {
	slices.SortStableFunc(r.edits, func(a, b edit) int { return int(a.from - b.from) })
	var result strings.Builder
	done := r.file.FileStart
	for _, e := range r.edits {
		result.WriteString(r.between(done, e.from) + e.text)
		done = e.to
	}
	return result.String() + r.between(done, r.file.FileEnd)
}
