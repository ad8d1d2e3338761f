import { compose, labrpc, uniformDelay } from '@lockstep/test-harness/faults';
import { drawEach, drawStrikes, strikeEvents } from '@lockstep/test-harness/services';
import type { Drawn, Strike } from '@lockstep/test-harness/services';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { Clients } from './asking.ts';
import { failOver, recover } from './redundancy.ts';
import { devices } from './devices.ts';

const WORLD = {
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
const STRIKES = [1, 2, 3, 4, 6] as const;

interface Plan {
  readonly world: Drawn<typeof WORLD>;
  readonly strikes: readonly Strike[];
}

/** Injects faults at single events, and keeps runs short. See `Lab.searched`. */
export const events = defineTest<Cluster, Plan>({
  id: 'primary-backup/search/events',
  title: 'Faults at single events',
  about:
    'While clients send requests, individual messages are delayed, lost or duplicated. Servers crash, ' +
    'pause or are disconnected right after an event. To clients, the service must still look like a ' +
    'single machine (§2.2). It must also get a new backup soon.',
  points: 0,
  general: true,
  servers: 3,
  network: () => labrpc(),
  devices,
  settings: { guest: 'kv' },
  plan: (draw) => ({ world: drawEach(draw, WORLD), strikes: drawStrikes(draw, draw.pick(STRIKES)) }),
  world: ({ world: { servers, guest, maxLag, clockOffMs, wireMs } }) => ({
    servers,
    network: () => compose(labrpc(), uniformDelay(wireMs, wireMs)),
    settings: { guest, maxLag, clocksOffMs: { n1: clockOffMs, n2: -clockOffMs, n3: clockOffMs } },
  }),
  run: play,
});

async function play(cluster: Cluster, { world: drawn, strikes }: Plan): Promise<void> {
  const { world, storage } = cluster;
  const clients = new Clients(cluster, drawn);
  storage.tellsWrites = true;
  storage.times = [drawn.diskMs / 2, drawn.diskMs];
  // The faults may hit the last server that has the machine's state, so the service may be lost.
  clients.mayBeLost(true);
  clients.begin();
  await strikeEvents(world, world.servers, strikes);
  if (!(await clients.end())) return;
  await recover(cluster);
  clients.begin();
  await world.sleep(drawn.restMs);
  await failOver(cluster);
  await clients.end();
  await cluster.settle();
}
