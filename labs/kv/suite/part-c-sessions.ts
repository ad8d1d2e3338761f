import { OutcomeUnknown } from '@lockstep/api';
import type { KvClerk } from '@lockstep/api';
import type { Sentence } from '@lockstep/linearizability';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Client, Task } from '../src/client.ts';
import type { Begun, Cluster } from '../src/cluster.ts';
import { forgiving, readAll } from '../src/load.ts';
import { ELECTION_MS, LOG_BYTES, SETTLE_MS } from '../src/numbers.ts';
import { say } from '../src/words.ts';
import { reliable } from './networks.ts';

const ROUNDS = 4;

/**
 * Makes a client append while its replies are blocked, runs `meanwhile`, and then lets the client's retries through.
 */
async function unheard(cluster: Cluster, round: number, meanwhile: () => Promise<void>): Promise<Begun> {
  const deaf = cluster.client(0);
  await cluster.run(deaf, 'an append that is heard', async (machine) => {
    const clerk = machine.makeClerk();
    await clerk.append('k2', cluster.token());
    kept.set(machine, clerk);
  });
  const begun = await cluster.begin(deaf, 'appends that are not heard', async (machine) => {
    const clerk = kept.get(machine) ?? machine.makeClerk();
    await Promise.all(
      Array.from({ length: 3 }, () => forgiving(() => clerk.append(`k${2 * round}`, cluster.token()))),
    );
  });
  for (const server of cluster.servers) cluster.network.block(server, deaf);
  await cluster.sleep(ELECTION_MS);
  await meanwhile();
  cluster.network.heal();
  await cluster.ended([begun], SETTLE_MS, 'the client was connected again');
  return begun;
}

/** The clerk that an earlier task created on each machine. */
const kept = new WeakMap<object, { append(key: string, value: string): Promise<number> }>();

/** Tests that sessions survive in snapshots. */
export const sessions = defineTest<Cluster, number[]>({
  id: 'kv/C/sessions',
  title: 'Retries across snapshots and restarts',
  about:
    "A client's appends are applied, but the replies are lost. Before its retries get through, the " +
    'servers take snapshots, restart from them, or receive them from the leader. So the snapshot must ' +
    'include the state that detects duplicates.',
  points: 2,
  servers: 3,
  network: reliable,
  settings: { clients: 2, maxLogBytes: LOG_BYTES },
  situations: { 'a server was sent a snapshot': 'always' },
  plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(0, 2)),
  async run(cluster, places) {
    for (const [round, place] of places.entries()) {
      const away = cluster.at(place);
      await unheard(cluster, round, async () => {
        // The absent server gets the appends only through a snapshot. After that, the majority depends on it.
        cluster.network.disconnect(away);
        await cluster.run(cluster.client(1), 'enough for snapshots', fill(cluster));
        cluster.crash(...cluster.servers.filter((server) => server !== away));
        cluster.restart(...cluster.servers);
        await cluster.run(cluster.client(1), 'enough for more', fill(cluster));
        cluster.network.connect(away);
        await cluster.sleep(ELECTION_MS / 2);
        if ((cluster.below(away)?.installed ?? 0) > 0) cluster.reached('a server was sent a snapshot');
        cluster.crash(cluster.at(place + 1));
        await cluster.run(cluster.client(1), 'a sign of life', fill(cluster));
      });
      cluster.restart(...cluster.servers);
    }
    await cluster.run(cluster.client(1), 'a last look', readAll(2 * ROUNDS));
  },
});

/** Makes enough puts for one or two snapshots, with a new clerk. */
export function fill(cluster: Cluster): Task {
  return async (machine) => {
    const clerk = machine.makeClerk();
    for (let i = 0; i < 25; i++) await clerk.put('k1', cluster.token());
  };
}

const REMEMBERED = 4;

/** Tests sessions that the servers may forget. */
export const forgotten = defineTest<Cluster>({
  id: 'kv/C/forgotten-clients',
  title: 'Retries from a forgotten client',
  about:
    "Servers have to remember only four clients. One client's appends are applied but the replies are " +
    'lost, and many other clients write before it retries. The client may get OutcomeUnknown, but its ' +
    'appends must not be applied twice. Its next request must succeed, and clients that the servers ' +
    'still remember must not be affected.',
  points: 2,
  servers: 3,
  network: reliable,
  settings: { clients: 3, maxLogBytes: LOG_BYTES, maxClerks: REMEMBERED },
  async run(cluster) {
    for (let round = 0; round < 2; round++) {
      await unheard(cluster, round, async () => {
        await cluster.run(cluster.client(1), 'many other clients', async (machine) => {
          for (let i = 0; i < 3 * REMEMBERED; i++) await machine.makeClerk().put('k1', cluster.token());
        });
      });
      await cluster.run(cluster.client(0), 'the client that was forgotten asks again', async (machine) => {
        const clerk = kept.get(machine);
        if (clerk === undefined) throw new Error('the client’s machine has not restarted');
        const why = say('forgotten again', {});
        await remembered(machine, why, () => clerk.append('k2', cluster.token()));
      });
      // Three concurrent clerks fit within the limit, so all of them must be remembered.
      await cluster.run(cluster.client(2), 'clients that are remembered', async (machine) => {
        const clerks = [machine.makeClerk(), machine.makeClerk(), machine.makeClerk()];
        for (let i = 0; i < 5; i++)
          await Promise.all(clerks.map((clerk) => clerk.append('k4', cluster.token())));
      });
      cluster.crash(...cluster.servers);
      cluster.restart(...cluster.servers);
    }
    await cluster.run(cluster.client(1), 'a last look', readAll(5));
  },
});

const VISITORS = 16;
/** The leader changes after this many one-time clients. */
const VISITORS_IN_A_TERM = 4;
const SUCCEEDED = 'those who write again and again did so under a leader that had not opened their sessions';

/** Clerks that write regularly. Their number is one less than the number of clerks that the servers must remember. */
class Regulars {
  readonly #token: () => string;
  #clerks: readonly KvClerk[] | undefined;

  constructor(token: () => string) {
    this.#token = token;
  }

  /** Each clerk appends once. All of them are among the last four writers. */
  readonly append: Task = async (client) => {
    this.#clerks ??= Array.from({ length: REMEMBERED - 1 }, () => client.makeClerk());
    for (const clerk of this.#clerks) {
      const why = say('not remembered', { count: REMEMBERED });
      await remembered(client, why, () => clerk.append('k0', this.#token()));
    }
  };
}

/** Makes a write that must not fail with `OutcomeUnknown`. */
async function remembered(
  client: Client,
  why: string | Sentence,
  write: () => Promise<unknown>,
): Promise<void> {
  try {
    await write();
  } catch (error) {
    if (!(error instanceof OutcomeUnknown)) throw error;
    client.misused(why);
  }
}

/** Tests that no server forgets a client that writes regularly. */
export const regulars = defineTest<Cluster>({
  id: 'kv/C/remembered-clients',
  title: 'Regular clients are never forgotten',
  about:
    'Servers have to remember only four clients. Three regular clients take turns with many one-time ' +
    'clients, so the regulars are always among the four most recent writers. No server may forget any of ' +
    'the regular clients, even after a leader change. Use only the log to decide which client to forget.',
  points: 1,
  servers: 3,
  network: reliable,
  settings: { clients: 2, maxLogBytes: LOG_BYTES, maxClerks: REMEMBERED },
  situations: { [SUCCEEDED]: 'always' },
  async run(cluster) {
    const regular = new Regulars(() => cluster.token());
    const first = await cluster.waitForLeader();
    for (let visitor = 1; visitor <= VISITORS; visitor++) {
      await cluster.run(cluster.client(0), 'those who write again and again', regular.append);
      await cluster.run(cluster.client(1), 'one who comes once', async (client) => {
        await client.makeClerk().put('k1', cluster.token());
      });
      if (visitor % VISITORS_IN_A_TERM !== 0) continue;
      const leader = await cluster.waitForLeader();
      if (leader !== first) cluster.reached(SUCCEEDED);
      cluster.crash(leader);
      await cluster.waitForLeader();
      cluster.restart(leader);
    }
    await cluster.run(cluster.client(0), 'a last look', readAll(2));
  },
});
