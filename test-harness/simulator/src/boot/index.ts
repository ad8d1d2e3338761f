/** Helpers for a lab's `boot`: the Raft layer below a service, and checks of what an implementation returns. */
export { inspector } from './inspected.ts';
export { RAFT_SCOPE, ObservedRaft } from './raft-below.ts';
export type { StatusChanged } from './raft-below.ts';
export { RaftStates } from './raft-states.ts';
export {
  anotherContract,
  wrongContractError,
  missingFunctionError,
  notAFunction,
  refused,
} from './contract-errors.ts';
export { withFactoryResult } from './factory-result.ts';
