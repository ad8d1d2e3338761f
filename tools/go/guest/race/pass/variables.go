package main

import (
	"go/ast"
	"go/token"
	"go/types"
)

// typeOf returns the underlying type, which may be invalid.
func (r *rewriter) typeOf(e ast.Expr) types.Type {
	if t := r.TypeOf(e); t != nil {
		return t.Underlying()
	}
	return types.Typ[types.Invalid]
}

func (r *rewriter) isUnknown(e ast.Expr) bool { return r.typeOf(e) == types.Typ[types.Invalid] }

func is[T any](value any) bool {
	_, ok := value.(T)
	return ok
}

// isShared reports whether an expression is a variable that another goroutine may access.
func (r *rewriter) isShared(e ast.Expr) bool {
	switch e := r.outermost(e).(type) {
	case *ast.Ident:
		v, ok := r.ObjectOf(e).(*types.Var)
		return ok && e.Name != "_" && (r.shared[v] || v.Pkg() != nil && v.Parent() == v.Pkg().Scope())
	case *ast.SelectorExpr:
		if selection := r.Selections[e]; selection != nil {
			return selection.Kind() == types.FieldVal
		}
		return r.isShared(e.Sel)
	case *ast.IndexExpr:
		return is[*types.Slice](r.typeOf(e.X)) || is[*types.Pointer](r.typeOf(e.X))
	case *ast.StarExpr:
		return r.Types[e].IsValue()
	}
	return false
}

// outermost returns the struct or array that contains an expression's value, without following any pointer.
func (r *rewriter) outermost(e ast.Expr) ast.Expr {
	switch e := e.(type) {
	case *ast.ParenExpr:
		return r.outermost(e.X)
	case *ast.SelectorExpr:
		if selection := r.Selections[e]; selection != nil && selection.Kind() == types.FieldVal && !selection.Indirect() {
			return r.outermost(e.X)
		}
	case *ast.IndexExpr:
		if is[*types.Array](r.typeOf(e.X)) {
			return r.outermost(e.X)
		}
	}
	return e
}

// findShared finds the local variables whose address is taken, and those that a closure uses and that can change.
func (r *rewriter) findShared() {
	r.shared = map[types.Object]bool{}
	captured, assigned := map[types.Object]bool{}, map[types.Object]bool{}
	mark := func(set map[types.Object]bool, e ast.Expr) {
		if name, ok := r.outermost(e).(*ast.Ident); ok {
			set[r.ObjectOf(name)] = true
		}
	}
	for node := range ast.Preorder(r.file) {
		switch n := node.(type) {
		case *ast.FuncLit:
			for inner := range ast.Preorder(n) {
				if name, ok := inner.(*ast.Ident); ok && r.Uses[name] != nil && r.Uses[name].Pos() < n.Pos() {
					mark(captured, name)
				}
			}
		case *ast.UnaryExpr:
			if n.Op == token.AND {
				mark(r.shared, n.X)
			}
		case *ast.AssignStmt:
			for _, target := range n.Lhs {
				if !r.isDeclared(target) {
					mark(assigned, target)
				}
			}
		case *ast.IncDecStmt:
			mark(assigned, n.X)
		case *ast.RangeStmt:
			mark(assigned, n.Key)
			mark(assigned, n.Value)
		}
	}
	for variable := range captured {
		r.shared[variable] = r.shared[variable] || assigned[variable]
	}
}

func (r *rewriter) isDeclared(e ast.Expr) bool {
	name, ok := e.(*ast.Ident)
	return ok && r.Uses[name] == nil
}

// nameOf returns a report's name for a variable, such as Raft.log[...] for rf.log[i].
func (r *rewriter) nameOf(e ast.Expr) string {
	switch e := ast.Unparen(e).(type) {
	case *ast.SelectorExpr:
		if selection := r.Selections[e]; selection != nil {
			owner := selection.Recv()
			if pointer, ok := owner.(*types.Pointer); ok {
				owner = pointer.Elem()
			}
			if named, ok := owner.(*types.Named); ok {
				return named.Obj().Name() + "." + e.Sel.Name
			}
		}
	case *ast.IndexExpr:
		return r.nameOfElements(e.X)
	case *ast.SliceExpr:
		return r.nameOf(e.X)
	}
	return types.ExprString(e)
}

func (r *rewriter) nameOfElements(e ast.Expr) string { return r.nameOf(e) + "[...]" }

// lastReceive returns the position of a node's last <-, and whether the node has a call or a receive.
func (r *rewriter) lastReceive(root ast.Node) (at token.Pos, mayBlock bool) {
	ast.Inspect(root, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.UnaryExpr:
			if n.Op == token.ARROW {
				at, mayBlock = n.Pos(), true
			}
		case *ast.CallExpr:
			mayBlock = mayBlock || r.builtin(n) == "" && !r.Types[n.Fun].IsType()
		}
		return !is[*ast.FuncLit](node)
	})
	return at, mayBlock
}

func (r *rewriter) mayBlock(e ast.Expr) bool {
	_, mayBlock := r.lastReceive(e)
	return mayBlock
}

// builtin returns the name of the built-in function that is called, if it is one.
func (r *rewriter) builtin(call *ast.CallExpr) string {
	if name, ok := call.Fun.(*ast.Ident); ok && is[*types.Builtin](r.Uses[name]) {
		return name.Name
	}
	return ""
}
