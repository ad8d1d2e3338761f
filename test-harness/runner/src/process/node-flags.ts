/* What our child processes need to know about Node. */

/** The address space that Node reserves at start-up, in MiB. It's never used, but it counts against the data limit. */
export const RESERVED_MB = 512;

/**
 * A V8 flag that speeds up the warm-up when every core is busy and the optimizing compiler has to compete for one. With
 * less inlining, a suite runs 5 to 15% faster for one seed, and no slower for twelve.
 */
export const WARM_UP_FLAG = '--max-inlined-bytecode-size-cumulative=230';

/** Returns the flags that turn on the permission model, and let a child read only these paths. */
export function permissionFlags(reads: readonly string[]): string[] {
  return ['--permission', ...reads.map((path) => `--allow-fs-read=${path}`)];
}
