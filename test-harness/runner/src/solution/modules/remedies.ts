/* What to use in place of a module that a solution can't import. */

const NO_FILES = 'A server has no files. Keep its state on host.disk';
const NO_SOCKETS = 'A server has no sockets. Use host.serve() and host.peer()';
const NO_MACHINE = 'A server reaches the world only through its host';
const COPY_LIBRARY =
  'If a library needs nothing from Node, copy its source into your folder. ' +
  'Rename a .js file to .ts, and start it with // @ts-nocheck';

/** By the names of Node's modules, without the prefix. */
const NODE_REMEDIES: Readonly<Record<string, string>> = {
  buffer: 'Use Uint8Array, which has toHex() and toBase64(), and TextEncoder',
  child_process: NO_MACHINE,
  crypto: 'Use host.random or the global crypto.randomUUID(). For a hash, write a short one such as FNV-1a',
  dgram: NO_SOCKETS,
  fs: NO_FILES,
  http: NO_SOCKETS,
  https: NO_SOCKETS,
  net: NO_SOCKETS,
  os: NO_MACHINE,
  path: NO_FILES,
  perf_hooks: 'Use the global performance.now()',
  process: NO_MACHINE,
  timers: 'Use the global setTimeout() and the other timers, which need no import',
  util: 'To show values, use console.log(). To compare them, use node:assert. TextEncoder is a global',
  worker_threads: NO_MACHINE,
};

/** Says what to do instead of an import. The sentence has no final period. */
export function remedyFor(specifier: string): string {
  const [name = ''] = specifier.replace(/^node:/, '').split('/');
  const known = Object.hasOwn(NODE_REMEDIES, name) ? NODE_REMEDIES[name] : undefined;
  return known ?? (specifier.startsWith('node:') ? NO_MACHINE : COPY_LIBRARY);
}

/** Matches the importable timers, which need a node's clock. */
export const TIMERS = /^(?:node:)?timers\/promises$/;

/** Why an own test can't import the {@link TIMERS}. */
export const TIMERS_IN_TEST = 'imports timers, but a test runs on no node. Use cluster.sleep()';
