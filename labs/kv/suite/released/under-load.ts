import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { drawLoad, readAll } from '../../src/load.ts';
import { ELECTION_MS } from '../shared/choices.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import { beginLoad } from '../shared/storm.ts';

/** The load of each client. */
export const LOAD = { keys: 4, restMs: 120, width: 2 };

/** A fault on one server, and its duration. */
interface Fault {
  readonly place: number;
  readonly isLeader: boolean;
  readonly ms: number;
  readonly pauseMs: number;
}

/** The random choices of a fault test. */
export interface FaultPlan {
  readonly seeds: readonly number[];
  readonly faults: readonly Fault[];
}

/** Draws a sequence of faults. */
export function drawFaults(
  draw: Draw,
  clients: number,
  count: number,
  loMs: number,
  hiMs: number,
): FaultPlan {
  return {
    seeds: drawLoad(draw, clients),
    faults: Array.from({ length: count }, () => ({
      place: draw.integer(0, 4),
      isLeader: draw.chance(0.6),
      ms: draw.integer(loMs, hiMs),
      pauseMs: draw.integer(20, 400),
    })),
  };
}

/** Runs a client load through a sequence of faults, then heals everything and waits for all operations. */
export async function underLoad(
  cluster: Cluster,
  { seeds, faults }: FaultPlan,
  suffer: (fault: Fault, server: string) => Promise<void>,
): Promise<void> {
  const begun = await beginLoad(cluster, seeds, LOAD);
  await cluster.waitForLeader();
  for (const fault of faults) {
    const server = (fault.isLeader ? cluster.leader() : undefined) ?? cluster.at(fault.place);
    await suffer(fault, server);
    await cluster.sleep(fault.pauseMs);
  }
  cluster.network.heal();
  cluster.restart(...cluster.servers);
  await cluster.stop();
  await cluster.ended(begun, SETTLE_MS, 'all faults had been healed');
  await cluster.sleep(2 * ELECTION_MS);
  await cluster.run(cluster.client(0), 'a last look', readAll(LOAD.keys));
}
