import { compose, labrpc, slowDirection } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { checkCaughtUp } from './caught-up.ts';

/** How long the backup's answers are on their way, in ms: many send an entry again by then. */
const ANSWER_MS = 70;

const slowAnswers = defineTest<Cluster>({
  id: 'primary-backup/B/slow-answers',
  title: 'Slow acknowledgements',
  about:
    'The backup’s answers take 70 ms, so that entries go again before the first answer is there, and are answered ' +
    'twice. Then what the primary sends is lost, its guest answers a client, and the primary crashes. Late answers ' +
    'tell how far the log had arrived when they left, and nothing of that packet (§2.2).',
  points: 1,
  servers: 2,
  network: () => compose(labrpc(), slowDirection('n2', 'n1', ANSWER_MS)),
  settings: { guest: 'kv' },
  situations: { 'an answer was ready when the primary died': 'always' },
  avoidable: true,
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 2);
    cluster.checkNobodyWentLive();
    cluster.storage.cut('n1');
    world.network.block('n1', 'n2');
    const before = cluster.outputsOf('n1');
    const working = world.spawn(() => kv.appendWords(2, 'a', 2));
    await world.sleep(ANSWER_MS + world.draw.integer(0, 20));
    if (cluster.outputsOf('n1') > before) world.reached('an answer was ready when the primary died');
    world.crash('n1');
    cluster.heal();
    await working;
    await kv.appendWords(1, 'a', 1);
    await cluster.settle();
  },
});

/** How long nothing arrives at the backup, in ms: much less than a server that has failed is silent. */
const BREAK_MS = 50;

/** Packets that come for the guest meanwhile: more than most send in one message. */
const BURST = 100;

/** Instructions of the work in which they find it: 75 ms. */
const WORK = 1_500_000;

const burst = defineTest<Cluster>({
  id: 'primary-backup/B/burst',
  title: 'A log that has to go again',
  about:
    'For 50 ms all that the primary sends is lost, while its guest works and gets packet after packet. Then the ' +
    'log goes again, in several messages. What a message says of the machine holds behind the entries that it ' +
    'brings, not behind those that are yet to come (§2.1).',
  points: 1,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge' },
  situations: { 'the backup had replayed everything': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, gauge } = cluster;
    await world.sleep(world.draw.integer(5, 25));
    world.network.block('n1', 'n2');
    gauge.send(1, WORK);
    for (let i = 2; i <= BURST; i++) {
      await world.sleep(BREAK_MS / BURST);
      gauge.send(i, 100);
    }
    world.network.heal();
    await checkCaughtUp(cluster);
  },
});

/** Tests of what crosses the logging channel, and when. */
export const channel = [slowAnswers, burst];
