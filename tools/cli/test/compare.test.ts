import { ReferenceCache, engine } from '@lockstep/runs';
import { describe, expect, test } from 'vitest';
import { comparisonSchema, figuresOf } from '../src/commands/compare/figures.ts';
import { measureNetworks } from '../src/commands/compare/partial-networks.ts';
import { usableLabs } from '../src/labs/choose.ts';
import { lockstep, makeFolder } from './run-cli.ts';

const pass = { status: 'pass' } as const;
const fail = { status: 'fail', kind: 'safety', property: 'agreement', message: '', atMs: 0 } as const;
const calls = (value: number) => [{ name: 'calls', value }];

describe('the figures of a comparison', () => {
  test('are medians of what was measured', () => {
    const rows = [7, 2, 3].map((value) => ({ verdict: pass, bounds: calls(value) }));
    expect(figuresOf([rows])).toEqual([{ name: 'calls', values: [3] }]);
  });

  test('leave out failed runs, and report if none is left', () => {
    const good = [{ verdict: pass, bounds: calls(4) }];
    const bad = [{ verdict: fail, bounds: calls(1) }];
    expect(figuresOf([good, bad])).toEqual([{ name: 'calls', values: [4, undefined] }]);
  });
});

test(
  'during a partition, one store always responds and the other is never stale',
  { tags: 'full' },
  async () => {
    const asked = ['compare', 'kv', 'dynamo', '--seeds', '1', '--json'];
    const { status, out } = await lockstep(asked, { cwd: makeFolder() });
    const { labs, figures } = comparisonSchema.parse(JSON.parse(out));
    const valuesOf = (name: string): unknown => figures.find((figure) => figure.name === name)?.values;
    expect([status, labs]).toEqual([0, ['kv', 'dynamo']]);
    expect(valuesOf('% answered on the minority side')).toEqual([0, 100]);
    expect(valuesOf('stale reads')).toEqual([0, expect.toSatisfy((reads: number) => reads > 0)]);
    expect(valuesOf('lost items')).toEqual([0, 0]);
    expect(valuesOf('removed items that came back')).toEqual([0, expect.toSatisfy((n: number) => n > 0)]);
  },
);

test('PreVote keeps Raft at full speed although one server can only send', { tags: 'full' }, async () => {
  const asked = ['compare', 'raft', '--partial-networks', '--seeds', '1', '--json'];
  const { status, out } = await lockstep(asked, { cwd: makeFolder() });
  const { labs, figures } = comparisonSchema.parse(JSON.parse(out));
  const putsOn = (name: string): number => figures.find((figure) => figure.name === name)?.values[0] ?? NaN;
  const fullSpeed = putsOn('one server cut off');
  expect([status, labs]).toEqual([0, ['raft']]);
  expect(putsOn('one server can only send')).toBeLessThan(0.8 * fullSpeed);
  expect(putsOn('one server can only send, with PreVote')).toBeGreaterThan(0.9 * fullSpeed);
});

test('a comparison on seven networks announces all its runs, and counts each as it ends', async () => {
  const cache = new ReferenceCache(engine, await usableLabs());
  const bundles = { kv: await cache.bundle('kv'), logs: [await cache.bundle('raft')] };
  const interruption = new AbortController();
  const counted = { planned: 0, done: 0 };
  await measureNetworks(bundles, 3, interruption.signal, {
    planned: (runs) => void (counted.planned += runs),
    tick() {
      counted.done++;
      interruption.abort();
    },
  });
  expect(counted).toEqual({ planned: 42, done: 1 });
});
