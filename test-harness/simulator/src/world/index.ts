/** The simulated world: time, network, disks and nodes. Use `@lockstep/simulator/node` to run it. */
export { simulate } from './simulate.ts';
export type { Engine } from './engine.ts';
export { copyPlain, copyValue, lastCopy } from './copy.ts';
export type { ValueCopy } from './copy.ts';
export { OVERFLOW, STACK_PROPERTY } from './crossing.ts';
export type { Counters } from '../suite/counters.ts';
export { UNHANDLED_GRACE_MS } from './rejections.ts';
export { hostWork, WORK_STEPS } from './host-work.ts';
export { innerErrors } from './thrown.ts';
