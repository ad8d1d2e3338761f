import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findStep, findSteps, includesStep, stepsOf } from '../src/steps.ts';
import { diffOf, workedSteps } from '../src/worked-solution.ts';

const line = fc.constantFrom('a', 'b', '', '}', '-- a/x.ts', '++ b/x.ts', '@@ -1 +1 @@', '\\', '// 日志');
const text = fc.array(line).map((lines) => `x\n${lines.join('\n')}`);
const files = fc.dictionary(fc.constantFrom('a.ts', 'b.ts', 'log/c.ts'), text, { noNullPrototype: true });

test('a chain of diffs gives back every version, with added and deleted files', async () => {
  const property = fc.property(files, fc.array(files), (starter, versions) => {
    const steps = versions.map((after, i) => ({
      id: String(i),
      diff: diffOf(versions[i - 1] ?? starter, after),
    }));
    expect(workedSteps({ starter, steps }).map(({ after }) => after)).toEqual(versions);
  });
  await fc.assert(property, { seed: 1 });
});

test('a diff that no longer fits the starter is named', () => {
  const steps = [{ id: '1', diff: diffOf({ 'a.ts': 'old\n' }, { 'a.ts': 'new\n' }) }];
  expect(() => workedSteps({ starter: { 'a.ts': 'other\n' }, steps })).toThrow('steps/1.diff');
});

test("a split step's old number leads to its first half, and ticks both halves", () => {
  const steps = stepsOf('# Lab\n\n**1. One.**\n\n**8a. Hold.**\n\n**8b. Release.**\n\n**18. Last.**\n', []);
  expect(['8', '8b', '9'].map((id) => findStep(steps, id)?.title)).toEqual(['Hold', 'Release', undefined]);
  const ticked = (ids: string[]) => steps.map(({ id }) => id).filter((id) => includesStep(ids, id));
  expect([ticked(['8']), ticked(['8a'])]).toEqual([['8a', '8b'], ['8a']]);
});

test("a split step's number stands for all of its pieces, in commands and in saved progress", () => {
  const steps = stepsOf(
    ['1a.1', '1a.2', '1b', '4.1', '4.2', '41'].map((id) => `**${id}. A.**\n\n`).join(''),
    [],
  );
  const found = (number: string) =>
    findSteps(steps, number)
      .map(({ id }) => id)
      .join(' ');
  expect(['1', '1a', '4', '4.2', '4.3'].map(found)).toEqual(['1a.1 1a.2', '1a.1 1a.2', '4.1 4.2', '4.2', '']);
  const ticked = (saved: string) =>
    steps.flatMap(({ id }) => (includesStep([saved], id) ? id : [])).join(' ');
  expect(['1', '1a', '4', '4.1'].map(ticked)).toEqual(['1a.1 1a.2 1b', '1a.1 1a.2', '4.1 4.2', '4.1']);
});
