import { expect, test } from 'vitest';
import { tune } from '../../src/vitest/sweep-tests.ts';

const FILES = new Map([
  ['a.ts', 'export const BEAT_MS = 100;\nconst QUICK_BEAT_MS: number = 2 *\n  BEAT_MS;\nconst TWICE = 1;'],
  ['b.ts', 'const TWICE = 2;\nwait(5);'],
]);

test('a tuning replaces the values of constants, and other text', () => {
  const changes = [{ file: 'b.ts', find: 'wait(5)', replace: 'wait(0)' }];
  expect([
    ...tune(FILES, { constants: { BEAT_MS: 300, QUICK_BEAT_MS: 'BEAT_MS / 2' }, changes }).values(),
  ]).toEqual([
    'export const BEAT_MS = 300;\nconst QUICK_BEAT_MS: number = BEAT_MS / 2;\nconst TWICE = 1;',
    'const TWICE = 2;\nwait(0);',
  ]);
});

test.each(['MISSING', 'TWICE'])(
  'the constant %s is refused, since the sweep would test nothing new',
  (name) => {
    expect(() => tune(FILES, { constants: { [name]: 1 } })).toThrow(`${name} must be declared exactly once`);
  },
);
