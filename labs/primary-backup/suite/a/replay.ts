import { labrpc, reordering } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { INSTRUCTIONS_PER_MS } from '../../src/numbers.ts';
import { broken } from '../../src/words.ts';
import { unanswered, untilAnswered } from '../shared/answered.ts';
import { checkCaughtUp } from '../shared/caught-up.ts';
import { CATCH_UP_MS, FAILOVER_MS, PROMPT_MS } from '../shared/limits.ts';

export const logSent = defineTest<Cluster>({
  id: 'primary-backup/A/log-sent',
  title: 'The primary sends its log',
  about:
    "The primary's guest gets a few packets. After each one, the primary must send its backup a message " +
    "(§2.1). The backup doesn't have to replay anything yet.",
  points: 0,
  servers: 2,
  network: () => labrpc(),
  async run({ world, kv }) {
    for (const key of ['a', 'b', 'c']) {
      const before = world.counters('n1').messages;
      await kv.put(1, key, 'x');
      await world.until(() => world.counters('n1').messages > before, {
        withinMs: CATCH_UP_MS,
        violation: () =>
          broken('replay/no log', { waited: CATCH_UP_MS }, { kind: 'liveness', lead: { kind: 'no log' } }),
      });
    }
  },
});

export const inputs = defineTest<Cluster>({
  id: 'primary-backup/A/inputs',
  title: 'The backup gets every input',
  about:
    "The primary's guest gets packets, random words, clock values and a timer interrupt. The backup's " +
    "guest must get each of them at the same instruction count (§2.1). It doesn't have to run beyond the " +
    'last input yet.',
  points: 0.5,
  servers: 2,
  network: () => reordering(0.3, 2),
  settings: { guest: 'kv', clocksOffMs: { n1: 400, n2: -300 } },
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.request(1, { operation: 'create', key: '', value: 'random key', ttlMs: 20 });
    await world.sleep(100);
    await kv.appendWords(1, 'a', 3);
    await world.sleep(CATCH_UP_MS);
    const [primary = 0, backup = 0] = world.servers.map((one) => world.driver(one)?.machine.injected.inputs);
    if (primary === backup) return cluster.checkNobodyWentLive();
    world.fail(broken('replay/fewer inputs', { primary, backup }, { kind: 'liveness' }));
  },
});

export const replay = defineTest<Cluster>({
  id: 'primary-backup/A/replay',
  title: 'Deterministic replay',
  about:
    'A client uses the key/value guest, which reads the clock, generates random keys and sets timers. ' +
    'The backup must give its machine the same inputs at the same instruction counts, and soon catch up ' +
    'with the primary (§2.1).',
  points: 3,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'kv', clocksOffMs: { n1: 400, n2: -300 } },
  situations: { 'the backup had replayed everything': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { kv } = cluster;
    await kv.appendWords(1, 'a', 10);
    await kv.request(1, { operation: 'create', key: '', value: 'random key', ttlMs: 100 });
    await kv.request(1, { operation: 'put', key: 'b', value: 'soon gone', ttlMs: 50 });
    await checkCaughtUp(cluster);
  },
});

export const disk = defineTest<Cluster>({
  id: 'primary-backup/A/disk',
  title: 'Replay of disk completions',
  about:
    'The guest program in this test writes to its disk and reads from it. Disk requests complete at ' +
    'unpredictable times, and the completions carry data. The backup must take these completions from ' +
    'the log, without accessing the storage itself (§2.1, §4.1).',
  points: 2,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'disk' },
  situations: { 'the backup had replayed everything': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    for (let pass = 1; pass <= 5; pass++) await cluster.disk.pass(1, pass);
    await checkCaughtUp(cluster);
  },
});

export const interrupts = defineTest<Cluster>({
  id: 'primary-backup/A/interrupts',
  title: 'Interrupts arrive at the same instruction',
  about:
    'Packets arrive while the guest is computing, and its answers depend on where it is interrupted. The ' +
    'backup must deliver each interrupt at the same instruction as the primary did (§2.1).',
  points: 3,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge' },
  situations: { 'the backup had replayed everything': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, gauge } = cluster;
    for (let number = 1; number <= 40; number++) {
      gauge.send(number, world.draw.integer(1_000, 60_000));
      await world.sleep(world.draw.integer(0, 2_000) / 1000);
    }
    await world.until(() => gauge.answers.size === 40, {
      withinMs: FAILOVER_MS,
      violation: () => unanswered(cluster, 40, FAILOVER_MS),
    });
    await checkCaughtUp(cluster);
  },
});

/** The primary's slowdown. A backup that runs on its own soon overtakes it. */
const SLOWNESS = 100;
const instructionsIn = (ms: number): number => (ms * INSTRUCTIONS_PER_MS) / SLOWNESS;

export const lateInterrupt = defineTest<Cluster>({
  id: 'primary-backup/A/late-interrupt',
  title: 'An interrupt after a long computation',
  about:
    "The primary's machine is slow. Its guest computes for more than half a second without an input, and then " +
    "a packet interrupts it. Silence doesn't mean that the primary is idle, so the backup must never run " +
    'further than the primary has (§2.1).',
  points: 0,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge' },
  situations: { 'the backup had replayed everything': 'always' },
  async run(cluster) {
    const { world, gauge } = cluster;
    await cluster.slowMachine('n1', SLOWNESS);
    // A backup that waits for silence can't wait this long, or it would miss its deadline for catching up.
    const quietMs = CATCH_UP_MS + world.draw.integer(20, 100);
    // The first answer makes every design log both requests.
    gauge.send(1, instructionsIn(30));
    gauge.send(2, instructionsIn(2 * quietMs));
    await untilAnswered(cluster, 1, PROMPT_MS);
    await world.sleep(quietMs);
    gauge.send(3, 100);
    await untilAnswered(cluster, 3, 2 * PROMPT_MS);
    await checkCaughtUp(cluster);
  },
});
