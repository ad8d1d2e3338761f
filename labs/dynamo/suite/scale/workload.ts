import type { NodeId } from '@lockstep/api';
import type { Stage } from './stage.ts';

/** What the clients do in each phase of a step. `servers` are the ones that they may use. */
export interface Workload {
  /** Begins a step. No faults are active, and the replicas have converged. */
  begin(stage: Stage): Promise<void>;
  /** Adds the step's data, during the first fault. */
  fill(stage: Stage, servers: readonly NodeId[]): Promise<void>;
  /** Changes the data, during the second fault. */
  change(stage: Stage, servers: readonly NodeId[]): Promise<void>;
  /** Writes the key that gets the repeated writes. */
  rewrite(stage: Stage, server: NodeId): Promise<void>;
  /** Sends one small request, without waiting for any other. The kind of request depends on `turn`. */
  request(server: NodeId, turn: number): Promise<unknown>;
  /** Reads one key, which may not exist. The key depends on `turn`. */
  read(server: NodeId, turn: number): Promise<unknown>;
  /** Reads the data on servers that must have converged. */
  readKeys(stage: Stage, servers: readonly NodeId[]): Promise<void>;
  /** Like {@link readKeys} on all servers, but reads only a sample of a large store. */
  glance(stage: Stage): Promise<void>;
  /** Checks the cost limits after a step. */
  measure(stage: Stage): Promise<void>;
  /** Removes data, and checks what is left after the cleanup. Some data stays for the next step, if there is one. */
  clear(stage: Stage, isLast: boolean): Promise<void>;
}
