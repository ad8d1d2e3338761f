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

test('an unknown name gets a list of the valid ones', async () => {
  const { status, err } = await lockstep(['demo', 'split-brian'], { cwd: makeFolder() });
  expect(err).toContain('Did you mean split-brain?');
  expect(status).toBe(2);
});
