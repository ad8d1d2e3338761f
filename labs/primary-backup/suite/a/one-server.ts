import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { INSTRUCTIONS_PER_MS } from '../../src/numbers.ts';
import { broken } from '../../src/words.ts';
import { greetBusyGuest, SLOW_MS } from '../shared/busy-disk.ts';
import { GIVEN_MS, PROMPT_MS, SLOW_PASS_MS } from '../shared/limits.ts';

const alone = { points: 0.5, servers: 1, network: () => labrpc() } as const;

export const busyGuest = defineTest<Cluster>({
  ...alone,
  id: 'primary-backup/A/busy-guest',
  title: 'A packet interrupts a busy guest',
  about:
    'One server runs without a backup. A packet arrives during a long computation. The guest must get it ' +
    'as an interrupt, before the computation ends (§2.1).',
  settings: { guest: 'gauge' },
  async run(cluster) {
    const { world, gauge } = cluster;
    gauge.send(1, 4 * GIVEN_MS * INSTRUCTIONS_PER_MS);
    await world.sleep(world.draw.integer(5, 20));
    gauge.send(2, 100);
    await world.until(() => cluster.recordedBy('n1').packets === 2, {
      withinMs: GIVEN_MS,
      everyMs: 1,
      violation: () =>
        broken(
          'availability/not interrupted',
          { waited: GIVEN_MS },
          { kind: 'liveness', lead: { kind: 'stuck packet' } },
        ),
    });
  },
});

export const busyDisk = defineTest<Cluster>({
  ...alone,
  id: 'primary-backup/A/busy-disk',
  title: 'The guest runs while its disk is busy',
  about:
    'One server runs without a backup, and each disk request takes a few hundred milliseconds. Meanwhile ' +
    'the guest must keep running and receiving packets (§3.4).',
  settings: { guest: 'disk' },
  async run(cluster) {
    const { world, disk, storage } = cluster;
    disk.patienceMs = SLOW_PASS_MS;
    disk.repeatMs = Infinity;
    storage.times = SLOW_MS;
    const working = world.spawn(() => disk.pass(1, 1));
    await greetBusyGuest(cluster);
    await working;
  },
});

/** On a machine this slow, a timer often fires during the run in which the guest replaces it. */
const SLOWNESS = 50;

export const timer = defineTest<Cluster>({
  ...alone,
  id: 'primary-backup/A/timer',
  title: "The guest's timer fires",
  about:
    'One server runs without a backup. A client keeps renewing a key that is about to expire, so the ' +
    'guest keeps replacing its timer. A replaced timer must not fire, and the last one must (§2.1).',
  async run(cluster) {
    const { world, kv } = cluster;
    await cluster.slowMachine('n1', SLOWNESS);
    for (let i = 0; i < 20; i++) {
      await kv.request(1, { operation: 'put', key: 'a', value: 'x', ttlMs: world.draw.integer(2, 12) });
      await kv.request(1, { operation: 'put', key: 'a', value: 'x', ttlMs: 100 });
    }
    await cluster.slowMachine('n1', 1);
    await world.sleep(100 + PROMPT_MS);
    // Look at the timer first, because a request would wake a loop that has missed it.
    if (world.driver('n1')?.machine.timerMs !== Infinity || (await kv.holds(1, 'a')))
      world.fail(broken('timers/never fired', { waited: PROMPT_MS }, { kind: 'liveness' }));
  },
});

/** A loop that polls ten times per millisecond stays well below this many events in `IDLE_MS`. */
const SPINNING_EVENTS = 1_000;
const IDLE_MS = 20;

export const idle = defineTest<Cluster>({
  id: 'primary-backup/A/idle',
  title: 'An idle guest sleeps',
  about:
    'One server runs without a backup, and gets no packet for a while. Its loop must sleep until the next ' +
    'packet arrives.',
  points: 0,
  servers: 1,
  network: () => labrpc(),
  async run({ world, kv }) {
    await world.sleep(IDLE_MS);
    const { events } = world.counters('n1');
    if (events > SPINNING_EVENTS)
      world.fail(
        broken('availability/never sleeps', { node: 'n1', events, ms: IDLE_MS }, { kind: 'liveness' }),
      );
    await kv.put(1, 'a', 'x');
  },
});
