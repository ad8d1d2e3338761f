import {
  describeAdvice,
  adaptLabToDialect,
  listAdvice,
  otherLanguage,
  testsOf,
  usefulAdvice,
} from '@lockstep/runs';
import { discoverLabs, type Row } from '@lockstep/test-harness/runner';
import { expect, test } from 'vitest';
import { YEARS } from '../../go/src/years.ts';

test.each(YEARS)(
  'the tests for Go in $name mention nothing that its interface lacks',
  async ({ name, hasVersions }) => {
    const go = await otherLanguage();
    const dialect = { id: 'go', edition: name, compiler: '' } as const;
    const labs = (await discoverLabs()).filter(({ id }) =>
      ['mapreduce', 'raft', 'kv', 'shardkv'].includes(id),
    );
    const tests = labs.flatMap((lab) => testsOf(adaptLabToDialect(lab, go, dialect, () => false)));
    const foreign = [/TypeScript|onLeader|\b[a-z]\w+\(\)/, hasVersions ? /\bappends?\b/ : /\bversions?\b/];
    const wrong = tests.filter(({ title, about }) => foreign.some((word) => word.test(`${title} ${about}`)));
    expect(wrong.map(({ id }) => id)).toEqual([]);
    expect(tests.length).toBeGreaterThan(80);
  },
);

test('advice is printed once, and only if it says what to change', async () => {
  const missed = (id: string, demand: string): Row => ({
    test: id,
    seed: '1',
    verdict: { status: 'pass' },
    bounds: [{ name: `advice: ${demand}`, value: 1 }],
    reached: [],
    traceHash: '',
    simulatedMs: 0,
    counters: { calls: 0, messages: 0, bytes: 0, events: 0, timers: 0, diskWrites: 0, diskBytes: 0 },
    faults: {},
    plan: undefined,
    wallMs: 0,
  });
  const rows = [
    missed('raft/E/busy-costs', 'bounded work'),
    missed('raft/B/latency', 'ms per command'),
    missed('raft/E/prompt', 'ms per command'),
    missed('raft/A/leader-crash', 'progress'),
  ];
  const all = listAdvice(rows, () => true, await otherLanguage());
  expect(all).toHaveLength(rows.length);
  expect(usefulAdvice(all).map((one) => describeAdvice(one, String))).toEqual([
    expect.stringMatching(/^raft\/B\/latency, seed 1: Send an entry as soon as Start is called/),
  ]);
});
