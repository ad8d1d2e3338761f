import type { Host } from '@lockstep/api';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Clerks } from '../src/redis/clerks.ts';
import { watchPeers, watchSizes } from '../src/size/grace.ts';
import { MIB } from '../src/size/usage.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const failAfter = (ms: number) => () => sleep(ms).then(() => Promise.reject(new Error('unavailable')));
const LEADER = { term: 1, isLeader: true, usage: { measured: 100 * MIB, logged: 0 } };

test.each([
  ['is busy', 8_000, failAfter(200)],
  ['has exited', 0, failAfter(1)],
  ['has restarted', 0, async () => ({ ...LEADER, isLeader: false })],
])('if a leader with 100 MiB %s, an empty follower waits %i ms for it', async (_, expected, later) => {
  const peer = { status: async (): Promise<unknown> => LEADER };
  const scope = { peer: () => peer, disk: { usedBytes: 0 } };
  const host = { clock: { now: Date.now, sleep }, scope: () => scope } as unknown as Host;
  const graceMs = watchPeers(
    host,
    ['n1'],
    () => ({ term: 1, isLeader: false, leaderHint: 'n1', usage: { measured: 0, logged: 0 } }),
    { ms: 0 },
  );
  peer.status = later;
  await vi.advanceTimersByTimeAsync(1_000);
  expect(graceMs()).toBe(expected);
});

test('an empty group waits for its leader while large shards arrive', () => {
  const host = { scope: () => ({ disk: { usedBytes: 0 } }) } as unknown as Host;
  const graceMs = watchPeers(
    host,
    [],
    () => ({ term: 1, isLeader: false, leaderHint: 'n1', usage: { measured: 0, logged: 0 } }),
    { ms: 8_000 },
  );
  expect(graceMs()).toBe(8_000);
});

test.each([
  [100, 17_000, 'answered'],
  [100, 19_000, 'RequestTimeoutError'],
  [0, 11_000, 'RequestTimeoutError'],
])(
  'if all servers of a store with %i MiB pause for %i ms, a request is %s',
  async (mib, pauseMs, expected) => {
    const peer = { status: async (): Promise<unknown> => ({ usage: { measured: mib * MIB, logged: 0 } }) };
    const host = { clock: { sleep }, scope: () => ({ peer: () => peer }) } as unknown as Host;
    const graceMs = watchSizes(host, () => ['n1']);
    const clerks = new Clerks(() => ({ clerk: {}, end: () => undefined }), 10_000, graceMs);
    await vi.advanceTimersByTimeAsync(1_500);
    peer.status = failAfter(1_000);
    const outcome = clerks.ask(() => sleep(pauseMs).then(() => 'answered')).catch((error) => error.name);
    await vi.advanceTimersByTimeAsync(pauseMs);
    expect(await outcome).toBe(expected);
  },
);
