/* The differences between the supported versions of Node. Everything else is the same, including trace hashes. */

/** The major versions on which trace hashes were compared. */
export const COMPARED_MAJORS: readonly number[] = [20, 22, 24, 26];

/** The major version of the running Node. */
export const NODE_MAJOR = Number(process.versions.node.split('.')[0]);

/**
 * Turns on the permission model. Node 20 and 22 accept the experimental name, and 22 and later accept the short one.
 */
export const PERMISSION_FLAG = process.allowedNodeEnvironmentFlags.has('--permission')
  ? '--permission'
  : '--experimental-permission';

/**
 * The extra address space that Node 24 and later reserve at start-up, in MiB. It's never used, but it counts against
 * the data limit.
 */
export const RESERVED_MB = NODE_MAJOR >= 24 ? 512 : 0;

/**
 * V8 flags that speed up the warm-up when every core is busy and the optimizing compiler has to compete for one. With
 * less inlining, a suite runs 5 to 15% faster for one seed, and no slower for twelve.
 *
 * The other flags stop Node 20 from optimizing code that rarely runs. Later versions have more compiler tiers and
 * don't need them.
 */
export const WARM_UP_FLAGS: readonly string[] = [
  '--max-inlined-bytecode-size-cumulative=230',
  ...(NODE_MAJOR === 20
    ? ['--always-sparkplug', '--interrupt-budget=250000', '--min-semi-space-size=16']
    : []),
];

/**
 * Returns the flags that let a child read these paths under the permission model. Node treats the first `*` in a path
 * as a wildcard for the rest of the path. Node 20 crashes if two paths are identical up to the `*`, so we merge such
 * paths.
 */
export function readFlags(paths: readonly string[]): string[] {
  return [...new Set(paths.map((path) => `--allow-fs-read=${path.replace(/\*.*/s, '*')}`))];
}
