import { SourceMap } from 'node:module';
import type { SourceMapPayload } from 'node:module';
import { parse } from 'acorn';
import { simple } from 'acorn-walk';
import type { Location, transform as Transform, TransformFailure } from 'esbuild';
import { withoutSourceMap } from './own-map.ts';
import { SOLUTION_SYNTAX } from './syntax.ts';

/** A call that submissions may not contain, and its position. */
export interface ForbiddenCall {
  readonly name: 'import()' | 'require()';
  /** 1-based. */
  readonly line: number;
  /** 0-based. */
  readonly column: number;
}

/** The result of inspecting a module: a forbidden call, no such call, or parse errors. */
export type Inspection =
  | { readonly call?: ForbiddenCall }
  | { readonly errors: readonly { readonly text: string; readonly location: Partial<Location> | null }[] };

/**
 * A source that doesn't match this pattern can't contain a forbidden call, so most sources don't need to be parsed.
 */
const SUSPECT = /import\s*[(./]|require|\\u/;

/** A marker name for `require`. esbuild substitutes it only where the module has no variable of that name. */
const REQUIRE = '__lockstepRequire';

/**
 * Finds the first `import()` or `require()` in a module. esbuild rejects most of them itself. But if the argument is
 * a template or a concatenation, esbuild treats it as a pattern and searches the disk without asking any plugin. So
 * we never bundle a module that might contain such a call unless we can parse it.
 */
export async function findForbiddenCall(transform: typeof Transform, text: string): Promise<Inspection> {
  if (!SUSPECT.test(text)) return {};
  let script: { code: string; map: string };
  try {
    script = await plainScript(transform, text);
  } catch (error) {
    return { errors: (error as Partial<TransformFailure>).errors ?? [UNREADABLE] };
  }
  const found = firstCall(script.code);
  if (found === 'unreadable') return { errors: [UNREADABLE] };
  if (found === undefined) return {};
  const map = new SourceMap(JSON.parse(script.map) as SourceMapPayload);
  const entry = map.findEntry(found.line - 1, found.column);
  const { originalLine, originalColumn } =
    'originalLine' in entry ? entry : { originalLine: 0, originalColumn: 0 };
  const place = { line: originalLine + 1, column: originalColumn };
  return 'error' in found
    ? { errors: [{ text: found.error, location: place }] }
    : { call: { name: found.name, ...place } };
}

/** The error for a source that esbuild accepts but the parser can't handle. */
const UNREADABLE = {
  text: 'This file is nested too deeply to be read',
  location: { line: 1, column: 0 },
};

/** Strips the types from a module. A transform never searches the disk. */
function plainScript(transform: typeof Transform, text: string): Promise<{ code: string; map: string }> {
  return transform(withoutSourceMap(text), {
    loader: 'ts',
    format: 'esm',
    ...SOLUTION_SYNTAX,
    sourcemap: 'external',
    define: { require: REQUIRE },
    logLevel: 'silent',
  });
}

type Found = { name: ForbiddenCall['name']; start: number; line: number; column: number };

/** A syntax error that esbuild doesn't detect, such as an invalid regular expression. */
type Fault = { error: string; line: number; column: number };

function firstCall(code: string): Found | Fault | 'unreadable' | undefined {
  let first: Found | undefined;
  const take = (name: ForbiddenCall['name'], { start, loc }: Located): void => {
    if (first !== undefined && first.start <= start) return;
    first = { name, start, line: loc?.start.line ?? 1, column: loc?.start.column ?? 0 };
  };
  try {
    const tree = parse(code, { ecmaVersion: 'latest', sourceType: 'module', locations: true });
    simple(tree, {
      ImportExpression: (node) => take('import()', node),
      CallExpression: (node) => {
        if (node.callee.type === 'Identifier' && node.callee.name === REQUIRE) take('require()', node);
      },
    });
  } catch (error) {
    const { loc, message = '' } = error as { loc?: { line: number; column: number }; message?: string };
    // The parser doesn't always report a stack overflow as a syntax error.
    return loc === undefined || message.startsWith('Not enough stack')
      ? 'unreadable'
      : { error: message.replace(/ \(\d+:\d+\)$/, ''), ...loc };
  }
  return first;
}

interface Located {
  readonly start: number;
  readonly loc?: { readonly start: { readonly line: number; readonly column: number } } | null;
}
