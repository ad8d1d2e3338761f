import { compose, labrpc, uniformDelay } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { injectEventFaults } from '@lockstep/test-harness/services';
import type { Drawn, EventFault } from '@lockstep/test-harness/services';
import type { Cluster } from '../../src/cluster.ts';
import { failOver, recover } from '../shared/redundancy.ts';
import { Clients } from './clients.ts';

export const EVENTS_WORLD = {
  servers: [2, 3, 3],
  guest: ['kv', 'disk', 'gauge'],
  clients: [1, 2],
  restMs: [0.1, 5, 40],
  least: [2, 4],
  maxLag: [200_000, 2_000_000],
  clockOffMs: [900, -900],
  /** The one-way latency between servers. */
  wireMs: [0, 0, 1, 5],
  diskMs: [2, 50],
} as const;

/** The number of faults in a run. */
export const STRIKES = [1, 2, 3, 4, 6] as const;

export interface EventsPlan {
  readonly world: Drawn<typeof EVENTS_WORLD>;
  readonly strikes: readonly EventFault[];
}

/** Returns the links between the servers. */
export function linksOf({ wireMs }: EventsPlan['world']): NetworkModel {
  return compose(labrpc(), uniformDelay(wireMs, wireMs));
}

export async function playEvents(cluster: Cluster, { world: drawn, strikes }: EventsPlan): Promise<void> {
  const { world, storage } = cluster;
  const clients = new Clients(cluster, drawn);
  const useDisk = (): void => void (storage.times = [drawn.diskMs / 2, drawn.diskMs]);
  useDisk();
  // The faults may hit the last server that has the machine's state, so the service may be lost.
  clients.mayBeLost(true);
  clients.begin();
  await injectEventFaults(world, world.servers, strikes);
  await cluster.quietInStages({ links: linksOf(drawn) });
  useDisk();
  if (!(await clients.end())) return;
  await recover(cluster);
  clients.begin();
  await world.sleep(drawn.restMs);
  await failOver(cluster);
  await clients.end();
  await cluster.settle();
}
