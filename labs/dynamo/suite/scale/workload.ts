import type { NodeId } from '@lockstep/api';
import type { Conditions } from './conditions.ts';

/** What the clients do in each phase of a round. `servers` are the ones that they may use. */
export interface Workload {
  /** Begins a round. No faults are active, and the replicas have converged. */
  begin(conditions: Conditions): Promise<void>;
  /** Adds the round's data, during the first fault. */
  fill(conditions: Conditions, servers: readonly NodeId[]): Promise<void>;
  /** Changes the data, during the second fault. */
  change(conditions: Conditions, servers: readonly NodeId[]): Promise<void>;
  /** Writes the key that gets the repeated writes. */
  rewrite(conditions: Conditions, server: NodeId): Promise<void>;
  /** Sends one small request, without waiting for any other. The kind of request depends on `turn`. */
  request(server: NodeId, turn: number): Promise<unknown>;
  /** Reads one key, which may not exist. The key depends on `turn`. */
  read(server: NodeId, turn: number): Promise<unknown>;
  /** Reads the data on servers that must have converged. */
  look(conditions: Conditions, servers: readonly NodeId[]): Promise<void>;
  /** Like {@link look} on all servers, but reads only a sample of a large store. */
  glance(conditions: Conditions): Promise<void>;
  /** Checks the cost limits after a round. */
  measure(conditions: Conditions): Promise<void>;
  /** Removes data, and checks what is left after the cleanup. Some data stays for the next round, if there is one. */
  clear(conditions: Conditions, isLast: boolean): Promise<void>;
}

/** Returns the numbers from 0 to `n - 1`. */
export function below(n: number): number[] {
  return Array.from({ length: n }, (_, i) => i);
}
