import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { join, resolve } from 'node:path';
import type ts from 'typescript';
import { keyOf, applyEdit, isLogged, type Edit, type Mutant, type Tools } from './mutant.ts';
import { OPERATORS } from './operators.ts';
import { loadTypeScript, type TypeScript } from './typescript.ts';

const API_FOLDER = join(REPO_ROOT, 'libs/api/src');

/** The sources to mutate: an implementation and its libraries, as the harness reads them. */
export interface MutableSources {
  readonly files: ReadonlyMap<string, string>;
  /** If set, only this file and the files that it imports are mutated. */
  readonly entry?: string;
  /** Returns a file's absolute path, from which its imports are resolved. */
  pathOf(file: string): string;
}

/** Lists all mutants of these sources, ordered by file and position. */
export async function findMutants(sources: MutableSources): Promise<Mutant[]> {
  const ts = await loadTypeScript();
  const paths = [...sources.files.keys()].filter((path) => path.endsWith('.ts')).sort();
  const options = optionsFor(ts);
  const roots = sources.entry === undefined ? paths : [sources.entry];
  const rootNames = [join(API_FOLDER, 'globals.d.ts'), ...roots.map((path) => sources.pathOf(path))];
  const program = ts.createProgram({ rootNames, options, host: hostOf(ts, options, sources) });
  const checker = program.getTypeChecker();
  return paths.flatMap((path) => {
    const source = program.getSourceFile(sources.pathOf(path));
    return source === undefined ? [] : mutantsOf(path, { ts, checker, source });
  });
}

function optionsFor(ts: TypeScript): ts.CompilerOptions {
  return {
    target: ts.ScriptTarget.ESNext,
    lib: ['lib.esnext.d.ts'],
    types: [],
    module: ts.ModuleKind.Preserve,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    allowImportingTsExtensions: true,
    noEmit: true,
    strict: true,
    noUncheckedIndexedAccess: true,
    skipLibCheck: true,
    paths: { '@lockstep/api': [join(API_FOLDER, 'index.ts')] },
  };
}

/** Serves the sources from memory, because they may come from an archive or have been decoded. */
function hostOf(ts: TypeScript, options: ts.CompilerOptions, sources: MutableSources): ts.CompilerHost {
  const texts = new Map([...sources.files].map(([path, text]) => [resolve(sources.pathOf(path)), text]));
  const host = ts.createCompilerHost(options);
  host.readFile = (path) => texts.get(resolve(path)) ?? ts.sys.readFile(path);
  host.fileExists = (path) => texts.has(resolve(path)) || ts.sys.fileExists(path);
  host.directoryExists = () => true;
  return host;
}

function mutantsOf(file: string, tools: Tools): Mutant[] {
  const { ts, source } = tools;
  const found = new Map<string, Mutant>();
  const occurrences = new Map<string, number>();
  const visit = (node: ts.Node): void => {
    if (isBeyondTests(node, tools)) return;
    for (const [operator, change] of Object.entries(OPERATORS)) {
      for (const edit of change(node, tools)) {
        const place = JSON.stringify(edit);
        if (found.has(place)) continue;
        const lines = linesOf(source, edit);
        const name = keyOf({ file, ...lines, occurrence: 0 });
        const occurrence = (occurrences.get(name) ?? 0) + 1;
        occurrences.set(name, occurrence);
        const line = source.getLineAndCharacterOfPosition(edit.start).line + 1;
        found.set(place, { file, line, operator, ...lines, occurrence, edit });
      }
    }
    ts.forEachChild(node, visit);
  };
  visit(source);
  return [...found.values()].sort((a, b) => a.edit.start - b.edit.start);
}

/** True for code that no test can depend on: types, log calls and the optional `inspect()`. */
function isBeyondTests(node: ts.Node, tools: Tools): boolean {
  const { ts, source } = tools;
  if (ts.isTypeNode(node) || ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node)) return true;
  if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) return true;
  if (ts.isMethodDeclaration(node)) return node.name.getText(source) === 'inspect';
  if (ts.isPropertyAssignment(node)) return node.name.getText(source) === 'inspect';
  return isLogged(node, tools);
}

/** Returns the lines that an edit touches, before and after the edit. */
function linesOf(source: ts.SourceFile, edit: Edit): { readonly before: string; readonly after: string } {
  const { text } = source;
  const start = text.lastIndexOf('\n', edit.start - 1) + 1;
  const next = text.indexOf('\n', edit.end);
  const end = next < 0 ? text.length : next;
  const before = text.slice(start, end);
  const inner = { ...edit, start: edit.start - start, end: edit.end - start };
  return { before: oneLine(before), after: oneLine(applyEdit(before, inner)) };
}

function oneLine(text: string): string {
  return text.trim().replaceAll(/\s+/g, ' ');
}
