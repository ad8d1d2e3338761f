import { expect, test } from 'vitest';
import { sentences } from '../src/index.ts';

test('a sentence that is missing from its table shows its id and its values', () => {
  const { say } = sentences<Record<string, string>>('lab', {});
  expect(String(say('output/differs', { file: 'out-1', keys: ['a', 'b'] }))).toBe(
    'output/differs; file: out-1; keys: a, b',
  );
});

test('an empty key prints as "", whether or not the sentence quotes it', () => {
  const { say } = sentences('lab', { bare: 'lost {key}', quoted: 'lost "{key}"' });
  expect(String(say('bare', { key: '' }))).toBe('lost ""');
  expect(String(say('quoted', { key: '' }))).toBe('lost ""');
});
