import type { NodeId } from '@lockstep/api';

/** How a disk misbehaves from now on. */
export type DiskFault =
  /** The disk works normally. */
  | 'none'
  /** `fsync` takes {@link SLOW_SYNC_MS}, so a kill is likely to lose unsynced writes. */
  | 'slow'
  /** The next `fsync` fails, and its writes are lost. */
  | 'fails'
  /** The disk is full. */
  | 'full'
  /** The next `fsync` writes only part of the data, and then the process is killed. */
  | 'tears'
  /** `fsync` succeeds without writing anything. No system that trusts its disk can survive this. */
  | 'lies';

/** How long `fsync` takes on a slow disk. */
export const SLOW_SYNC_MS = 700;

/** The faults to inject into a process. They replace any earlier ones. */
export interface FaultOrder {
  /** The processes that it is partitioned from. */
  readonly cutOff: readonly NodeId[];
  readonly disk: DiskFault;
}

/** Injects faults into the processes of a running cluster. */
export interface FaultControls {
  /** After `SIGKILL`, a process restarts a second later. `SIGSTOP` pauses it until `SIGCONT`. */
  signal(id: NodeId, signal: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void;
  /** Sets a process's faults. A restart clears them. */
  order(id: NodeId, order: FaultOrder): void;
}
