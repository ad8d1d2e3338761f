/** Judges for properties that several systems share. A system's own judges are in its lab. */
export { exactlyOnce, tokenOf } from './exactly-once.ts';
export type { AppendEvent } from './exactly-once.ts';
export type { HistoryEvent } from './history.ts';
export { linearizable } from './linearizable.ts';
export { majority } from './majority.ts';
export type { MajorityEvent } from './majority.ts';
export { mutualExclusion } from './mutual-exclusion.ts';
export type { LockEvent } from './mutual-exclusion.ts';
