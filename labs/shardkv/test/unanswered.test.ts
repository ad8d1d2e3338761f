import { expect, test } from 'vitest';
import { neededValue, type Answer } from '../src/unanswered.ts';

const answersFor = (key: string): Answer[] =>
  key === 'k1' ? [{ node: 'c1', atMs: 1, text: 'append(k1, "<03e1>") made version 1' }] : [];

test('a waiting client needs the token that its last open key holds', () => {
  const [one, two] = [
    { op: 'get', key: 'k1' },
    { op: 'get', key: 'k2' },
  ] as const;
  expect(neededValue([two, one], answersFor)).toBe('<03e1>');
  expect(neededValue([one, two], answersFor)).toBeUndefined();
});
