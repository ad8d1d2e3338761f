import { expect, test } from 'vitest';
import { effectOn, needsOf, unanswered, type Answer } from '../src/unanswered.ts';
import { say } from '../src/words.ts';

const answersFor = (key: string): Answer[] =>
  key === 'k1' ? [{ node: 'c1', atMs: 1, text: 'append(k1, "<03e1>") = version 1' }] : [];

test('a waiting client needs the token that its last open key holds', () => {
  const [one, two] = [
    { op: 'get', key: 'k1' },
    { op: 'get', key: 'k2' },
  ] as const;
  expect(needsOf([two, one], answersFor)).toMatchObject({ key: 'k1', text: '<03e1>' });
  expect(needsOf([one, two], answersFor)).toMatchObject({ key: 'k2', text: undefined });
  const transact = { op: 'transact', reads: ['k1'], writes: [] } as const;
  expect(String(needsOf([one], answersFor).ifRejected)).toContain('waiting for the shard');
  expect(String(needsOf([transact], answersFor).ifRejected)).toContain('aborted and retried');
});

test('a transaction that aborts or only reads may hold the lock until its key is written again', () => {
  const input = { op: 'transact', reads: [], writes: [{ key: 'k1', value: 'v' }] } as const;
  const ending = (atMs: number, hasCommitted: boolean): Answer => ({
    node: 'c2',
    atMs,
    text: 'transact(k1)',
    ...effectOn('k1', input, { hasCommitted, entries: [] }),
  });
  const told = (...answers: Answer[]): string =>
    String(unanswered(say('shard', { shard: 0 }), [{ op: 'get', key: 'k1' }], () => answers));
  expect(effectOn('k2', input, { hasCommitted: true, entries: [] })).toEqual({ effect: 'locked' });
  const read = { node: 'c1', atMs: 3, text: 'get(k1)' };
  expect(told(ending(1, true), ending(2, false), read)).toContain(
    'transaction from c2, which ended at 2.0 ms',
  );
  expect(told(ending(1, false), ending(2, true), read)).not.toContain('lock');
});

test('a read-only transaction is named once, with a hint that it may have ended like an abort', () => {
  const input = { op: 'transact', reads: ['k1'], writes: [] } as const;
  const effect = effectOn('k1', input, { hasCommitted: true, entries: [] });
  const answers = (): Answer[] => [{ node: 'c1', atMs: 1, text: 'transact(reads k1)', ...effect }];
  const told = String(unanswered(say('shard', { shard: 0 }), [input], answers));
  expect(told).toContain('release the locks both on an abort and when there are no writes');
  expect(told).not.toContain('The last answer');
});
