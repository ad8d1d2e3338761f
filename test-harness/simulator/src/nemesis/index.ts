/** Faults that a test's script injects: cuts, crashes at chosen events, and successions of leaders. */
export { crashAtWork } from './crash-at-work.ts';
export { bareMajority, drawMajorityRound, drawnNetwork, LINKS } from './bare-majority.ts';
export type { MajorityRound, MajorityRounds, Replicas } from './bare-majority.ts';
export { cut, mend } from './cuts.ts';
export { LinkTrap } from './link-trap.ts';
export type { LinkFault, TrappedMessage } from './link-trap.ts';
export { drawEventFaults, injectEventFaults } from './strikes.ts';
export type { EventFault } from './strikes.ts';
export { drawLeaderFailures, runLeaderFailures } from './leader-failures.ts';
export type { LeaderFailures } from './leader-failures.ts';
export { SINGLE_FAULT_SITUATION, aimFaults } from './aimed-faults.ts';
export type { AimOptions, EpisodeRun } from './aimed-faults.ts';
export { SINGLE_FAULTS } from './single-faults.ts';
export type { FaultContext, SingleFault } from './single-faults.ts';
export { drawShortRounds, ROUND_FAULTS } from './round-plan.ts';
export type { RoundFaultKind, ShortRound } from './round-plan.ts';
export { playShortRounds } from './short-rounds.ts';
export type { RoundsOptions } from './short-rounds.ts';
