import type { Text } from '@lockstep/sentences';
import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping';
import { hasOldDecorators, resolveImport, TIMERS, TIMERS_IN_TEST } from '@lockstep/runner/browser';
import { instrumentLines, instrumentSteps, type LineAt } from '@lockstep/runner/instrument';
import { LINES_PER_FILE, type SourceFile, type Statement } from '@lockstep/simulator/trace';
import { parse, type Position } from 'acorn';
import ts from 'typescript';
import { isOwnTestFile, type Files } from '@lockstep/handouts/files';
import type { Code, Module } from '../formats.ts';
import { importedModule } from './imported-modules.ts';
import { everyNode, FILE_NAME, lowerAsync, textOf } from './lower-async.ts';

/** Thrown if the code can't be compiled. The message begins with the file and the line. */
export class CompileError extends Error {
  override readonly name = 'CompileError';
}

/** The first pass removes the types. Like the grader, it keeps `using`, so that both count the same steps. */
const WITHOUT_TYPES: ts.CompilerOptions = {
  module: ts.ModuleKind.ES2022,
  useDefineForClassFields: true,
  removeComments: true,
  sourceMap: true,
};

/**
 * Compiles an entry file and its imports, following the grader's rules for imports. Type errors are ignored.
 *
 * @param hasLines makes the code report its lines, which slows it down.
 * @param library the module that the code may import besides the API. Only a student's own tests have one.
 * @throws {@link CompileError}
 */
export function compile(name: string, files: Files, entry: string, hasLines = false, library?: string): Code {
  const sources = new Map(
    Object.entries(files).filter(([path]) => library !== undefined || !isOwnTestFile(path)),
  );
  if (!sources.has(entry)) throw new CompileError(`There is no ${entry}.`);
  const modules = new Map<string, Module>();
  const lines: Lines | undefined = hasLines ? { files: [], statements: [] } : undefined;
  const paths = new Set([entry]);
  for (const path of paths) {
    const module = path.endsWith('.json')
      ? compileJson(path, sources)
      : (importedModule(path, compileModule) ?? compileModule(path, sources, lines, library));
    modules.set(path, module);
    for (const target of Object.values(module.imports ?? {})) paths.add(target);
  }
  return {
    name,
    entry,
    modules: Object.fromEntries(modules),
    ...(lines === undefined ? { files } : { lines }),
  };
}

/** Compiles a student's own tests into one program. */
export function compileTests(name: string, files: Files, lab: string): Code {
  const entry = 'all tests.ts';
  const paths = Object.keys(files).filter(isOwnTestFile).sort();
  const imports = paths.map((path) => `import ${JSON.stringify(`./${path}`)};`).join('\n');
  return compile(name, { ...files, [entry]: imports }, entry, false, `@lockstep/lab-${lab}/test`);
}

/** A `LineTable` that grows with each module. */
interface Lines {
  readonly files: SourceFile[];
  readonly statements: Statement[];
}

function withLines(
  plain: ts.TranspileOutput,
  file: SourceFile,
  { files, statements }: Lines,
): ReturnType<typeof instrumentLines> {
  const [index, map] = [files.push(file) - 1, new TraceMap(plain.sourceMapText ?? '')];
  const lineAt: LineAt = (position) => {
    const { line } = originalPositionFor(map, position);
    return line === null ? undefined : index * LINES_PER_FILE + line;
  };
  return instrumentLines(textOf(plain), lineAt, statements, 'module');
}

function compileJson(path: string, sources: ReadonlyMap<string, string>): Module {
  const text = sources.get(path) ?? '';
  try {
    JSON.parse(text);
  } catch {
    throw new CompileError(`${path}:1: is not valid JSON.`);
  }
  return { js: `module.exports = JSON.parse(${JSON.stringify(text)});` };
}

function compileModule(
  path: string,
  sources: ReadonlyMap<string, string>,
  lines: Lines | undefined,
  library?: string,
): Module {
  const text = (sources.get(path) ?? '').replace(/^#![^\r\n]*/, '');
  const refuse = (position: number, why: Text): never => {
    throw new CompileError(`${path}:${text.slice(0, position).split('\n').length}: ${String(why)}.`);
  };
  const imports: Record<string, string> = {};
  const names = {
    has: (file: string) => sources.has(file),
    reason: () => undefined,
    library: () => undefined,
    paths: () => sources.keys(),
  };
  // Type-only imports have already been removed, so they aren't checked.
  const link = (specifier: string): void => {
    if (specifier === library) return;
    const found = resolveImport(specifier, path, names);
    const position = (): number => text.search(new RegExp(`['"]${RegExp.escape(specifier)}['"]`));
    if (found.to === 'refusal') refuse(position(), found.why);
    if (isOwnTestFile(path) && TIMERS.test(specifier)) refuse(position(), TIMERS_IN_TEST);
    if (found.to === 'file' || found.to === 'module') imports[specifier] = found.path;
  };
  const plain = withoutTypes(text, hasOldDecorators(sources), refuse);
  const traced = lines && withLines(plain, { path, text: sources.get(path) ?? '' }, lines);
  const counted = {
    ...traced,
    ...instrumentSteps(traced?.js ?? textOf(plain), 'module'),
    map: plain.sourceMapText ?? '',
  };
  const lowered = lowerAsync(counted.js, link);
  // TypeScript's parser accepts some code that no engine loads, such as a name that is declared twice.
  const error = syntaxErrorIn(textOf(plain));
  if (error !== undefined && syntaxErrorIn(lowered.js) !== undefined) {
    const { line } = originalPositionFor(new TraceMap(counted.map), error.loc);
    throw new CompileError(`${path}:${line ?? 1}: ${error.message.replace(/ \(\d+:\d+\)$/, '')}.`);
  }
  // The first line is "use strict" and isn't in the source map. The worker can therefore add a function header to
  // that line without shifting any source position.
  return { ...lowered, counted, imports };
}

/** What acorn throws. */
type ParseError = SyntaxError & { readonly loc: Position };

function syntaxErrorIn(js: string): ParseError | undefined {
  try {
    parse(js, { ecmaVersion: 'latest', sourceType: 'module' });
    return undefined;
  } catch (error) {
    if (error instanceof SyntaxError) return error as ParseError;
    throw error;
  }
}

type Refuse = (position: number, why: string) => never;

function withoutTypes(text: string, experimentalDecorators: boolean, refuse: Refuse): ts.TranspileOutput {
  let hasProposals = false;
  const visit = (node: ts.Node): ts.Node => {
    hasProposals ||= ts.isDecorator(node) || ts.isAutoAccessorPropertyDeclaration(node);
    return checked(node, refuse);
  };
  const transpile = (target: ts.ScriptTarget): ts.TranspileOutput =>
    ts.transpileModule(text, {
      fileName: FILE_NAME,
      compilerOptions: { ...WITHOUT_TYPES, target, experimentalDecorators },
      reportDiagnostics: true,
      transformers: { before: [everyNode(visit)] },
    });
  const newest = transpile(ts.ScriptTarget.ESNext);
  const error = newest.diagnostics?.find(({ file }) => file !== undefined);
  if (error !== undefined)
    refuse(error.start ?? 0, ts.flattenDiagnosticMessageText(error.messageText, ' ').replace(/\.$/, ''));
  // The newest target keeps decorators and `accessor`, but the parser that inserts the steps doesn't know them.
  return hasProposals ? transpile(ts.ScriptTarget.ES2025) : newest;
}

/** Rejects the same syntax as the grader. */
function checked(node: ts.Node, refuse: Refuse): ts.Node {
  if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword)
    refuse(
      node.end,
      "uses import(), which a submission can't. Use an import statement at the top of the file",
    );
  if (ts.isCallExpression(node) && ts.isIdentifier(node.expression) && node.expression.text === 'require')
    refuse(node.end, "uses require(), which a submission can't");
  const awaits =
    ts.isAwaitExpression(node) ||
    (ts.isForOfStatement(node) && node.awaitModifier !== undefined) ||
    (ts.isVariableDeclarationList(node) &&
      (node.flags & ts.NodeFlags.BlockScoped) === ts.NodeFlags.AwaitUsing);
  const owner = awaits ? ts.findAncestor(node, ts.isFunctionLike) : undefined;
  if (awaits && (owner === undefined || !(ts.getCombinedModifierFlags(owner) & ts.ModifierFlags.Async)))
    refuse(node.getStart(), 'uses await outside an async function');
  return node;
}
