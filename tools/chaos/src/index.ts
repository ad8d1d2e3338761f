/**
 * Injects faults into real clusters: kills, pauses, partitions and disk failures. Meanwhile, clients record a history
 * for the linearizability checker. It also rolls back and clones the clusters' folders.
 *
 * @packageDocumentation
 */
export { runCopies } from './copies/run-copies.ts';
export type { CopiesOptions, CopiesOutcome } from './copies/run-copies.ts';
export { ChaosRefused } from './folder.ts';
export { runChaos } from './run-chaos.ts';
export type { ChaosEvents, ChaosOptions, ChaosOutcome } from './run-chaos.ts';
export { ClusterFailed } from './staged-cluster.ts';
export type { ChaosCluster } from './staged-cluster.ts';
export type { RedisAddress } from './clients/client.ts';
export { DEFAULT_FAULTS, FAULT_KINDS } from './faults/scenes.ts';
export type { CountedFault } from './faults/stage.ts';
export type { FaultKind } from './faults/scenes.ts';
