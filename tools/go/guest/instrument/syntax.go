package main

import (
	"go/ast"
	"go/token"
	"strings"
	"unicode"
)

// isCounted reports whether a loop advances a variable until its condition fails. Any other loop may be waiting.
func isCounted(loop *ast.ForStmt) bool {
	switch post := loop.Post.(type) {
	case *ast.IncDecStmt:
		return isBoundedBy(loop.Cond, nameOf(post.X))
	case *ast.AssignStmt:
		name := nameOf(post.Lhs[0])
		_, isArithmetic := post.Rhs[0].(*ast.BinaryExpr)
		return (post.Tok != token.ASSIGN || isArithmetic && mentions(post.Rhs[0], name)) && isBoundedBy(loop.Cond, name)
	}
	return false
}

// isBoundedBy reports whether each part of a condition compares the variable with something.
func isBoundedBy(condition ast.Expr, name string) bool {
	binary, ok := ast.Unparen(condition).(*ast.BinaryExpr)
	if ok && (binary.Op == token.LOR || binary.Op == token.LAND) {
		return isBoundedBy(binary.X, name) && isBoundedBy(binary.Y, name)
	}
	return ok && mentions(binary, name)
}

func mentions(expression ast.Expr, name string) bool {
	for node := range ast.Preorder(expression) {
		if identifier, ok := node.(*ast.Ident); ok && identifier.Name == name {
			return true
		}
	}
	return false
}

// ownCalls returns the calls in a statement, without those in its blocks.
func ownCalls(statement ast.Stmt) (calls []*ast.CallExpr) {
	ast.Inspect(statement, func(node ast.Node) bool {
		if call, ok := node.(*ast.CallExpr); ok {
			calls = append(calls, call)
		}
		_, isBlock := node.(*ast.BlockStmt)
		return !isBlock
	})
	return calls
}

// calledName returns the name of the function or method that an expression calls, if it's a call.
func calledName(expression ast.Expr) string {
	if call, ok := ast.Unparen(expression).(*ast.CallExpr); ok {
		return nameOf(call.Fun)
	}
	return ""
}

// nameOf returns a name in ASCII for the value of an expression, such as "log" for &rf.log or rf.log[1:].
func nameOf(expression ast.Expr) string {
	switch e := ast.Unparen(expression).(type) {
	case *ast.Ident:
		if !strings.ContainsFunc(e.Name, func(c rune) bool { return c > unicode.MaxASCII }) {
			return e.Name
		}
	case *ast.SelectorExpr:
		return nameOf(e.Sel)
	case *ast.UnaryExpr:
		return nameOf(e.X)
	case *ast.StarExpr:
		return nameOf(e.X)
	case *ast.IndexExpr:
		return nameOf(e.X)
	case *ast.SliceExpr:
		return nameOf(e.X)
	case *ast.CompositeLit:
		return nameOf(e.Type)
	case *ast.CallExpr:
		name := nameOf(e.Fun)
		if method, ok := e.Fun.(*ast.SelectorExpr); ok && name == "Load" {
			return nameOf(method.X)
		}
		if len(e.Args) == 1 && name != "len" {
			return nameOf(e.Args[0])
		}
		return name
	}
	return "value"
}

func is[T ast.Node](node ast.Node) bool {
	_, ok := node.(T)
	return ok
}

// contains reports whether a node has a part that matches, outside its function literals. The node may be nil.
func contains(root ast.Node, matches func(ast.Node) bool) (isFound bool) {
	if root != nil {
		ast.Inspect(root, func(node ast.Node) bool {
			isFound = isFound || matches(node)
			return !isFound && !is[*ast.FuncLit](node)
		})
	}
	return isFound
}

// statementsOf returns the statements of a block or a case.
func statementsOf(node ast.Node) []ast.Stmt {
	switch n := node.(type) {
	case *ast.BlockStmt:
		return n.List
	case *ast.CaseClause:
		return n.Body
	case *ast.CommClause:
		return n.Body
	}
	return nil
}

func lastOf(block ast.Node) ast.Stmt {
	if list := statementsOf(block); len(list) > 0 {
		return list[len(list)-1]
	}
	return nil
}

func withoutLabels(statement ast.Stmt) ast.Stmt {
	if labelled, ok := statement.(*ast.LabeledStmt); ok {
		return withoutLabels(labelled.Stmt)
	}
	return statement
}
