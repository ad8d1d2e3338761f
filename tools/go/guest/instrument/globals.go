package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
)

// registerGlobals passes each of the file's package-level variables to bridge.Global.
func (p *pass) registerGlobals() {
	calls := ""
	for _, declaration := range p.file.Decls {
		if group, ok := declaration.(*ast.GenDecl); ok && group.Tok == token.VAR {
			for _, spec := range group.Specs {
				for _, name := range spec.(*ast.ValueSpec).Names {
					calls += p.registration(name.Name)
				}
			}
		}
	}
	if calls != "" {
		p.insert(p.file.Decls[len(p.file.Decls)-1].End(), "; func init() { %s}", calls)
	}
}

// registerCaptured does the same for the local variables of the closures that a statement returns or stores in a global
// variable. Reflection can't look into a closure.
func (p *pass) registerCaptured(statement ast.Stmt, before token.Pos) {
	var values []ast.Expr
	switch s := statement.(type) {
	case *ast.ReturnStmt:
		values = s.Results
	case *ast.AssignStmt:
		if slices.ContainsFunc(s.Lhs, p.isGlobal) {
			values = s.Rhs
		}
	}
	var names []string
	for _, closure := range closuresIn(values) {
		for node := range ast.Preorder(closure) {
			name, ok := node.(*ast.Ident)
			isLocal := ok && name.Obj != nil && name.Obj.Kind == ast.Var && !p.isGlobal(name)
			if isLocal && name.Obj.Pos() < before && !slices.Contains(names, name.Name) {
				names = append(names, name.Name)
				p.captured[name.Obj] = true
				p.insert(before, "%s", p.registration(name.Name))
			}
		}
	}
}

func (p *pass) registration(name string) string {
	if name == "_" {
		return ""
	}
	return fmt.Sprintf("%s.Global(%q, &%s); ", hooks, p.file.Name.Name+"."+name, name)
}

// closuresIn returns the function literals among some values, except those that are part of a call.
func closuresIn(values []ast.Expr) (closures []*ast.FuncLit) {
	for _, value := range values {
		ast.Inspect(value, func(node ast.Node) bool {
			if closure, ok := node.(*ast.FuncLit); ok {
				closures = append(closures, closure)
			}
			return !is[*ast.FuncLit](node) && !is[*ast.CallExpr](node)
		})
	}
	return closures
}
