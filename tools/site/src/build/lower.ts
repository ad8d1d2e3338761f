/* Compiles our own async code to generators. An async function would use the browser's job queue, and stall a run. */
import { toNodeModule, type Bundle } from '@lockstep/runner';
import { parse, type AnyNode } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import type { Code } from '../formats.ts';

const LOOP = /^(For|ForIn|ForOf|While|DoWhile)Statement$/;
/** Parsing is slow, and a bundle that doesn't match this has none of the inexact syntax. */
const SUSPECT = /\busing \S+ ?(=|of\b)|\bfor await\b|\basync ?(function ?)?\*/;

/** Prepares one of our implementations for the site. The result is minified, and has no source map. */
export async function publishedCode(bundle: Bundle): Promise<Code> {
  const module =
    `"use strict";${toNodeModule({ ...bundle, map: '' })}` +
    `module.exports = module.exports(require('@lockstep/api'));`;
  // A solution's compiler is always exact, but it also replaces private fields, which makes the code slower.
  const js =
    syntaxIn(module, inexactSyntax) === undefined
      ? module
      : (await import('../compiler/lower-async.ts')).lowerAsync(module).js;
  return { name: bundle.name, entry: 'index', modules: { index: { js: await withEsbuild(js) } } };
}

/**
 * Prepares a lab's program for its worker. Throws if it has a `using` that esbuild would get wrong. An async generator
 * or a `for await` works, but takes more jobs than on Node, so a suite that has one may get other trace hashes.
 */
export async function loweredProgram(name: string, js: string): Promise<string> {
  const found = syntaxIn(js, inexactUsing);
  if (found !== undefined)
    throw new Error(`${name} can't run in a browser as it does on Node: it has ${found}`);
  return withEsbuild(js);
}

async function withEsbuild(js: string): Promise<string> {
  const { transform } = await import('esbuild');
  const supported = { 'async-await': false, 'async-generator': false, 'for-await': false };
  return (await transform(js, { minify: true, target: 'es2024', supported, legalComments: 'eof' })).code;
}

/** Describes the first piece of syntax for which `describe` has a name. */
function syntaxIn(js: string, describe: typeof inexactSyntax): string | undefined {
  if (!SUSPECT.test(js)) return undefined;
  let found: string | undefined;
  fullAncestor(parse(js, { ecmaVersion: 'latest' }), (node, _, ancestors) => {
    const what = describe(node, ancestors);
    if (what !== undefined)
      found ??= `${what} (${js.slice(node.start, Math.min(node.end, node.start + 120))})`;
  });
  return found;
}

/** Names syntax that esbuild would compile to code with other jobs or other results. */
function inexactSyntax(node: AnyNode, ancestors: readonly AnyNode[]): string | undefined {
  if ('generator' in node && node.generator && node.async) return 'an async generator';
  if (node.type === 'ForOfStatement' && node.await) return 'a for await';
  return inexactUsing(node, ancestors);
}

function inexactUsing(node: AnyNode, ancestors: readonly AnyNode[]): string | undefined {
  if (node.type !== 'VariableDeclaration' || !node.kind.endsWith('using')) return undefined;
  if (node.kind === 'await using') return 'an await using';
  // esbuild keeps the block's error in a `var`, and would throw it again in each later iteration.
  const around = ancestors
    .slice(ancestors.findLastIndex((one) => 'params' in one) + 1)
    .map(({ type }) => type);
  const isRetried = around.some((type, index) => LOOP.test(type) && around.includes('TryStatement', index));
  return isRetried ? 'a using inside a try inside a loop; move it into a function' : undefined;
}
