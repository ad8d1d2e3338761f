package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

func (r *rewriter) declarations() {
	r.findShared()
	ast.Inspect(r.file, func(node ast.Node) bool {
		if body, ok := node.(*ast.BlockStmt); ok {
			r.function(body)
			return false
		}
		return true
	})
}

func (r *rewriter) function(body *ast.BlockStmt) {
	outer := r.ranges
	r.ranges = len(r.edits)
	r.insert(body.Lbrace+1, "")
	// The statements that may be followed by another one.
	listed := map[ast.Stmt]bool{}
	list := func(statements []ast.Stmt) {
		for _, statement := range statements {
			listed[statement] = true
		}
	}
	var visit func(ast.Node) bool
	visit = func(node ast.Node) bool {
		switch node.(type) {
		case ast.Expr, *ast.AssignStmt, *ast.ReturnStmt, *ast.SendStmt:
			receive, _ := r.lastReceive(node)
			r.quietUntil = max(r.quietUntil, receive)
		}
		switch n := node.(type) {
		case ast.Expr:
			r.value(n)
		case *ast.BlockStmt:
			list(n.List)
			return true
		case *ast.CaseClause:
			list(n.Body)
			return true
		case *ast.CommClause:
			list(n.Body)
			return true
		case *ast.AssignStmt:
			r.assignment(n, listed[n])
		case *ast.IncDecStmt:
			r.target(n.X)
		case *ast.RangeStmt:
			r.loop(n)
			ast.Inspect(n.Body, visit)
		case *ast.GoStmt:
			r.plainCall(n.Call)
		case *ast.DeferStmt:
			r.plainCall(n.Call)
		case *ast.ExprStmt:
			visit(n.X)
			if lock := lockOf(n.X); lock != nil && listed[n] {
				r.insert(n.End(), "; %s.NameLock(%q)", hooks, types.ExprString(lock))
			}
		case *ast.ValueSpec:
			for _, value := range n.Values {
				visit(value)
			}
		default:
			return true
		}
		return false
	}
	ast.Inspect(body, visit)
	r.ranges = outer
}

// lockOf returns the x of x.Lock() or x.RLock(). That only names a lock in reports.
func lockOf(e ast.Expr) ast.Expr {
	if call, ok := e.(*ast.CallExpr); ok {
		if method, ok := call.Fun.(*ast.SelectorExpr); ok && (method.Sel.Name == "Lock" || method.Sel.Name == "RLock") {
			return method.X
		}
	}
	return nil
}

// A call on the right may synchronize before the write happens. Such a write is reported afterwards, or not at all.
func (r *rewriter) assignment(s *ast.AssignStmt, isListed bool) {
	isLate := s.Tok == token.DEFINE || r.quietUntil > s.Pos() || slices.ContainsFunc(s.Rhs, r.mayBlock)
	for _, target := range s.Lhs {
		if isLate {
			r.operands(target)
		} else {
			r.target(target)
		}
	}
	for _, value := range s.Rhs {
		r.value(value)
	}
	for _, target := range s.Lhs {
		// The statement may have changed what the target means, as in i, list[i] = f().
		isChanged := func(other ast.Expr) bool { return other != target && r.mentions(target, other) }
		if isLate && isListed && !r.isDeclared(target) && !slices.ContainsFunc(s.Lhs, isChanged) {
			r.insert(s.End(), "%s", r.written(target))
		}
	}
}

func (r *rewriter) mentions(whole, part ast.Expr) bool {
	for node := range ast.Preorder(whole) {
		if r.text(node) == r.text(part) {
			return true
		}
	}
	return false
}

// written returns a statement that reports a write, unless it would repeat a side effect or add a line.
func (r *rewriter) written(target ast.Expr) string {
	evaluated, format := target, "; %s.Variable(%[1]s.Writes, %q, &%s)"
	if table := r.mapOf(target); table != nil {
		evaluated, format = table, "; %s.Map(%[1]s.WritesMap, %q, %s)"
	} else if !r.isShared(target) {
		return ""
	}
	if r.mayBlock(evaluated) || strings.Contains(r.text(evaluated), "\n") {
		return ""
	}
	return fmt.Sprintf(format, hooks, r.nameOf(target), r.text(evaluated))
}

func (r *rewriter) loop(s *ast.RangeStmt) {
	readsElements := s.Value != nil && r.text(s.Value) != "_"
	start := s.Body.Lbrace + 1
	switch t := r.typeOf(s.X); {
	case is[*types.Map](t):
		r.table("ReadsMap", s.X)
	case is[*types.Slice](t) && readsElements:
		state := fmt.Sprintf("lockstepRange%d", len(r.edits))
		r.edits[r.ranges].text += fmt.Sprintf("var %s %s.Range; ", state, hooks)
		r.insert(s.X.Pos(), "%s.Over(&%s, ", hooks, state)
		r.value(s.X)
		r.insert(s.X.End(), ")")
		r.insert(start, "%s.Next(%q); ", state, r.nameOfElements(s.X))
	case readsElements:
		r.value(s.X)
	default:
		r.header(s.X)
	}
	// Before Go 1.22, all iterations share their variables.
	for _, variable := range []ast.Expr{s.Key, s.Value} {
		if is[*ast.Ident](variable) {
			r.insert(start, "%s; ", r.written(variable))
		}
	}
}
