import { expect, test } from 'vitest';
import { indented } from '../src/page/indented.ts';

const VALUE = '{term: 3, entries: [{term: 1, command: "a, {b"}, {term: 2, command: "c\\"]"}]}';

test('long data gets a line for each member, and short data stays together', () => {
  expect(indented(VALUE).split('\n')).toEqual([
    '{',
    '  term: 3,',
    '  entries: [',
    '    {term: 1, command: "a, {b"},',
    '    {term: 2, command: "c\\"]"}',
    '  ]',
    '}',
  ]);
});

test('only white space changes, wherever the text was cut off', () => {
  const bare = (text: string): string => text.replace(/\s/g, '');
  for (let end = 0; end <= VALUE.length; end++)
    expect(bare(indented(VALUE.slice(0, end)))).toBe(bare(VALUE.slice(0, end)));
});
