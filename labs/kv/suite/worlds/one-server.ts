import type { KvClerk } from '@lockstep/api';
import { compose, duplication, reordering } from '@lockstep/test-harness/faults';
import { drawEach, drawnNetwork, LINKS } from '@lockstep/test-harness/services';
import type { Drawn } from '@lockstep/test-harness/services';
import type { Draw, DrawnWorld } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { drawLoad } from '../../src/load.ts';
import { CLIENT_BYTES, KEY_BYTES, PUT_GROWTH_BYTES, RESULT_BYTES, SETTLE_MS } from '../shared/limits.ts';
import { HOLD_MS, LONG_HOLD_MS, takeTurns } from '../shared/locks.ts';
import { CLIENTS, DrawnClients } from './drawn-clients.ts';

const WORLD = {
  ...LINKS,
  againMs: [0, 40, 300, 1500],
  /** Duplicates nearly every message, and reorders requests. */
  isEchoing: [false, false, true],
  ...CLIENTS,
  clients: [2, 3, 5, 8],
  /** Whether clients also share a lock. With `in doubt`, their clerks report some outcomes as unknown. */
  locks: ['none', 'sure', 'in doubt', 'in doubt'],
  /** The lock names that the first machine uses. Every other machine has one handle. */
  handles: [['l'], ['l', 'l'], ['l', 'l2']],
} as const;

/** In each round, clients work for a while and then an event happens. */
const ROUND = {
  workMs: [40, 150, 400, 900],
  event: ['restart', 'restart', 'deaf clients', 'deaf clients and restart', 'new client'],
  /** How long the server's replies to some clients are dropped. */
  deafMs: [100, 700],
} as const;

const ROUNDS = 5;
/** Longer than a client machine takes to boot. */
const BOOT_MS = 5;

/** A whole run. */
export interface Plan {
  readonly world: Drawn<typeof WORLD>;
  readonly rounds: readonly Drawn<typeof ROUND>[];
  readonly seeds: readonly number[];
}

/** Draws the clients, the network and the rounds. */
export function drawPlan(draw: Draw): Plan {
  return {
    world: drawEach(draw, WORLD),
    rounds: Array.from({ length: ROUNDS }, () => drawEach(draw, ROUND)),
    seeds: drawLoad(draw, 8),
  };
}

/** Starts the load and the lock tasks on one client machine. */
async function begin(
  cluster: Cluster,
  clients: DrawnClients,
  { world, seeds }: Plan,
  place: number,
): Promise<StartedTask[]> {
  const client = cluster.client(place);
  const seed = seeds[place] ?? place;
  const started = [await cluster.begin(client, 'a load', clients.load(seed, place))];
  if (world.locks === 'none') return started;
  const isDoubtful = world.locks === 'in doubt';
  const holdMs = isDoubtful ? LONG_HOLD_MS : HOLD_MS;
  for (const [handle, name] of (place === 0 ? world.handles : ['l']).entries()) {
    const turns = takeTurns({ count: 0 }, { seed: seed + handle, isDoubtful, holdMs, name });
    started.push(await cluster.begin(client, 'a lock', turns));
  }
  return started;
}

/** How many puts are measured. */
const PUTS = 50;
/** The number of one-time clerks. After all of them have written, the server must still remember an earlier clerk. */
const VISITORS = 70;

/**
 * Checks that the saved state doesn't grow with past requests, grows only a little per client, and omits no client.
 */
async function boundSaved(cluster: Cluster, clients: DrawnClients): Promise<void> {
  const server = cluster.at(0);
  const one = cluster.client(0);
  const puts = async (): Promise<number> => {
    await cluster.run(one, `${PUTS} puts`, async (machine) => {
      const clerk = clients.staying(machine);
      for (let i = 0; i < PUTS; i++) await clerk.put('k1', cluster.token());
    });
    await cluster.plannedRestart(server);
    return cluster.savedBytes(server);
  };
  const before = await puts();
  cluster.world.bound(`bytes added to the restart state by ${PUTS} puts`, (await puts()) - before, {
    atMost: PUTS * PUT_GROWTH_BYTES,
    of: 'disk',
  });
  await cluster.run(one, `${VISITORS} clients that write once`, async (machine) => {
    await Promise.all(Array.from({ length: VISITORS }, () => clients.append(clients.make(machine))));
    await clients.append(clients.staying(machine));
  });
  await cluster.run(one, 'a look', clients.readKeys);
  await cluster.plannedRestart(server);
  cluster.world.bound('bytes saved for a planned restart', cluster.savedBytes(server), {
    atMost: clients.stateBytes,
    of: 'disk',
  });
}

/** Checks the room that each new key takes, and each operation that was in flight. */
async function boundItems(cluster: Cluster, clients: DrawnClients): Promise<void> {
  const server = cluster.at(0);
  const bound = async (
    what: string,
    bytesEach: number,
    work: (clerk: KvClerk) => Promise<unknown>,
  ): Promise<void> => {
    const before = cluster.savedBytes(server);
    await cluster.run(
      cluster.client(0),
      what,
      async (machine) => void (await work(clients.staying(machine))),
    );
    await cluster.plannedRestart(server);
    cluster.world.bound('bytes added to the saved state', cluster.savedBytes(server) - before, {
      atMost: PUTS * bytesEach + CLIENT_BYTES,
      of: 'disk',
    });
  };
  await bound(`${PUTS} puts to new keys`, KEY_BYTES, async (clerk) => {
    for (let i = 0; i < PUTS; i++) await clerk.put(`new${i}`, '');
  });
  await bound(`${PUTS} puts at once`, RESULT_BYTES, (clerk) =>
    Promise.all(Array.from({ length: PUTS }, (_, i) => clerk.put(`new${i}`, ''))),
  );
}

/** The situation that the test must reach. */
export const RESTARTED = 'the server restarted while clients worked';

/** Returns the network and settings that a plan chose. */
export function worldOf({ world }: Plan): DrawnWorld {
  return {
    network: () =>
      world.isEchoing
        ? compose(drawnNetwork(world), reordering(0.3, 60), duplication(0.9, 600))
        : drawnNetwork(world),
    settings: { isAlone: true, isDrawn: true, clients: world.clients },
  };
}

/** Plays the rounds, and then checks the size of the saved state. */
export async function play(cluster: Cluster, plan: Plan): Promise<void> {
  const { network } = cluster;
  const server = cluster.at(0);
  const clients = new DrawnClients(cluster, plan.world);
  const started: StartedTask[] = [];
  for (const place of cluster.clients.keys()) started.push(...(await begin(cluster, clients, plan, place)));
  for (const { workMs, event, deafMs } of plan.rounds) {
    await cluster.sleep(workMs);
    // A client that crashed while holding a lock would hold it forever.
    if (event === 'new client' && plan.world.locks === 'none') {
      cluster.crash(cluster.client(1));
      cluster.restart(cluster.client(1));
      await cluster.sleep(BOOT_MS);
      started.push(...(await begin(cluster, clients, plan, 1)));
    }
    if (event.startsWith('deaf')) {
      for (const client of cluster.clients.slice(0, -1)) network.block(server, client);
      await cluster.sleep(deafMs);
    }
    if (event.endsWith('restart')) {
      await cluster.plannedRestart(server);
      if (cluster.answers > 0 && !started.every((task) => cluster.hasEnded(task))) cluster.reached(RESTARTED);
    }
    for (const client of cluster.clients) network.unblock(server, client);
  }
  await cluster.stop();
  // Every client that waits for a lock still gets its turn.
  await cluster.recover(started, { withinMs: 2 * SETTLE_MS });
  await boundSaved(cluster, clients);
  await boundItems(cluster, clients);
}
