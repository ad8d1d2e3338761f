/** The common parts of the labs' `Cluster` classes. */
export { BaseCluster } from './base-cluster.ts';
export { nodeAt, ServerCluster } from './server-cluster.ts';
export { StoreCluster } from './store-cluster.ts';
