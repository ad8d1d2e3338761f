import type { Row } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { needGo, outcomes, PACKAGE, rowsIn, type Edit } from './example.ts';

const SERVER = 'kvsrv1/server.go';
const STORE = readFileSync(join(PACKAGE, 'test/fixtures/races/store.go'), 'utf8');
const REPLACED: Edit = [readFileSync(join(PACKAGE, 'example', SERVER), 'utf8'), STORE, SERVER];
const RUNS = ['A/one-key 1', 'A/worlds 1'];

function guardedBy(guard: string, runs = RUNS): Promise<readonly Row[]> {
  return rowsIn('kv', runs, [REPLACED], undefined, {}, [`GUARD=${guard}`]);
}

function placeOf(piece: string): string {
  return `${SERVER}:${STORE.slice(0, STORE.indexOf(piece)).split('\n').length}`;
}

function failuresOf(rows: readonly Row[]): string {
  return rows
    .map(({ verdict }) => (verdict.status === 'fail' ? `${verdict.message}\n${verdict.stack}` : ''))
    .join('\n');
}

beforeEach(needGo);

describe('a race on a map', () => {
  it.each([
    ['nothing', 'read and map write|writes', 'one goroutine'],
    ['a read lock', 'read and map write|writes', 'meanwhile, another'],
    ['a lock only for writes', 'read and map write', placeOf('if found, ok')],
    ['another lock for reads', 'read and map write', 'KVServer.entries'],
    ['no lock for its loop', 'iteration and map write', placeOf('for range shared')],
    ['no lock for Encode', 'iteration and map write', placeOf('labgob.NewEncoder')],
    ['no lock for a computed key', 'read and map write', placeOf('shared[fmt')],
    ['no lock for Sprintf', 'iteration and map write', placeOf('fmt.Sprintf("%v", shared)')],
    ['no lock for Marshal', 'iteration and map write', placeOf('json.Marshal')],
    ['no lock for Clone', 'iteration and map write', placeOf('maps.Clone(s.entries)')],
    ['no lock for Keys', 'iteration and map write', placeOf('maps.Keys')],
    ['a copied mutex', 'read and map write|writes', 'each holds a different mutex'],
  ])('crashes a store that has %s, and the report has both lines', async (guard, error, detail) => {
    const failures = failuresOf(await guardedBy(guard));
    expect(failures).toMatch(new RegExp(`s0 crashed: fatal error: concurrent map (?:${error})`));
    expect(failures).toContain(placeOf('s.entries[args.Key] = '));
    expect(failures).toContain(detail);
  });

  it.each([
    'an RWMutex',
    'a channel',
    'one goroutine',
    'a copy for its loop',
    'no lock for a silent DPrintf',
    'a String method that locks',
  ])("isn't found in a store that has %s", async (guard) => {
    expect(outcomes(await guardedBy(guard))).toEqual(['pass', 'pass']);
  });

  it('ends a run in the same way each time', async () => {
    const [first, , again] = await guardedBy('nothing', [...RUNS, 'A/one-key 1']);
    expect(first?.verdict.status).toBe('fail');
    expect(again).toMatchObject({ verdict: first?.verdict, traceHash: first?.traceHash });
  });

  it("crashes MapReduce's coordinator too", { tags: 'full' }, async () => {
    const file = 'mr/coordinator.go';
    const counted =
      'var calls = map[int]int{}\ntype counting struct{ own sync.Mutex }\n' +
      'func (c *counting) Lock() { calls[0]++; c.own.Lock() }\nfunc (c *counting) Unlock() { c.own.Unlock() }\ntype ';
    const edits: Edit[] = [
      ['sync.Mutex', 'counting', file],
      ['type ', counted, file],
    ];
    const rows = await rowsIn(
      'mapreduce',
      [1, 2, 3, 4, 5].map((seed) => `A/word-count ${seed}`),
      edits,
    );
    expect(failuresOf(rows)).toContain('fatal error: concurrent map writes');
  });
});
