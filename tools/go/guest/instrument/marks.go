package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"
)

// marker adds the marks that tell a recorded run what the code does; see bridge.Marks. Like pass, it moves no line.
type marker struct {
	pass
	name      string
	positions *token.FileSet
	// The file, line and kind of each mark that has a number, separated by spaces. A send adds its channel, and a write adds
	// the lines of its function.
	sites []string
	// The first and last line of the function that is being marked, as in 12-30.
	lines string
}

const marks = "lockstepMarks"

// The built-in functions, methods and packages that can change a variable without being given its address.
var mutators = strings.Fields("delete clear copy Store Swap CompareAndSwap Add And Or atomic sort slices maps")

func (m *marker) mark(name, source string) string {
	m.name, m.positions, m.edits = name, token.NewFileSet(), nil
	file, err := parser.ParseFile(m.positions, "", source, parser.SkipObjectResolution)
	if m.file = file; err != nil {
		return source
	}
	for node := range ast.Preorder(file) {
		if f, ok := node.(*ast.FuncLit); ok {
			m.markFunction(f.Type, f.Body, false)
		} else if f, ok := node.(*ast.FuncDecl); ok && f.Body != nil {
			m.markFunction(f.Type, f.Body, f.Recv != nil && f.Name.IsExported() && f.Type.Params.NumFields() == 2)
		}
	}
	if m.edits != nil {
		m.insert(file.Name.End(), `; import %s "lockstep/bridge"`, marks)
	}
	return m.edited(source)
}

// add inserts a mark that stands for the line of a node.
func (m *marker) add(at token.Pos, kind string, node ast.Node) {
	m.sites = append(m.sites, fmt.Sprint(m.name, " ", m.lineAt(node.Pos()), " ", kind))
	m.store(at, len(m.sites))
}

func (m *marker) lineAt(at token.Pos) int {
	return m.positions.PositionFor(at, false).Line
}

func (m *marker) store(at token.Pos, number int) {
	m.insert(at, "; %s.Marks[%d] = %[1]s.Mark + %[3]d; ", marks, len(m.edits)%256, number)
}

func (m *marker) markFunction(signature *ast.FuncType, body *ast.BlockStmt, mayBeHandler bool) {
	m.lines = fmt.Sprint(m.lineAt(signature.Pos()), "-", m.lineAt(body.End()))
	// If a function only computes a value or prints, an early return leaves nothing undone.
	acts := mayBeHandler || contains(body, isAction) && !contains(signature, is[*ast.Ellipsis])
	var optional []*ast.IfStmt
	ast.Inspect(body, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.ReturnStmt:
			if mayBeHandler {
				m.add(n.Pos(), "return", n)
			}
		case *ast.IfStmt:
			works := contains(n.Body, isAction) && !is[*ast.BranchStmt](lastOf(n.Body)) && !mentions(n.Cond, "me")
			if acts && n.Else == nil && (works || contains(n.Body, mayWrite)) && !is[*ast.ReturnStmt](lastOf(n.Body)) {
				optional = append(optional, n)
			}
			// A loop may skip a branch in one round and take it in another, so the host must see both.
			if slices.Contains(optional, n) || acts && isJump(lastOf(n.Else)) {
				m.add(n.Body.Lbrace+1, "take", n.Cond)
			}
			for i, branch := range []ast.Stmt{n.Body, n.Else} {
				last := lastOf(branch)
				// Every loop over the peers skips the server itself, which MIT's skeleton calls me.
				givesUp := is[*ast.BranchStmt](last) && !mentions(n.Cond, "me") && !contains(branch, mayWrite)
				if acts && (is[*ast.ReturnStmt](last) || givesUp) {
					m.add(last.Pos(), []string{"leave", "skip"}[i], n.Cond)
				}
			}
		case *ast.CommClause:
			m.after(n.Comm, n.Colon+1)
		}
		for _, statement := range statementsOf(node) {
			m.markStatement(statement)
		}
		return !is[*ast.FuncLit](node)
	})
	// These come last, because the marks of a branch's last statement may have the same position.
	for _, n := range optional {
		m.insert(n.Body.Rbrace, "} else {")
		m.add(n.Body.Rbrace, "skip", n.Cond)
	}
	if last := lastOf(body); mayBeHandler && signature.Results.NumFields() == 0 && last != nil {
		// The head of a switch or a loop isn't where the handler ends.
		if contains(last, is[*ast.BlockStmt]) {
			last = &ast.EmptyStmt{Semicolon: body.Rbrace}
		}
		m.add(body.Rbrace, "return", last)
	}
}

// markStatement puts marks around a statement that may write. The one before it keeps earlier changes off its line.
func (m *marker) markStatement(statement ast.Stmt) {
	around := func(part ast.Node, ends ...token.Pos) {
		if contains(part, mayWrite) {
			m.store(statement.Pos(), 0)
		}
		for _, end := range ends {
			m.after(part, end)
		}
	}
	// A function with results must still end in a terminating statement, so no mark may follow one.
	switch s := withoutLabels(statement).(type) {
	case *ast.AssignStmt, *ast.IncDecStmt, *ast.SendStmt:
		around(s, s.End())
	case *ast.ExprStmt:
		if calledName(s.X) != "panic" {
			around(s, s.End())
		}
	case *ast.ForStmt:
		ends := []token.Pos{s.Body.Lbrace + 1}
		if s.Cond != nil {
			ends = append(ends, s.End())
		}
		around(s.Init, ends...)
		around(s.Post, ends...)
	case *ast.IfStmt:
		around(s.Init, branchesOf(s)...)
		around(s.Cond, branchesOf(s)...)
	}
}

// branchesOf returns the places at which the code can go on after the head of an if.
func branchesOf(s *ast.IfStmt) []token.Pos {
	places := []token.Pos{s.Body.Lbrace + 1}
	switch next := s.Else.(type) {
	case nil:
		return append(places, s.End())
	case *ast.IfStmt:
		// If the next head writes too, we can't tell whose change we see.
		if contains(next.Init, mayWrite) || contains(next.Cond, mayWrite) {
			return places
		}
		return append(places, branchesOf(next)...)
	default:
		return append(places, next.Pos()+1)
	}
}

// after marks a place at which a send or a write is complete.
func (m *marker) after(node ast.Node, at token.Pos) {
	if send, ok := node.(*ast.SendStmt); ok {
		m.add(at, "send "+nameOf(send.Chan), send)
	} else if contains(node, mayWrite) {
		m.add(at, "write "+m.lines, node)
	}
}

// mayWrite reports whether a node may change a field, an element or an entry. The host finds out if it did.
func mayWrite(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.AssignStmt:
		return slices.ContainsFunc(n.Lhs, func(target ast.Expr) bool { return !is[*ast.Ident](target) })
	case *ast.IncDecStmt:
		return !is[*ast.Ident](n.X)
	case *ast.CallExpr:
		name := nameOf(n.Fun)
		method, ok := n.Fun.(*ast.SelectorExpr)
		isKnown := slices.Contains(mutators, name) || ok && slices.Contains(mutators, nameOf(method.X))
		return !strings.HasPrefix(name, "Load") && (isKnown || slices.ContainsFunc(n.Args, isAddressOfField))
	}
	return false
}

func isJump(node ast.Node) bool {
	return is[*ast.ReturnStmt](node) || is[*ast.BranchStmt](node)
}

func isAddressOfField(expression ast.Expr) bool {
	unary, ok := expression.(*ast.UnaryExpr)
	return ok && unary.Op == token.AND && (is[*ast.SelectorExpr](unary.X) || is[*ast.IndexExpr](unary.X))
}

func isAction(node ast.Node) bool {
	if s, ok := node.(*ast.ExprStmt); ok {
		return !slices.Contains([]string{"panic", "Turn", "Enter", "Gap", "Uses", "Lock", "RLock"}, calledName(s.X))
	}
	return is[*ast.SendStmt](node) || mayWrite(node)
}
