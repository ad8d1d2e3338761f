import { shardOf, type NodeId, type ShardWrite } from '@lockstep/api';
import { disk } from '@lockstep/test-harness/faults';
import {
  SINGLE_FAULT_SITUATION,
  aimFaults,
  drawEach,
  RAFT_SCOPE,
  SINGLE_FAULTS,
} from '@lockstep/test-harness/services';
import type { Drawn, EpisodeRun } from '@lockstep/test-harness/services';
import { defineGeneralTest, type Test } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster, Task } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { AT_ONCE, ELECTION_MS } from '../../src/numbers.ts';
import { shardsOf } from '../../src/served.ts';
import { ClerkCache, readAll } from '../../src/tasks.ts';
import { DELETION_MS, PER_CONFIGURATION_MS, SETTLE_MS, TRANSACTIONS_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { recover } from '../shared/quiet.ts';
import { PATIENT_MS } from '../shared/settings.ts';
import { boundIdleCalls } from '../shared/steps.ts';

const { crash, powerFailure, partition, loss, lossWith, delayDuring, oldRequests } = SINGLE_FAULTS;
const FAULTS = [
  oldRequests,
  loss,
  crash('receiver'),
  crash('sender'),
  lossWith(powerFailure('sender')),
  powerFailure('receiver'),
  delayDuring(partition('sender', ELECTION_MS)),
];

const WORLD = {
  /** With a snapshot after each entry, a restart needs all of it. Without any, the whole log is applied again. */
  hasSnapshots: [true, false],
  /** On a slow disk, a new leader spends a while with outdated state before its first entry commits. */
  writeMs: [0.2, 40, 40],
} as const;

const WHY = 'a single fault was over';
const POLL_MS = 20;
/** Far more than anything else on a server's disk. */
const VALUE_BYTES = 20_000;

/** Returns the servers of the machine's group or of the controller. */
function groupOf(cluster: Cluster, node: NodeId): readonly NodeId[] {
  const all = [cluster.controllers, ...cluster.groups.map(({ servers }) => servers)];
  return all.find((servers) => servers.includes(node)) ?? [];
}

async function aim(
  cluster: Cluster,
  trials: number,
  lingerMs: number,
  prepare: () => EpisodeRun,
): Promise<void> {
  const hits = await aimFaults(cluster.world, {
    prepare: () => Promise.resolve(prepare()),
    groupOf: (node) => groupOf(cluster, node),
    isOwn: ({ scope }) => scope !== undefined && !scope.startsWith(RAFT_SCOPE),
    faults: FAULTS,
    trials,
    withinMs: SETTLE_MS,
    lingerMs,
  });
  if (hits > 0) cluster.reached(SINGLE_FAULT_SITUATION);
}

/** Moves one shard back and forth between two groups, while a clerk that knows only the old owner appends to it. */
async function handovers(cluster: Cluster): Promise<void> {
  await cluster.join(1, 2);
  const shard = cluster.draw.pick(await shardsOf(cluster, 1));
  const large = keyOf(shard);
  const key = keyOf(shard, 1);
  const client = cluster.client(0);
  const clerk = new ClerkCache();
  const append = (): Promise<StartedTask> =>
    cluster.begin(
      client,
      'an append',
      async (machine) => void (await clerk.of(machine).append(key, cluster.token())),
    );
  await cluster.run(client, 'a large value', async (machine) => {
    await clerk.of(machine).put(large, cluster.token(VALUE_BYTES));
  });
  let owner = 1;
  await aim(cluster, 24, PER_CONFIGURATION_MS, () => {
    const former = cluster.group(owner).servers;
    owner = 3 - owner;
    const tasks: StartedTask[] = [];
    return {
      roleOf: (node) => (former.includes(node) ? 'former owner' : node.charAt(0)),
      async begin() {
        tasks.push(await append());
        tasks.push(
          await cluster.begin(
            cluster.administrator(),
            `shard ${shard} moves to ${owner}`,
            async (machine) => {
              await machine.makeAdministrator().move(shard, owner);
            },
          ),
        );
      },
      isDone: () => tasks.every((task) => cluster.hasEnded(task)),
      async check() {
        await cluster.ended(tasks, WHY);
        // A new clerk asks the new owner.
        await cluster.run(client, 'a look', readAll([large, key]));
        if (cluster.world.settings['maxLogBytes'] !== undefined) await checkDeleted(cluster, former);
      },
    };
  });
  await checkRefusals(cluster, shard, owner);
}

/** The former owner must finish its half of the handover too. It may have to elect a leader first. */
async function checkDeleted(cluster: Cluster, servers: readonly NodeId[]): Promise<void> {
  const { world } = cluster;
  const bytes = (): number => Math.max(...servers.map((server) => world.diskBytes(server)));
  const deadline = world.now + SETTLE_MS + DELETION_MS;
  while (bytes() >= VALUE_BYTES && world.now < deadline) await cluster.sleep(POLL_MS);
  if (bytes() >= VALUE_BYTES)
    world.bound('bytes on the disk of a former owner', bytes(), { atMost: VALUE_BYTES - 1, of: 'disk' });
}

/** A new owner that is up but not ready refuses a shard at once, so nothing but a pause slows the retries down. */
async function checkRefusals(cluster: Cluster, shard: number, owner: number): Promise<void> {
  const { servers } = cluster.group(3 - owner);
  cluster.cut(servers, cluster.controllers);
  await cluster.move(shard, 3 - owner);
  await boundIdleCalls(cluster, 'calls per second by an idle server');
  cluster.network.heal();
  await recover(cluster, { keys: [keyOf(shard)] });
  await cluster.run(cluster.client(0), 'a look', readAll([keyOf(shard)]));
}

/** Runs one transaction across two groups at a time. */
async function transactions(cluster: Cluster): Promise<void> {
  await cluster.join(1, 2);
  const owned = [await shardsOf(cluster, 1), await shardsOf(cluster, 2)];
  const keys = owned.map((shards) => keyOf(cluster.draw.pick(shards)));
  const client = cluster.client(0);
  const clerk = new ClerkCache();
  let versions = keys.map(() => 0);
  const read = (): Promise<void> =>
    cluster.run(
      client,
      'a look',
      async (machine) => {
        const { entries } = await machine.makeClerk().transact(keys, []);
        versions = entries.map(({ version }) => version);
      },
      TRANSACTIONS_MS,
    );
  await cluster.run(
    client,
    'a first look',
    async (machine) => void (await clerk.of(machine).transact(keys, [])),
  );
  /** @param stale the position of a write whose condition fails, or -1. */
  const episode = (stale: number): EpisodeRun => {
    const tasks: StartedTask[] = [];
    const write = (key: string, i: number): ShardWrite => {
      const version = (versions[i] ?? 0) + (i === stale ? 1 : 0);
      return { key, value: cluster.token(), version };
    };
    return {
      roleOf: (node) => /^g\d+/.exec(node)?.[0] ?? (node === client ? 'client' : undefined),
      async begin() {
        tasks.push(
          await cluster.begin(client, 'a transaction', async (machine) => {
            await clerk.of(machine).transact(keys, keys.map(write));
          }),
        );
      },
      isDone: () => tasks.every((task) => cluster.hasEnded(task)),
      check: () => cluster.ended(tasks, WHY, TRANSACTIONS_MS).then(read),
    };
  };
  const stale = cluster.draw.integer(0, keys.length - 1);
  await aim(cluster, 20, POLL_MS, () => episode(-1));
  await aim(cluster, 4, POLL_MS, () => episode(stale));
  await abandonAfterMoves(cluster, keys, read);
  await recover(cluster, { keys });
}

/** A clerk with an outdated configuration begins a transaction, and its machine crashes at one of its messages. */
async function abandonAfterMoves(
  cluster: Cluster,
  keys: readonly string[],
  read: () => Promise<void>,
): Promise<void> {
  const client = cluster.client(1);
  let swaps = 0;
  const prepare = async (): Promise<EpisodeRun> => {
    const clerk = new ClerkCache();
    const write: Task = async (machine) => {
      await clerk.of(machine).transact(
        [],
        keys.map((key) => ({ key, value: cluster.token() })),
      );
    };
    await cluster.run(client, 'a transaction', write, TRANSACTIONS_MS);
    swaps++;
    for (const [i, key] of keys.entries()) await cluster.move(shardOf(key), 1 + ((i + swaps) % 2));
    await read();
    const tasks: StartedTask[] = [];
    return {
      roleOf: (node) => (node === client ? 'client' : node.charAt(0)),
      begin: async () => void tasks.push(await cluster.begin(client, 'a transaction', write)),
      isDone: () => tasks.every((task) => cluster.isOver(task)),
      check: () =>
        cluster
          .ended(tasks, WHY, TRANSACTIONS_MS)
          .then(() => cluster.sleep(ELECTION_MS / 2))
          .then(read),
    };
  };
  await aimFaults(cluster.world, {
    prepare,
    groupOf: (node) => (node === client ? [client] : []),
    isOwn: ({ type }) => type === 'request',
    faults: [crash('sender')],
    trials: 3,
    withinMs: SETTLE_MS,
    lingerMs: 0,
  });
}

function singleFaultsTest(
  test: Pick<Test<Cluster>, 'id' | 'title' | 'about'>,
  play: (cluster: Cluster) => Promise<void>,
): Test<Cluster> {
  return defineGeneralTest<Cluster, Drawn<typeof WORLD>>({
    ...test,
    points: 1,
    servers: 3,
    network: reliable,
    settings: { groups: 2, clients: 2 },
    situations: { [SINGLE_FAULT_SITUATION]: 'always' },
    timeLimitMs: PATIENT_MS,
    plan: (draw) => drawEach(draw, WORLD),
    world: ({ hasSnapshots, writeMs }) => ({
      settings: hasSnapshots ? { maxLogBytes: AT_ONCE } : {},
      disk: () => disk({ writeMs: [writeMs / 2, writeMs] }),
    }),
    run(cluster) {
      cluster.pollEvery(POLL_MS);
      return play(cluster);
    },
  });
}

/** Tests that aim one fault at one message. */
export const singleFaultWorlds = {
  D: singleFaultsTest(
    {
      id: 'shardkv/D/single-fault-worlds',
      title: 'One fault at one message of a handover',
      about:
        'A shard moves back and forth. Each time, one fault hits one kind of your messages, and then nothing else ' +
        'happens. No later configuration repairs anything: the new owner must serve the shard, and the former ' +
        'owner must delete it. Finally the new owner refuses the shard for a while, and the retries must stay cheap.',
    },
    handovers,
  ),
  E: singleFaultsTest(
    {
      id: 'shardkv/E/single-fault-worlds',
      title: 'One fault at one message of a transaction',
      about:
        'A clerk repeats a transaction across two groups. Each time, one fault hits one kind of your messages, ' +
        'and then nothing else happens. The transaction must end, and the next one must find its keys unlocked. ' +
        'Finally a clerk with an outdated configuration crashes in the middle of a transaction.',
    },
    transactions,
  ),
};
