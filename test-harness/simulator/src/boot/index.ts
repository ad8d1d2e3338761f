/** Helpers for a lab's `boot`: the Raft layer below a service, and checks of what an implementation returns. */
export { inspector } from './inspected.ts';
export { RAFT_SCOPE, RaftBelow } from './raft-below.ts';
export type { StatusChanged } from './raft-below.ts';
export { RaftStates } from './raft-states.ts';
export { anotherContract, forAnother, noFunction, notAFunction, refused } from './refused.ts';
export { whenMade } from './when-made.ts';
