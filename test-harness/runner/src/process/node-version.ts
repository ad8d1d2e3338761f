/*
 * The differences between the versions of Node that Lockstep runs on. Everything else is the same, trace hashes
 * included.
 */

/** Majors on which runs were compared, trace hash by trace hash. */
export const COMPARED_MAJORS: readonly number[] = [20, 22, 24, 26];

/** Major version of the Node that runs this. */
export const NODE_MAJOR = Number(process.versions.node.split('.')[0]);

/** Switches on the permission model. Versions 20 and 22 know the first name, 22 and later ones the second. */
export const PERMISSION_FLAG = process.allowedNodeEnvironmentFlags.has('--permission')
  ? '--permission'
  : '--experimental-permission';

/**
 * Address space that Node takes at its start and never fills, in MiB: since version 24 some 500 more than before. The
 * limit on a process's data counts it all the same.
 */
export const RESERVED_MB = NODE_MAJOR >= 24 ? 512 : 0;

/**
 * Flags for two children that warm up beside each other, with no core to spare for the optimizing compiler. Where it
 * puts fewer functions into their callers, one seed of a suite takes 5 to 15 % less time, and twelve take as long.
 *
 * The others are for version 20, which compiles much for a use that never comes. Later ones go about it in smaller
 * steps, and gain nothing.
 */
export const WARM_UP_FLAGS: readonly string[] = [
  '--max-inlined-bytecode-size-cumulative=230',
  ...(NODE_MAJOR === 20
    ? ['--always-sparkplug', '--interrupt-budget=250000', '--min-semi-space-size=16']
    : []),
];

/**
 * Returns the flags that let a child read these paths under the permission model. Node reads the first `*` in a path as
 * a wildcard for the whole rest, and version 20 crashes if two paths share it, so such paths are merged.
 */
export function readFlags(paths: readonly string[]): string[] {
  return [...new Set(paths.map((path) => `--allow-fs-read=${path.replace(/\*.*/s, '*')}`))];
}
