import type { CallOptions, Host, ShardAdministrator, ShardClerk } from '@lockstep/api';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Shards } from '../src/groups/shards.ts';
import { cutOff } from '../src/intercept-calls.ts';
import { Clerks } from '../src/redis/clerks.ts';
import { MoveGrace } from '../src/size/move-grace.ts';
import { MIB } from '../src/size/usage.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

interface Rpc {
  get(key: string): unknown;
}

function hostWith(reply: (server: string, options?: CallOptions) => unknown): Host {
  const peer = (id: string): object => ({
    get: async (_: string, options?: CallOptions) => reply(id, options),
  });
  return { clock: { now: () => Date.now(), sleep }, peer, scope: () => hostWith(reply) } as unknown as Host;
}

test.each([
  ['stays', 2, []],
  ['leaves, and a restart has added a configuration without moves', 3, ['old']],
])(
  "a shard hasn't arrived while only its previous owner serves it, if that group %s",
  async (_, latest, leaving) => {
    const host = hostWith((server) => server === 'new' && sleep(5_000));
    const query = async (number = latest): Promise<object> => ({
      number,
      shards: [number === 1 ? 1 : 2],
      groups: { 1: ['old'], 2: ['new'] },
    });
    const clerks = new Clerks((unreachable = []) => {
      const { peer } = cutOff(host, unreachable).scope('store');
      const get = (key: string): Promise<unknown> =>
        peer<Rpc>('old')
          .get(key)
          .catch(() => peer<Rpc>('new').get(key));
      return { clerk: { get } as ShardClerk, end: vi.fn<() => never>() };
    }, 1_000);
    const arrived = vi.fn<() => never>();
    void new Shards(host, { query } as ShardAdministrator, clerks, vi.fn<() => never>())
      .followMoves(leaving, vi.fn<() => never>())
      .then(arrived);
    await vi.advanceTimersByTimeAsync(4_000);
    expect(arrived).not.toHaveBeenCalled();
    await vi.advanceTimersByTimeAsync(2_000);
    expect(arrived).toHaveBeenCalled();
  },
);

test("a server's calls get more time while large shards move, and only then", async () => {
  const host = hostWith((_, options) => options?.timeoutMs);
  const move = new MoveGrace(host.clock);
  const peer = move.extend(host).scope('handover').peer<Rpc>('new');
  const timeout = (): Promise<unknown> => peer.get('', { timeoutMs: 500 });
  expect(await timeout()).toBe(500);
  move.announce(100 * MIB);
  expect(await timeout()).toBe(8_500);
  vi.advanceTimersByTime(10_000);
  expect(await timeout()).toBe(500);
});
