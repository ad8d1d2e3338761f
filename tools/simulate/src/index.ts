/**
 * Tests any code that is written against `Host`, on a simulated network, disks and clocks.
 *
 * @packageDocumentation
 */
export { loadLibrary } from './guard.ts';
export { simulate } from './simulate.ts';
export { SimulationFailure } from './simulation-failure.ts';
export type {
  Cluster,
  Condition,
  Faults,
  Quiet,
  Remote,
  RunningNodes,
  Simulation,
  SimulationOptions,
  Summary,
} from './types.ts';
export {
  compose,
  disk,
  duplication,
  labrpc,
  reordering,
  silentLoss,
  uniformDelay,
} from '@lockstep/simulator/faults';
export type { DiskModel, NetworkModel } from '@lockstep/simulator/faults';
export { Interrupted } from '@lockstep/simulator/suite';
export type { AwaitedMessage, HeldMessage, SentMessage } from '@lockstep/simulator/suite';
