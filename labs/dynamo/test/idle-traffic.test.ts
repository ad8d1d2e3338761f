import { describe, expect, test } from 'vitest';
import type { Cluster } from '../src/cluster.ts';
import * as scale from '../suite/scale/costs.ts';
import * as shared from '../suite/shared/costs.ts';
import { FORGET_MS, SETTLE_MS } from '../suite/shared/limits.ts';

describe.each([
  ['a storm', shared.boundRest],
  ['a test of any scale', scale.boundIdleTraffic],
])('the limit on idle traffic in %s', (_, boundRest) => {
  /** Checks two servers that send 5 kB per second until `quietAtMs`. */
  async function check(quietAtMs: number): Promise<{ isMet: boolean | undefined; tookMs: number }> {
    let now = 0;
    let isMet: boolean | undefined;
    const servers = ['n1', 'n2'];
    const world = {
      servers,
      sleep: (ms: number) => Promise.resolve((now += ms)),
      counters: () => ({ bytes: 5 * Math.min(now, quietAtMs) }),
      bound: (_name: string, bytes: number, { atMost }: { atMost: number }) => (isMet = bytes <= atMost),
    };
    await boundRest({ world, servers, changes: [] } as unknown as Cluster);
    return { isMet, tookMs: now };
  }

  test('passes servers that differ until the last tombstone must be gone', async () => {
    expect(await check(FORGET_MS)).toMatchObject({ isMet: true });
  });

  test('fails servers that keep sending after that', async () => {
    expect(await check(FORGET_MS + SETTLE_MS)).toMatchObject({ isMet: false });
  });

  test("doesn't wait if the servers are quiet", async () => {
    expect((await check(0)).tookMs).toBeLessThan(SETTLE_MS);
  });
});
