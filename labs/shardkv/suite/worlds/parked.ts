import { shardOf, type NodeId, type ShardClerk } from '@lockstep/api';
import { compose, duplication, uniformDelay, type NetworkModel } from '@lockstep/test-harness/faults';
import { drawEach, type Drawn } from '@lockstep/test-harness/services';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Client } from '../../src/client.ts';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { leadsAgain } from '../../src/leads-again.ts';
import { say } from '../../src/words.ts';
import { all } from '../shared/across-groups.ts';
import { BACKLOG_MS, PER_CONFIGURATION_MS, TRANSACTIONS_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { recover } from '../shared/quiet.ts';
import { PATIENT_MS } from '../shared/settings.ts';
import {
  drawRejection,
  drawOperationSequence,
  inOrder,
  type Operation,
  type OperationSequence,
} from './operation-sequences.ts';

/*
 * A partition cuts one group off from the others, and so parks many transactions, each at another point of its
 * protocol. One of their shards, the subject, then goes through a change, and other operations probe their keys. The
 * other shards are left alone, because a coordinator that starts again would repair what the subject has lost.
 */

const ROUND = {
  /** A move across the partition can't finish until that heals. */
  subject: ['stays', 'moves nearby', 'moves across', 'becomes unassigned'],
  /** What happens to the servers that have the subject. */
  servers: ['stay', 'restart', 'lag and lead', 'lose their leader'],
  /** What happens to the client of the parked operations. It may be their coordinator. */
  client: ['stays', 'is cut off too', 'gets no replies', 'restarts'],
  duplicates: [0, 0, 0, 0.3],
} as const;
type Round = Drawn<typeof ROUND>;

/** Every run has these rounds. They draw their other fields. */
const AIMS: readonly Partial<Round>[] = [
  { subject: 'moves nearby', servers: 'stay', client: 'is cut off too' },
  { subject: 'stays', servers: 'restart', client: 'stays' },
  { servers: 'lag and lead' },
  { duplicates: 0.3 },
];

const [NEARBY, HOME, FAR] = [1, 2, 3];
const GROUPS = [NEARBY, HOME, FAR];
/** Many designs order a transaction's shards by number, so the others lie on both sides of the subject. */
const SUBJECT = 5;
const NEARBY_SHARDS = [3, 3, 3, 9];
const FAR_SHARDS = [1, 7, 7];
const PLACES = {
  [keyOf(1)]: FAR,
  [keyOf(3)]: NEARBY,
  [keyOf(SUBJECT)]: HOME,
  [keyOf(7)]: FAR,
  [keyOf(9)]: NEARBY,
};
const STORIES = 20;
const LOG_BYTES = 50_000;
const PROBE_MS = 300;
const LATE_MS = 2000;
const PARKED = 'a transaction was unfinished while its keys were probed';

/** Plays rounds, each on keys of its own. */
class Parking {
  readonly #cluster: Cluster;
  readonly #clerks = new Map<Client, ShardClerk>();
  readonly #keys: string[] = [];
  #lastNumber = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  async play(round: Round, drawOne: typeof drawOperationSequence, isLast: boolean): Promise<void> {
    const cluster = this.#cluster;
    const { draw } = cluster;
    const { servers } = cluster.group(round.subject === 'moves nearby' ? NEARBY : HOME);
    const stories = Array.from({ length: STORIES }, () =>
      drawOne(cluster, this.#key([SUBJECT]), this.#key(FAR_SHARDS), this.#key([...NEARBY_SHARDS, SUBJECT])),
    );
    await cluster.place(PLACES);
    const lagging = round.servers === 'lag and lead' ? await depose(cluster, servers) : undefined;
    cluster.network.use(compose(links(), duplication(round.duplicates, LATE_MS)));
    await this.#all(1, stories, 'setUp');
    // The other clerk still knows only the old leader, which has missed those writes.
    if (lagging !== undefined) await this.#all(0, stories, 'glance');
    const parked = await this.#park(
      round,
      stories.flatMap((sequence) => sequence.parked),
    );
    await moveSubject(cluster, round);
    if (round.servers === 'lose their leader') await depose(cluster, servers);
    else if (round.servers !== 'stay') await this.#restore(servers, lagging);
    // Some probes come from the parked operations' own clerk, which has no right to their locks.
    const probes = stories.flatMap((sequence) => sequence.probes);
    const own = probes.filter(() => round.client === 'stays' && draw.chance(0.3));
    const probing = [
      this.#begin(0, own),
      this.#begin(
        1,
        probes.filter((probe) => !own.includes(probe)),
      ),
    ];
    await cluster.sleep(PROBE_MS);
    if (!cluster.isOver(parked)) cluster.reached(PARKED);
    cluster.network.heal();
    await this.#finish(Promise.resolve(parked), ...probing);
    if (isLast) await recover(cluster, { keys: this.#keys, withinMs: BACKLOG_MS + TRANSACTIONS_MS });
    await this.#all(1, stories, 'check');
  }

  /** Starts operations at all moments of a transaction's span, and then cuts the far group off. */
  async #park({ client: fate }: Round, operations: readonly Operation[]): Promise<StartedTask> {
    const cluster = this.#cluster;
    const { network } = cluster;
    const client = cluster.client(0);
    const writes = [[SUBJECT], FAR_SHARDS].map((shards) => ({ key: this.#key(shards), value: '' }));
    let spanMs = 0;
    for (const _ of ['finds the leaders', 'measures']) {
      const from = cluster.world.now;
      await this.#finish(this.#begin(0, [(clerk) => clerk.transact([], writes)]));
      spanMs = cluster.world.now - from;
    }
    if (fate === 'gets no replies') for (const server of all(cluster, GROUPS)) network.block(server, client);
    const started = await this.#begin(0, operations, spanMs);
    await cluster.sleep(spanMs);
    cluster.cut(all(cluster, [FAR]), [
      ...all(cluster, [NEARBY, HOME]),
      ...(fate === 'is cut off too' ? [client] : []),
    ]);
    if (fate === 'restarts') cluster.crash(client);
    cluster.restart(client);
    await cluster.sleep(spanMs);
    network.use(links());
    return started;
  }

  /** Gives a group a leader that has restored a snapshot, either from its disk or after `lagging` behind. */
  async #restore(servers: readonly NodeId[], lagging: NodeId | undefined): Promise<void> {
    const cluster = this.#cluster;
    const fills = [LOG_BYTES, 0].map(
      (length): Operation =>
        (clerk) =>
          clerk.put(keyOf(SUBJECT), cluster.token(length)),
    );
    await this.#begin(1, [inOrder(fills)]);
    await cluster.sleep(PROBE_MS);
    if (lagging === undefined) cluster.crash(...servers);
    cluster.restart(...servers);
    cluster.mend(servers, servers);
    await cluster.sleep(PROBE_MS);
    await (lagging === undefined ? cluster.waitForLeader(servers) : leadsAgain(cluster, servers, lagging));
  }

  /** Has one client's clerk start all operations within `spanMs`. */
  #begin(client: number, operations: readonly Operation[], spanMs = 0): Promise<StartedTask> {
    return this.#cluster.begin(this.#cluster.client(client), 'many at once', async (machine) => {
      const clerk = this.#clerks.getOrInsertComputed(machine, () => machine.makeClerk());
      const gapMs = spanMs / operations.length;
      await Promise.all(
        operations.map((operation, i) => machine.sleep(i * gapMs).then(() => operation(clerk))),
      );
    });
  }

  #all(
    client: number,
    stories: readonly OperationSequence[],
    part: 'setUp' | 'glance' | 'check',
  ): Promise<void> {
    const operations = stories.flatMap((sequence) => sequence[part] ?? []);
    return this.#finish(this.#begin(client, operations));
  }

  async #finish(...tasks: readonly Promise<StartedTask>[]): Promise<void> {
    await this.#cluster.ended(
      await Promise.all(tasks),
      say('must be served', {}),
      BACKLOG_MS + TRANSACTIONS_MS,
    );
  }

  /** Returns a new key in one of these shards. */
  #key(shards: readonly number[]): string {
    const shard = this.#cluster.draw.pick(shards);
    do this.#lastNumber++;
    while (shardOf(`p${this.#lastNumber}`) !== shard);
    const key = `p${this.#lastNumber}`;
    this.#keys.push(key);
    return key;
  }
}

async function moveSubject(cluster: Cluster, { subject }: Round): Promise<void> {
  if (subject === 'stays') return;
  if (subject === 'becomes unassigned') {
    await cluster.leave(...GROUPS);
    await cluster.join(...GROUPS);
  } else await cluster.move(SUBJECT, subject === 'moves nearby' ? NEARBY : FAR);
  await cluster.sleep(PER_CONFIGURATION_MS);
}

/** Cuts a group's leader off from its peers, but not from the clerks. Returns it once it has been replaced. */
async function depose(cluster: Cluster, servers: readonly NodeId[]): Promise<NodeId> {
  const leader = await cluster.waitForLeader(servers);
  const others = servers.filter((server) => server !== leader);
  cluster.cut([leader], others);
  await cluster.waitForLeader(others);
  return leader;
}

function links(): NetworkModel {
  return compose(reliable(), uniformDelay(1, 2));
}

async function play(
  cluster: Cluster,
  rounds: readonly Round[],
  drawOne: typeof drawOperationSequence,
): Promise<void> {
  const parking = new Parking(cluster);
  cluster.pollEvery(5);
  await cluster.join(...GROUPS);
  for (const round of rounds) await parking.play(round, drawOne, round === rounds.at(-1));
}

/** Tests half-finished transactions together with each other feature of the store. */
export const parkedWorlds = defineGeneralTest<Cluster, Round[]>({
  id: 'shardkv/E/parked-worlds',
  title: 'Other operations meet half-finished transactions',
  about:
    'A partition stops many transactions halfway. Then their shards move, or servers restart, catch up from ' +
    'snapshots or lose their leader. Other operations of every kind use the same keys. If only this test fails, ' +
    'check that every operation respects the locks, and that locks for reads also survive transfers and snapshots.',
  points: 0.5,
  servers: 1,
  network: links,
  settings: { clients: 2, maxLogBytes: LOG_BYTES },
  situations: { [PARKED]: 'always' },
  timeLimitMs: PATIENT_MS,
  plan: (draw) => AIMS.map((aim) => ({ ...drawEach(draw, ROUND), ...aim })),
  run: (cluster, rounds) => play(cluster, rounds, drawOperationSequence),
});

/** One plain round of {@link parkedWorlds}, which rarely draws a transaction that is rejected. */
export const rejectionWorlds = defineGeneralTest<Cluster, Round[]>({
  ...parkedWorlds,
  id: 'shardkv/E/rejection-worlds',
  title: 'A rejected transaction still reads at one instant',
  about:
    'A partition stops many transactions halfway, each with a condition that fails. Meanwhile, clients write ' +
    'their keys one after another. The entries that a transaction returns must have existed together. If only ' +
    'this test fails, check that a shard locks its keys even when a condition fails.',
  points: 0,
  plan: (draw) => [
    { subject: 'stays', servers: 'stay', client: draw.pick(['stays', 'is cut off too']), duplicates: 0 },
  ],
  run: (cluster, rounds) => play(cluster, rounds, drawRejection),
});
