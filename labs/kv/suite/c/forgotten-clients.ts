import { OutcomeUnknown } from '@lockstep/api';
import type { KvClerk } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { compose, repetition } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Client, Task } from '../../src/client.ts';
import type { Cluster } from '../../src/cluster.ts';
import { readAll } from '../../src/load.ts';
import { say } from '../../src/words.ts';
import { LOG_BYTES } from '../shared/choices.ts';
import { reliable } from '../shared/networks.ts';
import { kept, unheard } from '../shared/sessions.ts';

const REMEMBERED = 4;

/** Tests sessions that the servers may forget. */
const forgotten = defineTest<Cluster>({
  id: 'kv/C/forgotten-clients',
  title: 'Retries from a forgotten client',
  about:
    "Servers have to remember only four clients. One client's appends are applied but the replies are " +
    'lost, and many other clients write before it retries. The client may get OutcomeUnknown, but its ' +
    'appends must not be applied twice. Its next request must succeed, and clients that the servers ' +
    'still remember must not be affected.',
  points: 1,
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
const regulars = defineTest<Cluster>({
  id: 'kv/C/remembered-clients',
  title: 'Regular clients are never forgotten',
  about:
    'Servers have to remember only four clients. Three regular clients take turns with many one-time ' +
    'clients, so the regulars are always among the four most recent writers. No server may forget any of ' +
    'the regular clients, even after a leader change. Use only the log to decide which client to forget.',
  points: 0.5,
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

const reading = defineTest<Cluster>({
  id: 'kv/C/reading-client',
  title: "A get doesn't count as a write",
  about:
    'The server has to remember only four clients. Four clients write, the first of them reads, and a ' +
    'fifth writes. The server may forget the first client, but none of the others.',
  points: 0,
  servers: 1,
  network: reliable,
  settings: { maxLogBytes: LOG_BYTES, maxClerks: REMEMBERED },
  async run(cluster) {
    await cluster.waitForLeader();
    const regular = new Regulars(() => cluster.token());
    await cluster.run(cluster.client(0), 'appends', async (client) => {
      const reader = client.makeClerk();
      await reader.put('k1', cluster.token());
      await regular.append(client);
      await reader.get('k1');
      await client.makeClerk().put('k1', cluster.token());
      await regular.append(client);
    });
  },
});

/** The delay of each duplicate in ms. By then, other clerks have pushed the first one out. */
const AGAIN_MS = 1000;
const HOUR_MS = 3_600_000;

const newcomer = defineTest<Cluster>({
  id: 'kv/C/forgotten-newcomer',
  title: "Duplicates of a forgotten clerk's first requests",
  about:
    'The server has to remember only four clerks. A new clerk appends once, and then others write until ' +
    'it may be forgotten. Then all of its requests arrive again, from the very first. They look like a ' +
    "new clerk's, but the append must not take effect twice. A clerk that really is new must be able to " +
    "write, although its machine's clock is behind.",
  points: 0,
  servers: 1,
  network: reliable,
  settings: { clients: 2, maxLogBytes: LOG_BYTES, maxClerks: REMEMBERED },
  async run(cluster) {
    const other = cluster.client(1);
    cluster.world.bendClock(other, { skewMs: HOUR_MS });
    await cluster.waitForLeader();
    cluster.network.use(compose(reliable(), repetition(AGAIN_MS)));
    await cluster.clerk().append('k0', cluster.token());
    cluster.network.use(reliable());
    for (let i = 0; i < 2 * REMEMBERED; i++) await cluster.clerk(other).put('k1', cluster.token());
    await cluster.sleep(AGAIN_MS);
    await cluster.clerk(other).get('k0');
    await cluster.run(cluster.client(0), 'a put', (client) =>
      remembered(client, say('never forgotten', {}), () => client.makeClerk().put('k1', cluster.token())),
    );
  },
});

/** Tests of `maxClerks`. */
export const forgottenClients = [forgotten, newcomer, regulars, reading];
