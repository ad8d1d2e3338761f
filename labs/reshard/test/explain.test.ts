import type { Fact, FailedRun, RepliedFact, SentFact } from '@lockstep/test-harness/explain';
import { expect, it } from 'vitest';
import { explainReshard } from '../explain/index.ts';
import { about } from '../src/cluster.ts';
import { groupsOf, type Config } from '../src/config.ts';
import type { Request } from '../src/driver.ts';
import type { ReshardObservation } from '../src/seen.ts';
import { broken, say } from '../src/words.ts';

const END_MS = 30_000;
const text = say('returns', { method: 'recover' });

type Facts = Fact<ReshardObservation>[];

function stamp(node: string, atMs: number): { node: string; atMs: number; event: number } {
  return { node, atMs, event: atMs };
}

/** Group 1 has all shards, except that `gid` has shard 7. */
function config(number: number, gid: number): Config {
  return { number, shards: Array<number>(12).fill(1).with(7, gid), groups: groupsOf([1, gid]) };
}

function seen(node: string, atMs: number, observation: ReshardObservation): Facts {
  return [{ kind: 'seen', ...stamp(node, atMs), seen: observation }];
}

function ask(node: string, atMs: number, request: Request): Facts {
  return seen(node, atMs, { kind: 'asked', text, request });
}

function send(node: string, to: string, atMs: number, value: unknown): SentFact {
  const scope = 'reshard';
  return {
    kind: 'sent',
    ...stamp(node, atMs),
    to,
    scope,
    method: 'run',
    value,
    bytes: 0,
    deadlineMs: atMs + 1,
  };
}

function answer(call: SentFact, atMs: number, value: unknown = 'ok'): Facts {
  const at = stamp(call.to, atMs);
  const received = { kind: 'received', ...at, call } as const;
  const reply: RepliedFact = { kind: 'replied', ...at, call, received, value, bytes: 0, error: undefined };
  return [Object.assign(call, { received, reply }), received, reply];
}

/** Returns the rows for a run that ends with this violation. By default, the second of two gets never returns. */
function explain(story: Facts[], violation = stuckGet()): string[] {
  const gets = ['u8', 'k7'].flatMap((key) =>
    seen('c1', 20_000, { kind: 'called', id: key, client: 'c1.1', text, input: { op: 'get', key } }),
  );
  const first = seen('admin', 1, { kind: 'told', text, config: config(1, 1) });
  const facts = [...first, ...story.flat(), ...gets].sort((a, b) => a.atMs - b.atMs);
  const run: FailedRun<ReshardObservation> = {
    facts,
    violation,
    endMs: END_MS,
    servers: ['cfg0'],
    settings: {},
    timers: [],
    disks: new Map(),
  };
  const rows = [...explainReshard(run)].flatMap(({ evidence = [] }) => evidence);
  return rows.flatMap((row) => (row ? String('sentence' in row ? row.sentence : row) : []));
}

function stuckGet(): FailedRun['violation'] {
  const call = { node: 'c1', operation: 'get("k7")', atMs: 20_000 };
  return broken('progress/call', { ...call, seconds: 10 }, { kind: 'liveness', node: 'c1', ...about(call) });
}

it('follows the key of the headline, although another get began at the same instant', () => {
  expect(explain([])).toEqual([expect.stringContaining('"k7" is in shard 7')]);
});

it('puts a request first that a newer one has overtaken, whatever their names are', () => {
  const rows = explain([
    answer(send('admin', 'g1s0', 100, { do: 'seal', shard: 7 }), 900),
    answer(send('admin', 'g1s0', 200, { do: 'seal', shard: 7 }), 201),
    answer(send('admin', 'g1s1', 300, { do: 'adopt', shard: 7 }), 301, { kind: 'not-leader' }),
    answer(send('admin', 'g1s0', 400, { do: 'adopt', shard: 7 }), 401),
    answer(send('admin', 'g1s0', 950, { do: 'seal', shard: 8 }), 951),
  ]).filter((row) => row.includes(' received reshard'));
  expect(rows).toEqual([
    expect.stringMatching(/"seal".*sent it at 100.0 ms.*came late.* at 401.0 ms/),
    'g1s0 received reshard.run {do: "adopt", shard: 7} from admin, and replied "ok".',
    'g1s0 received reshard.run {do: "seal", shard: 7} from admin, and replied "ok".',
  ]);
});

it('shows rival proposals for the shard, and which write the store rejected', () => {
  const write = { key: 'state', value: JSON.stringify({ next: config(2, 3) }), version: 1 };
  const rows = explain([
    ask('ctl1', 10, { method: 'changeTo', config: config(2, 1) }),
    ask('ctl2', 20, { method: 'changeTo', config: config(2, 3) }),
    answer(send('ctl2', 'cfg0', 30, write), 31, { kind: 'written', version: undefined }),
  ]);
  expect(rows.slice(1)).toEqual([
    'ctl1 proposed configuration 2, with shard 7 at group 1.',
    'ctl2 proposed configuration 2, with shard 7 at group 3.',
    'The store received putIf("state", {next: {number: 2}}, 1) from ctl2, and rejected it.',
  ]);
});

it("shows an interrupted change and its successor's recovery, but not the first configuration", () => {
  const values = { method: 'recover', query: 'query', found: '1', expected: ['2'] };
  const rows = explain(
    [
      answer(send('admin', 'cfg0', 2, { key: 'current', value: '{}', version: 0 }), 3),
      ask('ctl1', 10, { method: 'changeTo', config: config(2, 2) }),
      [send('ctl1', 'g1s0', 11, { do: 'seal', shard: 7 })],
      [{ kind: 'cut', ...stamp('ctl1', 20), unreachable: ['cfg0'] }],
      ask('ctl2', 30, { method: 'recover' }),
      answer(send('ctl2', 'cfg0', 30, { key: 'next' }), 31),
      seen('ctl2', 32, { kind: 'told', text }),
    ],
    broken('configurations/unexpected', values, { kind: 'safety' }),
  );
  expect(rows).toEqual([
    expect.stringContaining('ctl1 proposed configuration 2'),
    'ctl2 began recover(). It asked the store for "next", called no group, and returned at 32.0 ms.',
    'ctl1 was cut off from the store.',
    expect.stringContaining('ctl1 sent reshard.run {do: "seal", shard: 7} to g1s0'),
    'We found no write to the store after 10.0 ms.',
  ]);
});
