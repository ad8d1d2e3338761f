import { expect, it } from 'vitest';
import { changedStatements } from '../../src/bundle/changed-statements.ts';
import { instrumentCoverage } from '../../src/bundle/inserted-calls.ts';

const ORIGINAL = `function f(a) {
  if (a) {
    one();
    two();
  }
  return a && three();
}`;

/** The text of the statements that a run must execute to notice the edit. */
function changedBy(before: string, after: string) {
  const bundle = (js: string) => ({ name: '', hash: '', map: '', js });
  const { places } = instrumentCoverage(ORIGINAL);
  return changedStatements(bundle(ORIGINAL))(bundle(ORIGINAL.replace(before, after)))?.map(
    (place) => ORIGINAL.slice(places[place]?.start, places[place]?.end).split('\n')[0],
  );
}

it.each([
  ['a statement', 'two()', 'two(1)', ['two();']],
  ['a condition', 'if (a)', 'if (!a)', ['if (a) {']],
  ['an operand that may be skipped', 'three()', 'b || three()', ['return a && three();']],
  ['the order of two statements', 'one();\n    two();', 'two();\n    one();', ['one();', 'two();']],
  ['the start of a function', '  if', '  return;\n  if', ['if (a) {']],
])('a change of %s matters only to the runs that get there', (_, before, after, statements) => {
  expect(changedBy(before, after)).toEqual(statements);
});

it('a change outside of all statements may matter to any run', () => {
  expect(changedBy('f(a)', 'f(a = 1)')).toBeUndefined();
});
