/** `npm run exports` adds today's import paths and names to the list of released exports. */
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { filesIn } from './files.ts';

const LIST = fileURLToPath(new URL('../test/fixtures/released-exports.json', import.meta.url));

/** Reads the values and types that any release exported, by import path. */
export function releasedExports(): Map<string, string[]> {
  const list = JSON.parse(readFileSync(LIST, 'utf8')) as Record<string, string>;
  return new Map(Object.entries(list).map(([specifier, names]) => [specifier, names.match(/\S+/g) ?? []]));
}

/** Lists a module's exports. It parses the module instead of importing it, because types don't exist at run time. */
export function exportsOf(specifier: string, importer = LIST): string[] {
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

/** Lists the import paths of a package. */
function specifiersOf(manifest: string): string[] {
  const { name, exports = {} } = JSON.parse(readFileSync(manifest, 'utf8')) as {
    name: string;
    exports?: Record<string, string | object>;
  };
  // A conditional export offers only global types.
  const paths = Object.keys(exports).filter((subpath) => typeof exports[subpath] === 'string');
  return paths.map((subpath) => name + subpath.slice(1));
}

/** Adds today's import paths and names to the list. */
export function recordExports(): void {
  const released = releasedExports();
  const manifests = ['libs', 'labs', 'test-harness', 'tools']
    .flatMap((group) => filesIn(join(process.cwd(), group)))
    .filter((path) => path.endsWith(`${sep}package.json`) && !path.includes(`${sep}test${sep}`));
  for (const specifier of manifests.flatMap(specifiersOf))
    released.set(specifier, [...new Set([...(released.get(specifier) ?? []), ...exportsOf(specifier)])]);
  const rows = [...released.keys()].toSorted().map((key) => [key, released.get(key)?.toSorted().join(' ')]);
  writeFileSync(LIST, `${JSON.stringify(Object.fromEntries(rows), undefined, 2)}\n`);
}

if (process.argv[1] === import.meta.filename) recordExports();
