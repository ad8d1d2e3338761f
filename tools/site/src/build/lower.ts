import { toNodeModule, type Bundle } from '@lockstep/runner';
import { parse } from 'acorn';
import { simple } from 'acorn-walk';
import type { Code } from '../formats.ts';
import { WITHOUT_ASYNC } from './programs.ts';

/**
 * Prepares one of our implementations for the site. It compiles async functions to generators, minifies the code and
 * drops the source map.
 */
export async function publishedCode(bundle: Bundle): Promise<Code> {
  const { transform } = await import('esbuild');
  const module =
    `"use strict";${toNodeModule({ ...bundle, map: '' })}` +
    `module.exports = module.exports(require('@lockstep/api'));`;
  const { code } = await transform(module, {
    minify: true,
    format: 'cjs',
    target: 'es2022',
    supported: WITHOUT_ASYNC,
  });
  return { name: bundle.name, entry: 'index', modules: { index: { js: checkLowered(bundle.name, code) } } };
}

/**
 * Returns the code unchanged, or throws if it has an async function. An async function would use the browser's own
 * job queue, so the run would stall or go wrong.
 */
export function checkLowered(name: string, js: string): string {
  // Parsing is slow, and most programs don't contain the word `async` at all.
  if (!/\basync\b/.test(js)) return js;
  simple(parse(js, { ecmaVersion: 'latest' }), {
    Function: ({ async, start }) => {
      if (async) throw new Error(`${name} still has an async function: ${js.slice(start, start + 80)}`);
    },
  });
  return js;
}
