import { compose, labrpc, slowDirection } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { checkCaughtUp } from './caught-up.ts';

/** The delay of the backup's replies in ms. Many implementations resend an entry in that time. */
const ANSWER_MS = 70;

const slowAnswers = defineTest<Cluster>({
  id: 'primary-backup/B/slow-answers',
  title: 'Slow acknowledgements',
  about:
    "The backup's acknowledgements take 70 ms, so the primary may resend entries and get duplicate " +
    "replies. Then the primary's messages are dropped, its guest answers a client, and it crashes. The " +
    'late acknowledgements cover only earlier entries, so the primary must not send that answer when ' +
    'they arrive (§2.2).',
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

/** How long nothing reaches the backup, in ms. This is much shorter than a failure timeout. */
const BREAK_MS = 50;

/** The number of packets that arrive meanwhile. Most implementations need several messages for them. */
const BURST = 100;

/** The instructions that the guest runs while they arrive, which take 75 ms. */
const WORK = 1_500_000;

const burst = defineTest<Cluster>({
  id: 'primary-backup/B/burst',
  title: 'The log has to be resent',
  about:
    "For 50 ms, all of the primary's messages are lost while its guest computes and receives many " +
    'packets. The primary then has to resend the log in several messages. A message must not tell the ' +
    'backup to run beyond a log entry that is still to be sent (§2.1).',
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

/** Tests of what the logging channel carries, and when. */
export const channel = [slowAnswers, burst];
