import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { expect, test } from 'vitest';

/** The values and types that any release exported, by entry point. Add to this file with each release. */
const LIST = fileURLToPath(new URL('fixtures/released-exports.json', import.meta.url));
const RELEASED = JSON.parse(readFileSync(LIST, 'utf8')) as Record<string, string>;

/** Parses the module instead of importing it, because types don't exist at run time. */
function exportsOf(specifier: string, importer: string): string[] {
  const file = createRequire(importer).resolve(specifier);
  const source = ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest, true);
  return source.statements.flatMap((statement) => {
    if (ts.isExportAssignment(statement)) return ['default'];
    if (!ts.isExportDeclaration(statement)) return declaredExports(statement);
    const { exportClause: clause, moduleSpecifier: from } = statement;
    if (clause === undefined) return from && ts.isStringLiteral(from) ? exportsOf(from.text, file) : [];
    return ts.isNamedExports(clause) ? clause.elements.map(({ name }) => name.text) : [clause.name.text];
  });
}

function declaredExports(statement: ts.Statement): string[] {
  const modifiers = (ts.canHaveModifiers(statement) && ts.getModifiers(statement)) || [];
  if (!modifiers.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword)) return [];
  if (modifiers.some(({ kind }) => kind === ts.SyntaxKind.DefaultKeyword)) return ['default'];
  if (ts.isVariableStatement(statement))
    return statement.declarationList.declarations.flatMap(({ name }) =>
      ts.isObjectBindingPattern(name) ? name.elements.map((one) => one.name.getText()) : name.getText(),
    );
  return [statement.getChildren().find(ts.isIdentifier)?.text ?? ''];
}

test.each(Object.entries(RELEASED))(
  '%s still exports every name that it has released',
  (specifier, names) => {
    const current = new Set(exportsOf(specifier, LIST));
    expect(names.split(' ').filter((name) => !current.has(name))).toEqual([]);
  },
);
