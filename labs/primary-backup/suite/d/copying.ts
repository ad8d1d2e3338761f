import { compose, labrpc, limitedBandwidth } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { SLICE } from '../../src/numbers.ts';
import { broken } from '../../src/words.ts';
import { untilServed } from '../shared/answered.ts';
import { CONFIRMED_MS, MAX_GAP_MS, PROMPT_MS, REDUNDANT_MS } from '../shared/limits.ts';
import { LINK_BYTES_PER_MS } from '../shared/networks.ts';
import { copiedTo, failOver, goOnAlone, REPAIR_MS } from '../shared/redundancy.ts';

export const serving = defineTest<Cluster>({
  id: 'primary-backup/D/serving',
  title: 'The guest keeps serving during a copy',
  about:
    "The channel between the servers is slow, and the guest's memory is full. The guest must keep " +
    'serving while its machine is copied to the spare, and no client may wait long. Changes made during ' +
    'the copy must not be lost (§3.1).',
  points: 1,
  servers: 3,
  network: () => compose(labrpc(), limitedBandwidth(LINK_BYTES_PER_MS)),
  settings: { guest: 'kv' },
  situations: { 'the spare went live': 'always' },
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    for (let i = 0; i < 120; i++) {
      await kv.request(1, { operation: 'put', key: `key ${i}`, value: world.nonce().repeat(30) });
    }
    world.crash('n2');
    await goOnAlone(cluster);
    const until = world.now + REDUNDANT_MS;
    let longest = 0;
    for (let i = 0; world.now < until; i++) {
      const asked = world.now;
      await kv.request(2, { operation: 'append', key: `log ${i % 5}`, value: `${i},` });
      longest = Math.max(longest, world.now - asked);
      await world.sleep(20);
    }
    world.bound('ms of client delay during the copy', Math.round(longest), { atMost: MAX_GAP_MS });
    if ((await failOver(cluster)) === 'n3') world.reached('the spare went live');
    for (let i = 0; i < 5; i++) await kv.get(3, `log ${i}`);
    await kv.appendWords(1, 'after', 2);
    await cluster.settle();
  },
});

/** Crashes the backup, and waits until a copy is on its way to the spare. */
async function untilHalfCopied(cluster: Cluster): Promise<void> {
  const { world, kv } = cluster;
  // Make the machine large enough to be copied in several pieces.
  for (let i = 0; i < 40; i++)
    await kv.request(1, { operation: 'put', key: `key ${i}`, value: world.nonce().repeat(30) });
  world.crash('n2');
  await goOnAlone(cluster);
  const copied = cluster.channelBytes;
  await world.until(() => cluster.channelBytes - copied > 20_000 || cluster.countOf('n3') > 0, {
    withinMs: REDUNDANT_MS,
    everyMs: 1,
    violation: () => broken('redundancy/no copy', {}, { kind: 'liveness' }),
  });
}

export const stalledCopy = defineTest<Cluster>({
  id: 'primary-backup/D/stalled-copy',
  title: "Clients don't wait for an unfinished copy",
  about:
    'The spare stops responding before it has the whole machine, and the storage is unreachable. That ' +
    "spare can't take over, so the primary must keep answering clients without waiting for it (§3.1).",
  points: 1,
  servers: 3,
  network: () => compose(labrpc(), limitedBandwidth(LINK_BYTES_PER_MS)),
  situations: { 'the guest answered during the copy': 'always' },
  avoidable: true,
  async run(cluster) {
    const { world, kv, storage } = cluster;
    await untilHalfCopied(cluster);
    if (cluster.countOf('n3') > 0) return;
    world.pause('n3');
    storage.cut('n1');
    const asked = world.now;
    const working = world.spawn(async () => {
      await kv.get(2, 'key 0');
      world.bound('ms of client delay during the copy', Math.round(world.now - asked), {
        atMost: MAX_GAP_MS,
      });
    });
    await world.sleep(2 * MAX_GAP_MS);
    storage.mend('n1');
    await working;
    world.reached('the guest answered during the copy');
  },
});

export const wholeState = defineTest<Cluster>({
  id: 'primary-backup/D/whole-state',
  title: "A new backup needs more than the machine's snapshot",
  about:
    "A primary has no backup, and its clock is ahead. It also has a packet that it can't send, because " +
    'the switch is unreachable. A spare boots, receives a copy and goes live. The spare must send the ' +
    "pending packet, and the guest's time must not go backwards.",
  points: 2,
  servers: 3,
  network: () => labrpc(),
  settings: { guest: 'kv', clocksOffMs: { n1: 900, n2: 900, n3: -900 } },
  situations: { 'a packet was held up during the copy': 'always' },
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    // After the partition, clients get no answers until the spare has become the backup and gone live.
    kv.patienceMs = 2 * REPAIR_MS;
    await kv.appendWords(1, 'a', world.draw.integer(1, 3));
    world.crash('n3');
    world.crash('n2');
    await goOnAlone(cluster);
    await kv.request(1, { operation: 'put', key: 'later gone', value: 'x', ttlMs: 60_000 });
    await world.sleep(world.draw.integer(0, 50));
    const before = cluster.outputsOf('n1');
    const working = world.spawn(() => kv.appendWords(2, 'b', 1));
    await untilServed(cluster, 'availability/no output', () => cluster.outputsOf('n1') > before, {
      withinMs: PROMPT_MS,
      everyMs: 0.01,
    });
    cluster.network.cut('n1');
    world.reached('a packet was held up during the copy');
    world.restart('n3');
    await copiedTo(cluster, 'n3');
    await world.sleep(CONFIRMED_MS);
    if (world.isUp('n1')) await failOver(cluster);
    await working;
    await kv.request(1, { operation: 'put', key: 'even later gone', value: 'x', ttlMs: 60_000 });
    await cluster.settle();
  },
});

export const sentWhileCopied = defineTest<Cluster>({
  id: 'primary-backup/D/sent-while-copied',
  title: 'The guest answers during a copy',
  about:
    "The guest answers a client while its machine is half copied, and the answer can't be sent. The " +
    'snapshot and its metadata were taken before the guest answered, so the answer must come from ' +
    'replaying the log. The new backup goes live and must send the answer once (§3.1).',
  points: 1,
  servers: 3,
  network: () => compose(labrpc(), limitedBandwidth(LINK_BYTES_PER_MS)),
  settings: { guest: 'kv' },
  situations: { 'the guest answered during the copy': 'always' },
  avoidable: true,
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    kv.patienceMs = 2 * REPAIR_MS;
    await untilHalfCopied(cluster);
    const before = cluster.outputsOf('n1');
    const working = world.spawn(() => kv.appendWords(2, 'b', 1));
    await untilServed(cluster, 'availability/no output', () => cluster.outputsOf('n1') > before, {
      withinMs: PROMPT_MS,
      everyMs: 0.01,
    });
    cluster.network.cut('n1');
    if (cluster.countOf('n3') <= 0) world.reached('the guest answered during the copy');
    await copiedTo(cluster, 'n3');
    await world.sleep(CONFIRMED_MS);
    if (world.isUp('n1')) await failOver(cluster);
    await working;
    await kv.appendWords(1, 'a', 1);
    await cluster.settle();
  },
});

export const inherited = defineTest<Cluster>({
  id: 'primary-backup/D/inherited',
  title: 'A packet stays unsent through two failovers',
  about:
    'The switch rejects one packet, first from the primary and then from its successor. The successor ' +
    'makes a new backup and crashes. That backup must send the packet (§3.1).',
  points: 0.25,
  servers: 3,
  network: () => labrpc(),
  async run(cluster) {
    const { world, kv, network } = cluster;
    network.rejectedPacket = 1;
    kv.remind(1);
    await world.sleep(world.draw.integer(60, 100));
    await failOver(cluster);
    await copiedTo(cluster, 'n3', REPAIR_MS, 5);
    await world.sleep(CONFIRMED_MS);
    world.crash('n2');
    // A call that is still on its way to the switch must fail too.
    await world.sleep(1);
    network.rejectedPacket = undefined;
    await cluster.nextLive('n2');
    await cluster.settle();
  },
});

const MAX_LAG = 10_000;

export const newLag = defineTest<Cluster>({
  id: 'primary-backup/D/new-lag',
  title: 'The lag limit applies to a new backup',
  about:
    'The guest computes without an exit while its machine is copied to a slower spare. Once that spare is ' +
    'the backup, the primary must wait for it (§3.2).',
  points: 0,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge', maxLag: MAX_LAG },
  async run(cluster) {
    const { world, gauge } = cluster;
    world.crash('n2');
    await goOnAlone(cluster);
    await cluster.slowMachine('n1', 400);
    gauge.send(1, 100 * MAX_LAG);
    await world.sleep(100);
    world.restart('n2');
    await copiedTo(cluster, 'n2', REDUNDANT_MS, 5);
    await cluster.slowMachine('n2', 2_000);
    await world.sleep(CONFIRMED_MS);
    // The primary may keep the lead that it gained during the copy, but must not run on.
    const reached = cluster.countOf('n1') + SLICE;
    await world.sleep(200);
    const ahead = cluster.countOf('n1') - cluster.countOf('n2');
    if (cluster.countOf('n1') > reached && ahead > MAX_LAG)
      world.fail(broken('bounded lag/ahead', { node: 'n1', ahead, limit: MAX_LAG }));
  },
});
