import { runInThisContext } from 'node:vm';
import { expect, it } from 'vitest';
import { findMutants } from '../src/index.ts';
import { ledgerSources } from './lab.ts';

const mutants = findMutants(ledgerSources('teller.ts'));

const made = async (name: string) =>
  (await mutants).filter(({ operator }) => operator === name).map(({ after }) => after);

it('reads the current value after an await, but not before it', async () => {
  expect(await made('current value')).toEqual(['if ((this.day) !== this.day) return;']);
});

it('drops only the guards that follow an await', async () => {
  const found = (await mutants).filter(({ operator }) => operator === 'no recheck');
  expect(found.map(({ before }) => before)).toEqual(['if (args.day !== this.day) return;']);
});

it('exempts each kind of request from a guard', async () => {
  expect(await made('kind skipped')).not.toContainEqual(expect.stringContaining("=== 'look'"));
  expect(await made('kind skipped')).toEqual(
    expect.arrayContaining([
      'if ((this.isLocked) && request.kind !== "pay") return;',
      'if ((this.isLocked) && request.kind !== "look") return;',
    ]),
  );
});

it('saves each field with its first value', async () => {
  expect(await made('not saved')).toEqual([
    'return write({ day: (1), sent: this.sent });',
    'return write({ day: this.day, sent: (0) });',
  ]);
});

it('drops a bound, and the promise of a write', async () => {
  expect(await made('unwrapped')).toEqual(['this.sent = (this.sent);', 'this.sent = (request.kind.length);']);
  expect(await made('not returned')).toEqual([
    'return (write({ day: this.day, sent: this.sent }), Promise.resolve());',
  ]);
});

it('waits only for the first promise, and still returns a list', async () => {
  const [mutant] = (await mutants).filter(({ operator }) => operator === 'race for all');
  const all = runInThisContext(mutant?.edit.text ?? '') as (promises: unknown[]) => Promise<unknown>;
  expect(await all([new Promise(() => undefined), Promise.resolve('first')])).toEqual(['first']);
  expect(await all([])).toEqual([]);
});
