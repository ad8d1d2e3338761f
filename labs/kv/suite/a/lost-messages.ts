import type { KvClerk } from '@lockstep/api';
import { compose, repetition } from '@lockstep/test-harness/faults';
import type { MessageFate, NetworkModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Task } from '../../src/client.ts';
import type { Cluster } from '../../src/cluster.ts';
import { readAll } from '../../src/load.ts';
import { SEQUENCE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { ALWAYS_UP } from '../shared/steps.ts';

/** Requests are lost for a dozen timeouts. Replies are lost for less than one, so that a report shows one retry. */
const LOSS_MS = { request: 6000, reply: 100 };

type Lost = keyof typeof LOSS_MS;
type Use = (clerk: KvClerk) => Promise<unknown>;

function losing(lost: Lost): NetworkModel {
  const name = lost === 'request' ? 'every request is lost' : 'every reply is lost';
  const lose = (fate: MessageFate): void => {
    fate.lost = true;
  };
  return { ...reliable(), name, effects: [name], [lost]: lose };
}

/** Uses one clerk in several ways, and loses the first messages of each. A second clerk would need an id. */
async function withLoss(cluster: Cluster, lost: Lost, uses: readonly Use[]): Promise<void> {
  let clerk: KvClerk | undefined;
  const task =
    (use: Use): Task =>
    async (client) => {
      await use((clerk ??= client.makeClerk()));
    };
  // Some clerks open a session with their first write. The loss must hit the write itself.
  const put = task((own) => own.put('k1', cluster.token()));
  const first = await cluster.begin(cluster.client(0), 'a put', put);
  await cluster.ended([first], SEQUENCE_MS, ALWAYS_UP);
  for (const use of uses) {
    cluster.network.use(losing(lost));
    const started = await cluster.begin(cluster.client(0), 'an operation', task(use));
    await cluster.sleep(LOSS_MS[lost]);
    cluster.network.use(reliable());
    await cluster.ended([started], SEQUENCE_MS, ALWAYS_UP);
  }
}

const lostRequest = defineTest<Cluster>({
  id: 'kv/A/lost-request',
  title: 'A request is lost',
  about:
    'The network loses every request for six seconds, first during an append and then during a get. The ' +
    'clerk must retry until it gets a reply. No reply is lost.',
  points: 0,
  servers: 1,
  network: reliable,
  settings: { isAlone: true },
  run: (cluster) =>
    withLoss(cluster, 'request', [
      (clerk) => clerk.append('k0', cluster.token()),
      (clerk) => clerk.get('k0'),
    ]),
});

const lostReply = defineTest<Cluster>({
  id: 'kv/A/lost-reply',
  title: 'A reply is lost',
  about:
    'The server executes an append, but its reply is lost, so the clerk retries. The append must take ' +
    'effect only once. Then the same happens to a put and to a conditional put.',
  points: 0,
  servers: 1,
  network: reliable,
  settings: { isAlone: true },
  run: (cluster) =>
    withLoss(cluster, 'reply', [
      (clerk) => clerk.append('k0', cluster.token()).then(() => clerk.get('k0')),
      (clerk) => clerk.put('k2', cluster.token()).then(() => clerk.get('k2')),
      (clerk) => clerk.putIf('k3', cluster.token(), 0).then(() => clerk.get('k3')),
    ]),
});

/** The delay of each duplicate in ms. It arrives after the later appends, and before the first one is retried. */
const AGAIN_MS = 80;
/** Long enough for one request and its reply. */
const MOMENT_MS = 1;
/** Too many for a server that keeps a fixed number of recent results within the size limit. */
const LATER_APPENDS = 100;

const overtaken = defineTest<Cluster>({
  id: 'kv/A/overtaken-request',
  title: 'Later requests finish before a retry',
  about:
    "An append's request is lost. Before the clerk retries, it finishes 100 other appends, and their " +
    'duplicates arrive. Then the same happens after a lost reply. Each append must take effect once, and ' +
    'return its own version.',
  points: 0,
  servers: 1,
  network: reliable,
  settings: { isAlone: true },
  async run(cluster) {
    let kept: KvClerk | undefined;
    const appends =
      (key: string, count: number): Task =>
      async (client) => {
        const clerk = (kept ??= client.makeClerk());
        for (let i = 0; i < count; i++) await clerk.append(key, cluster.token());
      };
    const client = cluster.client(0);
    // Some clerks open a session with their first write. The loss must hit the write itself.
    await cluster.run(client, 'an append', appends('k0', 1));
    for (const lost of ['request', 'reply'] as const) {
      cluster.network.use(losing(lost));
      const first = await cluster.begin(client, 'an append', appends('k0', 1));
      await cluster.sleep(MOMENT_MS);
      cluster.network.use(compose(reliable(), repetition(AGAIN_MS)));
      const later = await cluster.begin(client, 'appends', appends('k1', LATER_APPENDS));
      await cluster.ended([first, later], SEQUENCE_MS, ALWAYS_UP);
      await cluster.run(client, 'a last look', readAll(2));
    }
  },
});

/** A learner's first faults, one at a time. `kv/A/unreliable` carries the points for these rules. */
export const lostMessages = [lostRequest, lostReply, overtaken];
