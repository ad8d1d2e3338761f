import { compose, disk, uniformDelay } from '@lockstep/test-harness/faults';
import { drawEach, drawEventFaults, injectEventFaults } from '@lockstep/test-harness/services';
import type { Drawn, EventFault } from '@lockstep/test-harness/services';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { reliable } from '../shared/networks.ts';

const WORLD = {
  servers: [3, 3, 3, 5],
  /** Message latency. At 25 ms, two servers often become candidates at the same time. */
  linkMs: [0, 0, 10, 25],
  diskMs: [0.1, 0.1, 5, 30],
  /** The probability that an unconfirmed write survives a crash. */
  survival: [0, 0, 0.5, 1],
  order: ['ordered', 'ordered', 'reordered'],
  /** The interval between commands. */
  everyMs: [30, 100, 300],
  snapshots: [false, false, true],
} as const;

/** Clock rates. A server with a fast clock times out first; one with a slow clock stays a candidate for longer. */
const RATES = [1, 1, 3, 0.2] as const;
const MAX_SERVERS = Math.max(...WORLD.servers);

/** The number of faults in a run. */
const STRIKES = [2, 3, 4, 6] as const;

interface Plan {
  readonly world: Drawn<typeof WORLD>;
  readonly rates: readonly number[];
  readonly strikes: readonly EventFault[];
}

/** Injects faults at single events in a small cluster, and keeps runs short. See `Lab.searched`. */
export const events = defineGeneralTest<Cluster, Plan>({
  id: 'raft/search/events',
  title: 'Faults at single events',
  about:
    'Leaders accept commands while individual messages are delayed, lost or duplicated. Servers crash, ' +
    'pause or are disconnected right after an event. The logs must never diverge (Raft §5).',
  servers: 3,
  network: reliable,
  settings: { isDurable: true },
  plan: (draw) => ({
    world: drawEach(draw, WORLD),
    rates: Array.from({ length: MAX_SERVERS }, () => draw.pick(RATES)),
    strikes: drawEventFaults(draw, draw.pick(STRIKES)),
  }),
  world: ({ world: { servers, linkMs, diskMs, survival, order, snapshots } }) => ({
    servers,
    settings: { snapshots },
    network: () => compose(reliable(), uniformDelay(linkMs, linkMs)),
    disk: () => disk({ writeMs: [diskMs / 2, diskMs], survival, order }),
  }),
  run: play,
});

async function play(cluster: Cluster, { world, rates, strikes }: Plan): Promise<void> {
  for (const [i, node] of cluster.servers.entries()) cluster.world.bendClock(node, { rate: rates[i] ?? 1 });
  let isOver = false;
  const load = async (): Promise<void> => {
    for (let n = 0; !isOver; n++) {
      await cluster.sleep(world.everyMs);
      for (const node of cluster.claimants()) void cluster.start(node, `${n}`);
    }
  };
  const strike = async (): Promise<void> => {
    await injectEventFaults(cluster.world, cluster.servers, strikes);
    isOver = true;
  };
  await cluster.together([load, strike]);
  await cluster.quietInStages();
  await cluster.agree('repaired', cluster.size, { retry: true });
}
