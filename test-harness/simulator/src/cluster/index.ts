/** The common parts of the labs' `Cluster` classes. */
export type { Call as Milestone } from '../picture/parts.ts';
export { rejectInOwnTest } from '../suite/check-log.ts';
export { BaseCluster, type QuietOptions } from './base-cluster.ts';
export { invokeWhenBooted } from './invoke-when-booted.ts';
export type { Scenario } from './scenario.ts';
export { nodeAt, ServerCluster } from './server-cluster.ts';
export { StoreCluster } from './store-cluster.ts';
