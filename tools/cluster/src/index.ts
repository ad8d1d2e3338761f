/**
 * Runs the labs' classes as real processes with disks, behind a port that speaks the Redis protocol.
 *
 * @packageDocumentation
 */
export { CLUSTER_PROGRAM, LOG_PROGRAM, runCluster } from './run-cluster.ts';
export { labOfReference } from './disks/written-by.ts';
export { isNewFolder } from './folder-lock.ts';
export { referenceCode } from './reference-code.ts';
export type { ClusterEvents, ClusterOutcome, Code, Leader, RunClusterOptions } from './run-cluster.ts';
export { followCluster } from './backup/follow.ts';
export type { FollowOptions } from './backup/follow.ts';
export { takeBackup } from './backup/take.ts';
export { restoreBackup } from './backup/restore.ts';
export { checkBackup } from './backup/file.ts';
export type { CheckedBackup } from './backup/file.ts';
export type { BackupHeader } from './backup/header.ts';
export type { Machines } from './machines.ts';
export type { DiskFault, FaultControls, FaultOrder } from './faults/orders.ts';
export type { ClientAddress, Reads, Recovery, ReplicaGroup, ShardMove } from './messages.ts';
export { topologyOf } from './machines.ts';
export type { Size, Topology } from './machines.ts';
export { ClusterRefused, FRONT_END, CodeMismatchError } from './messages.ts';
export type { ProcessExit } from '@lockstep/host';
export { explainDispute } from './disks/disputes.ts';
