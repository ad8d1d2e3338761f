/* Tests that a general test has replaced. Classes that an earlier release graded still use them. */

export { halfCopied, repeating } from './copies.ts';
export { repeated, storm } from './failovers.ts';
