import { promptDisk } from '@lockstep/test-harness/faults';
import { drawEach, drawShortRounds, playShortRounds, ROUND_FAULTS } from '@lockstep/test-harness/services';
import type { Drawn, ShortRound } from '@lockstep/test-harness/services';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { drawLoad } from '../../src/load.ts';
import { reliable } from '../shared/networks.ts';
import { CLIENTS, DrawnClients } from './drawn-clients.ts';
import { beginLoads, endLoads } from './replicated.ts';

const RETURNED = 'operations returned in several short rounds';
const ROUNDS = 50;
/** A run in which fewer rounds finish an operation has shown too little. */
const PRODUCTIVE_ROUNDS = 3;

const WORLD = { ...CLIENTS, servers: [3, 3, 5] } as const;
/** A store's clock never jumps. A slow write would outlast the rounds, and use up the deadline that follows them. */
const FAULTS = ROUND_FAULTS.filter((kind) => kind !== 'timeout' && kind !== 'slow disk');

interface Plan {
  readonly world: Drawn<typeof WORLD>;
  readonly shortRounds: readonly ShortRound[];
  readonly seeds: readonly number[];
}

async function play(cluster: Cluster, { world, shortRounds, seeds }: Plan): Promise<void> {
  const clients = new DrawnClients(cluster, world);
  await cluster.waitForLeader();
  const started = await beginLoads(cluster, clients, seeds);
  const productive = await playShortRounds(cluster.world, shortRounds, {
    servers: cluster.servers,
    disk: promptDisk(),
    progress: () => cluster.clients.reduce((sum, client) => sum + (cluster.returnedOf(client) ?? 0), 0),
    statusOf: (server) => cluster.below(server)?.status,
  });
  if (productive >= PRODUCTIVE_ROUNDS) cluster.reached(RETURNED);
  await endLoads(cluster, started, cluster.drawAbsent());
  await cluster.run(cluster.client(0), 'a look at what the next leader has', clients.readKeys);
}

/** Tests a store whose leaders are deposed again and again while requests wait on them. */
export const roundWorlds = defineGeneralTest<Cluster, Plan>({
  id: 'kv/B/round-worlds',
  title: 'Short rounds of bare majorities',
  about:
    'In each round, a bare majority is cut off from the other servers. A round lasts only a few messages, ' +
    "so a request's entry is often replaced, or committed by a later leader after the clerk has retried. " +
    'Each write must apply once, and each request must get its own result (Raft §8).',
  points: 1,
  servers: Math.max(...WORLD.servers),
  network: reliable,
  situations: { [RETURNED]: 'always' },
  plan: (draw) => ({
    world: drawEach(draw, WORLD),
    shortRounds: drawShortRounds(draw, ROUNDS, FAULTS),
    seeds: drawLoad(draw, Math.max(...WORLD.clients)),
  }),
  world: ({ world: { servers, clients } }) => ({ servers, settings: { clients, isDrawn: true } }),
  run: play,
});
