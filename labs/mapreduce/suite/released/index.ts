/* Tests that a general test has replaced. Classes that an earlier release graded still use them. */

export { emptyValues, manyValues, smallMemory } from './data.ts';
export { crashAnywhere, goneForGood, halfWritten, hung, oneLeft, swarm } from './failures.ts';
