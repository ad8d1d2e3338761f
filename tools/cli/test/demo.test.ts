import { expect, test } from 'vitest';
import { DEMOS } from '../src/language/demos.ts';
import { lockstep, makeFolder } from './run-cli.ts';

const QUICK = ['two-leaders'];
const isFull = process.env['LOCKSTEP_FULL'] === '1';

test.each(DEMOS.filter(({ name }) => isFull || QUICK.includes(name)))(
  '$name shows its failure, and how to look at it again',
  async ({ name, title }) => {
    const { status, out } = await lockstep(['demo', name], { cwd: makeFolder() });
    expect(out).toContain(title);
    expect(out).toMatch(/The whole run, as a page: \S+\.html/);
    expect(status).toBe(0);
  },
);

test('the picture and the text of the first failure use the same names', async () => {
  const { out } = await lockstep(['demo', 'done-twice'], { cwd: makeFolder() });
  expect(out).toContain('c1  get(x) returns "#1#1" at version 2');
  expect(out).toMatch(/^ {2}c1 read "x" .* contains #1 twice: c1's append/m);
});

test('an unknown name gets a list of the valid ones', async () => {
  const { status, err } = await lockstep(['demo', 'split-brian'], { cwd: makeFolder() });
  expect(err).toContain('Did you mean split-brain?');
  expect(status).toBe(2);
});
