package main

import (
	"go/ast"
	"go/token"
	"go/types"
	"path"
	"slices"
	"strings"
)

const mapHooks = "lockstepMaps"

// hookMaps returns the files that need the hooks of bridge/maps.go, on the same lines. These hooks go into the program
// that earns points. So an access gets one only if nothing can synchronize between the two.
//
// The hooks are generic, and may need a later language than the solution's. If its own code does too, nothing gets a
// hook, and the compiler reports that error.
func hookMaps(sources map[string]string, language string) map[string]string {
	p, files := parse(sources, language)
	rewritten := map[string]string{}
	for name, file := range files {
		folder := path.Dir(name)
		if !strings.HasPrefix(name, "solution/") || strings.HasPrefix(path.Base(name), "lockstep_") {
			continue
		}
		if _, err := p.Import(folder); err != nil {
			continue
		}
		r := &mapRewriter{rewriter: rewriter{Info: p.Info, file: file, source: sources[name]}}
		if r.statements(); len(r.edits) > 0 {
			r.insert(r.file.Name.End(), `; import %s "lockstep/bridge"`, mapHooks)
			rewritten[name] = r.edited()
		}
	}
	if *p.needsLaterLanguage {
		return nil
	}
	return rewritten
}

type mapRewriter struct{ rewriter }

func (r *mapRewriter) statements() {
	// The statements that may be followed by another one.
	listed := map[ast.Node]bool{}
	var visit func(ast.Node) bool
	visit = func(node ast.Node) bool {
		var list []ast.Stmt
		switch n := node.(type) {
		case *ast.BlockStmt:
			list = n.List
		case *ast.CaseClause:
			list = n.Body
		case *ast.CommClause:
			list = n.Body
		case *ast.RangeStmt:
			if is[*types.Map](r.typeOf(n.X)) {
				r.before("IteratesMap", n.X)
			}
			visit(n.X)
			ast.Inspect(n.Body, visit)
			return false
		case ast.Expr, *ast.ValueSpec, *ast.AssignStmt, *ast.IncDecStmt, *ast.ExprStmt, *ast.SendStmt, *ast.ReturnStmt,
			*ast.GoStmt, *ast.DeferStmt:
			r.accesses(n, listed[n], visit)
			return false
		}
		for _, statement := range list {
			listed[statement] = true
		}
		return true
	}
	ast.Inspect(r.file, visit)
}

// accesses hooks a statement or an expression that is evaluated as a whole.
func (r *mapRewriter) accesses(whole ast.Node, isListed bool, visit func(ast.Node) bool) {
	var targets []ast.Expr
	switch s := whole.(type) {
	case *ast.AssignStmt:
		targets = s.Lhs
	case *ast.IncDecStmt:
		targets = []ast.Expr{s.X}
	}
	// Go may put an access off until the calls and receives to its right have returned, and those may take a lock.
	isImmediate := func(table ast.Expr) bool { return r.lastWait(whole) < table.End() }
	ast.Inspect(whole, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.FuncLit:
			ast.Inspect(n.Body, visit)
			return false
		case *ast.CallExpr:
			// With go or defer, the change comes later.
			name := r.builtin(n)
			if is[*ast.ExprStmt](whole) && (name == "delete" || name == "clear") && len(n.Args) > 0 &&
				is[*types.Map](r.typeOf(n.Args[0])) && isImmediate(n.Args[0]) {
				r.before("WritesMap", n.Args[0])
			}
		case *ast.IndexExpr:
			table := r.mapOf(n)
			isWrite := slices.ContainsFunc(targets, func(target ast.Expr) bool { return ast.Unparen(target) == n })
			switch {
			case table == nil:
			case isImmediate(table) && isWrite:
				r.before("WritesMap", table)
			case isImmediate(table):
				r.before("ReadsMap", table)
			case !isWrite && r.lastWait(whole) < n.End() && r.isCall(n.Index) && r.isRepeatable(table):
				r.insert(n.Index.Pos(), "%s.ReadsMapAt(", mapHooks)
				r.insert(n.Index.End(), ", %q, %s)", r.nameOf(table), r.text(table))
			case isWrite && isListed && len(targets) == 1 && r.isRepeatable(table):
				r.insert(whole.End(), "; %s.WritesMap(%q, %s)", mapHooks, r.nameOf(table), r.text(table))
			}
		}
		return true
	})
}

func (r *mapRewriter) before(hook string, table ast.Expr) {
	r.insert(table.Pos(), "%s.%s(%q, ", mapHooks, hook, r.nameOf(table))
	r.insert(table.End(), ")")
}

// isCall reports whether an expression is a call with a typed result, which a generic hook can pass on.
func (r *mapRewriter) isCall(e ast.Expr) bool {
	call, ok := e.(*ast.CallExpr)
	return ok && r.builtin(call) == ""
}

// isRepeatable reports whether a second evaluation adds neither a side effect nor a line.
func (r *mapRewriter) isRepeatable(e ast.Expr) bool {
	return !r.mayBlock(e) && !strings.Contains(r.text(e), "\n")
}

// lastWait returns where the last call or receive in a node begins.
func (r *mapRewriter) lastWait(root ast.Node) (at token.Pos) {
	ast.Inspect(root, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.UnaryExpr:
			if n.Op == token.ARROW {
				at = max(at, n.Pos())
			}
		case *ast.CallExpr:
			if r.builtin(n) == "" && !r.Types[n.Fun].IsType() {
				at = max(at, n.Pos())
			}
		}
		return !is[*ast.FuncLit](node)
	})
	return at
}
