package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
)

// value reports the accesses of an expression that is evaluated.
func (r *rewriter) value(e ast.Expr) {
	if e != nil && r.Types[e].Value == nil && !r.Types[e].IsType() {
		r.variable("Reads", e)
	}
}

// target reports the accesses of an expression that is assigned to.
func (r *rewriter) target(e ast.Expr) {
	if table := r.mapOf(e); table != nil {
		r.table("WritesMap", table)
		r.value(ast.Unparen(e).(*ast.IndexExpr).Index)
	} else {
		r.variable("Writes", e)
	}
}

func (r *rewriter) variable(kind string, e ast.Expr) {
	r.wrap(e, r.isShared(e), fmt.Sprintf("(*%s.Variable(%[1]s.%s, %q, &", hooks, kind, r.nameOf(e)), r.operands, "))")
}

func (r *rewriter) table(kind string, e ast.Expr) {
	r.wrap(e, true, fmt.Sprintf("%s.Map(%[1]s.%s, %q, ", hooks, kind, r.nameOfElements(e)), r.value, ")")
}

func (r *rewriter) wrap(e ast.Expr, isWanted bool, before string, inside func(ast.Expr), after string) {
	if !isWanted || e.End() <= r.quietUntil {
		inside(e)
		return
	}
	r.insert(e.Pos(), "%s", before)
	inside(e)
	r.insert(e.End(), "%s", after)
}

// mapOf returns the m of m[key].
func (r *rewriter) mapOf(e ast.Expr) ast.Expr {
	if index, ok := ast.Unparen(e).(*ast.IndexExpr); ok && is[*types.Map](r.typeOf(index.X)) {
		return index.X
	}
	return nil
}

// header is value for something that is indexed or measured. That doesn't read an array.
func (r *rewriter) header(e ast.Expr) {
	if is[*types.Array](r.typeOf(e)) || r.isUnknown(e) {
		r.operands(e)
	} else {
		r.value(e)
	}
}

// operands reports the accesses that find an expression's variable, or that compute its value if it has none.
func (r *rewriter) operands(e ast.Expr) {
	switch e := e.(type) {
	case *ast.ParenExpr:
		r.operands(e.X)
	case *ast.SelectorExpr:
		r.selector(e)
	case *ast.IndexExpr:
		if r.mapOf(e) != nil {
			r.table("ReadsMap", e.X)
		} else {
			r.header(e.X)
		}
		r.value(e.Index)
	case *ast.SliceExpr:
		r.header(e.X)
		r.values(e.Low, e.High, e.Max)
	case *ast.UnaryExpr:
		if e.Op == token.AND {
			r.operands(e.X)
		} else {
			r.value(e.X)
		}
	case *ast.StarExpr:
		r.value(e.X)
	case *ast.TypeAssertExpr:
		r.value(e.X)
	case *ast.BinaryExpr:
		r.values(e.X, e.Y)
	case *ast.KeyValueExpr:
		r.values(e.Key, e.Value)
	case *ast.CompositeLit:
		r.values(e.Elts...)
	case *ast.FuncLit:
		r.function(e.Body)
	case *ast.CallExpr:
		r.call(e)
	}
}

func (r *rewriter) values(all ...ast.Expr) {
	for _, e := range all {
		r.value(e)
	}
}

func (r *rewriter) selector(e *ast.SelectorExpr) {
	t, selection := r.typeOf(e.X), r.Selections[e]
	// A method with a value receiver gets a copy.
	isCopied := selection != nil && selection.Kind() == types.MethodVal && len(selection.Index()) == 1 &&
		!is[*types.Pointer](types.Unalias(selection.Obj().(*types.Func).Signature().Recv().Type()))
	switch {
	case r.isUnknown(e.X):
		r.wrap(e.X, r.isShared(e.X), fmt.Sprintf("(*%s.Operand(%q, &", hooks, r.nameOf(e.X)), r.operands, "))")
	case isCopied && is[*types.Pointer](t):
		r.wrap(e.X, true, fmt.Sprintf("%s.Variable(%[1]s.Reads, %q, ", hooks, "*"+r.nameOf(e.X)), r.value, ")")
	case isCopied || is[*types.Pointer](t) || is[*types.Interface](t):
		r.value(e.X)
	default:
		r.operands(e.X)
	}
}

func (r *rewriter) call(e *ast.CallExpr) {
	name := r.builtin(e)
	if name == "" || len(e.Args) == 0 {
		r.plainCall(e)
		return
	}
	first := e.Args[0]
	slice, isSlice := r.typeOf(first).(*types.Slice)
	switch isMap := is[*types.Map](r.typeOf(first)); {
	case isMap && name == "len":
		r.table("Reads", first)
	case isMap && (name == "delete" || name == "clear"):
		r.table("WritesMap", first)
	case name == "len" || name == "cap":
		r.header(first)
	case isSlice && len(e.Args) > 1 && (name == "append" || name == "copy") && !r.mayCopyString(e, slice):
		method := map[string]string{"append": ").Append(", "copy": ").Copy("}[name]
		names := fmt.Sprintf("%q, %q, ", r.nameOfElements(first), r.nameOfElements(e.Args[1]))
		r.replace(e.Pos(), e.Lparen+1, hooks+".Onto("+names)
		r.value(first)
		r.replace(first.End(), e.Args[1].Pos(), method)
	default:
		r.value(first)
	}
	r.values(e.Args[1:]...)
}

// Only the built-in append and copy take a string for a slice of bytes.
func (r *rewriter) mayCopyString(e *ast.CallExpr, target *types.Slice) bool {
	return types.Identical(target.Elem().Underlying(), types.Typ[types.Byte]) && !is[*types.Slice](r.typeOf(e.Args[1]))
}

func (r *rewriter) plainCall(e *ast.CallExpr) {
	r.value(e.Fun)
	r.values(e.Args...)
}
