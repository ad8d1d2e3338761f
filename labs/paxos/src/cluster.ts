// The interface for writing your own tests. It's the same as in the Raft lab.
export { Cluster } from '@lockstep/lab-raft/cluster';
export type { Start } from '@lockstep/lab-raft/cluster';
