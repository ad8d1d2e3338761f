package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"slices"
	"strconv"
	"strings"
)

// pass rewrites the files of one solution. No edit adds a line, so stack traces keep their numbers. Variables are declared
// only at the start of a function, and no block is added, so labels and jumps stay valid.
type pass struct {
	// Numbers the loops and the calls of Lock.
	loops, locks int
	file         *ast.File
	// The paths of the file's imports, by their names.
	imports map[string]string
	edits   []edit
	// By their names in any package: the global variables, and whether a function does more than print and return.
	variables, hasEffect map[string]bool
	// The local variables that registerCaptured has found.
	captured map[*ast.Object]bool
	quiet    map[ast.Stmt]bool
	// Numbers the names that bridge.Uses gets.
	used []string
}

type edit struct {
	from, to token.Pos
	text     string
}

const hooks = "lockstepHooks"

// rewrite returns a file with its hooks. A library gets only our gob. A syntax error is left for the compiler to report.
func (p *pass) rewrite(source string, isLibrary bool) string {
	file, err := parser.ParseFile(token.NewFileSet(), "", source, 0)
	if err != nil {
		return source
	}
	p.open(file)
	before := len(p.edits)
	if !isLibrary {
		p.walk(file, nil)
		p.reportUses()
		p.registerGlobals()
	}
	if len(p.edits) > before {
		p.insert(file.Name.End(), `; import %s "lockstep/bridge"`, hooks)
	}
	if strings.Contains(source, "LoadLocation") {
		p.insert(file.Name.End(), `; import _ "time/tzdata"`)
	}
	return p.edited(source)
}

func (p *pass) open(file *ast.File) {
	p.file, p.imports, p.edits = file, map[string]string{}, nil
	p.captured, p.quiet = map[*ast.Object]bool{}, map[ast.Stmt]bool{}
	p.readImports()
}

func (p *pass) edited(source string) string {
	slices.SortStableFunc(p.edits, func(a, b edit) int { return int(a.from - b.from) })
	var result strings.Builder
	done := token.Pos(0)
	for _, e := range p.edits {
		result.WriteString(source[done:e.from-p.file.FileStart] + e.text)
		done = e.to - p.file.FileStart
	}
	return result.String() + source[done:]
}

func (p *pass) insert(at token.Pos, format string, values ...any) {
	p.edits = append(p.edits, edit{at, at, fmt.Sprintf(format, values...)})
}

func (p *pass) readImports() {
	for _, spec := range p.file.Imports {
		imported, _ := strconv.Unquote(spec.Path.Value)
		name := path.Base(strings.TrimSuffix(imported, "/v2"))
		if spec.Name != nil {
			name = spec.Name.Name
		}
		if p.imports[name] = imported; imported == "encoding/gob" {
			p.edits = append(p.edits, edit{spec.Path.Pos(), spec.Path.End(), `"lockstep/gob"`})
		}
	}
}

// walk visits a file or the body of a function. newLoop declares a bridge.Loop in that function, and returns its name.
func (p *pass) walk(root ast.Node, newLoop func() string) {
	// The end of the latest assignment to a global variable.
	var globalUntil token.Pos
	ast.Inspect(root, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.FuncDecl:
			p.function(n.Body)
			return false
		case *ast.FuncLit:
			p.function(n.Body)
			return false
		case *ast.AssignStmt:
			if slices.ContainsFunc(n.Lhs, p.isGlobal) {
				globalUntil = n.End()
			}
		case *ast.CallExpr:
			p.seed(n, n.Pos() < globalUntil)
		}
		for _, statement := range statementsOf(node) {
			p.statement(statement, newLoop)
		}
		p.assertion(node)
		return true
	})
}

func (p *pass) function(body *ast.BlockStmt) {
	if body == nil {
		return
	}
	// The declarations must come before any hook at the same position.
	slot := len(p.edits)
	p.insert(body.Lbrace+1, "")
	p.walk(body, func() string {
		p.loops++
		name := fmt.Sprintf("lockstepLoop%d", p.loops)
		p.edits[slot].text += fmt.Sprintf("var %s %s.Loop; ", name, hooks)
		return name
	})
	if len(p.edits) == slot+1 {
		p.edits = p.edits[:slot]
	}
}

func (p *pass) statement(statement ast.Stmt, newLoop func() string) {
	// A label must stay next to its loop, switch or select.
	beforeLabels := statement.Pos()
	statement = withoutLabels(statement)
	p.registerCaptured(statement, beforeLabels)
	switch s := statement.(type) {
	case *ast.CaseClause, *ast.CommClause:
		return
	case *ast.RangeStmt:
		p.insert(s.Body.Lbrace+1, "%s.Turn(); ", hooks)
	case *ast.ForStmt:
		counter := hooks
		if !isCounted(s) {
			counter = newLoop()
			p.insert(beforeLabels, "%s.Enter(); ", counter)
		}
		p.insert(s.Body.Lbrace+1, "%s.Turn(); ", counter)
	case *ast.BranchStmt:
		if s.Tok == token.GOTO && s.Label != nil && s.Label.Obj != nil && s.Label.Obj.Pos() < s.Pos() {
			p.insert(s.Pos(), "%s.Turn(); ", newLoop())
		}
	case *ast.GoStmt:
		p.insert(s.Pos(), "%s.Spawning(); ", hooks)
	case *ast.ExprStmt:
		switch calledName(s.X) {
		case "Lock", "RLock":
			p.locks++
			p.insert(s.Pos(), "%s.Gap(%d); ", hooks, p.locks)
		case "Fatal", "Fatalf", "Fatalln", "Exit":
			p.insert(s.Pos(), "%s.Exiting(); ", hooks)
		}
	}
	var names []string
	for _, call := range ownCalls(statement) {
		if name := calledName(call); name == "recover" {
			p.insert(beforeLabels, "%s.Recovering(); ", hooks)
		} else if name == "Encode" && len(call.Args) == 1 {
			names = append(names, strconv.Quote(nameOf(call.Args[0])))
		}
	}
	if names != nil {
		p.insert(beforeLabels, "%s.Encoding(%s); ", hooks, strings.Join(names, ", "))
	}
}

// seed passes the seed of a new random generator through a hook.
func (p *pass) seed(call *ast.CallExpr, isGlobal bool) {
	selector, ok := call.Fun.(*ast.SelectorExpr)
	if !ok || !p.isGlobal(selector.X) {
		return
	}
	var hook string
	switch called := p.imports[nameOf(selector.X)] + "." + selector.Sel.Name; {
	case called == "math/rand.NewSource" && len(call.Args) == 1:
		hook = "Seed"
	case called == "math/rand/v2.NewPCG" && len(call.Args) == 2:
		hook = "UnsignedSeed"
	default:
		return
	}
	p.insert(call.Args[0].Pos(), "%s.%s(", hooks, hook)
	p.insert(call.Args[0].End(), ", %t)", isGlobal)
}

// isGlobal reports whether an expression is a name that no function declares.
func (p *pass) isGlobal(expression ast.Expr) bool {
	name, ok := expression.(*ast.Ident)
	return ok && name != nil && name.Name != "_" && (name.Obj == nil || name.Obj == p.file.Scope.Lookup(name.Name))
}
