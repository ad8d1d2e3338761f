export { ReplicatedStateMachine } from '../../../../../libs/rsm/src/index.ts';
export type { ReadOutcome, RsmOptions, StateMachine, Submitted } from '../../../../../libs/rsm/src/index.ts';
