package main

import (
	"go/ast"
	"slices"
)

// The types of the commands in the course's tests of Raft, and of the requests and results in its tests of rsm.
var testerTypes = []string{"int", "Inc", "Dec", "Null", "IncRep", "NullRep"}

// assertion passes the operand of a type assertion or a type switch through a hook, if one of testerTypes may match it.
func (p *pass) assertion(node ast.Node) {
	operand, types := assertedIn(node)
	for _, typ := range types {
		if pointer, ok := typ.(*ast.StarExpr); ok {
			typ = pointer.X
		}
		if name, ok := typ.(*ast.Ident); ok && slices.Contains(testerTypes, name.Name) {
			p.insert(operand.Pos(), "%s.Asserting(", hooks)
			p.insert(operand.End(), ", %q)", name.Name)
			return
		}
	}
}

func assertedIn(node ast.Node) (operand ast.Expr, types []ast.Expr) {
	switch n := node.(type) {
	case *ast.TypeAssertExpr:
		return n.X, []ast.Expr{n.Type}
	case *ast.TypeSwitchStmt:
		for _, clause := range n.Body.List {
			types = append(types, clause.(*ast.CaseClause).List...)
		}
		return guardOf(n).X, types
	}
	return nil, nil
}

func guardOf(typeSwitch *ast.TypeSwitchStmt) *ast.TypeAssertExpr {
	if assignment, ok := typeSwitch.Assign.(*ast.AssignStmt); ok {
		return assignment.Rhs[0].(*ast.TypeAssertExpr)
	}
	return typeSwitch.Assign.(*ast.ExprStmt).X.(*ast.TypeAssertExpr)
}
