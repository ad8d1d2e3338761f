import { expect, test } from 'vitest';
import { chooseCatalogue, compareTerms } from '../src/terms.ts';

const changes = (before: number, after: number) =>
  compareTerms({ points: { 'kv/B/worlds': before } }, { points: { 'kv/B/worlds': after } }).length;

test('points that were only rounded twice are the same terms', () => {
  expect([changes(2.631579, 2.631578), changes(2.631, 2.632)]).toEqual([0, 1]);
});

test('a version without a record is refused with the name of the assignment that asks for it', () => {
  const choose = () => chooseCatalogue('kv', { assignment: 'lab4', asked: '1.5.0' }, 'publishing');
  expect(choose).toThrow('the tests of lab4 from "1.5.0"');
});
