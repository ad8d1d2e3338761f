import { describe, expect, test } from 'vitest';
import { canProduce, missingTexts, unusedKeys } from '../src/translations/dictionaries.ts';
import { literalsIn } from '../src/translations/literals.ts';
import { checkTables } from '../src/translations/tables.ts';
import { accepted, outdated } from '../src/translations/versions.ts';

describe('the texts that need a translation', () => {
  test.each([
    ['said(io, `The page is ${path}`)', ['The page is {1}']],
    ["new UsageError(`${a} is ` + `no ${b}: ` + c + '.')", ['{1} is no {2}: {3}.']],
    ["said(io, isOne ? 'one' : 'many')", ['one', 'many']],
    ["say('seed {1}', 'x')", ['seed {1}']],
    ["join(root, 'labs')", []],
  ])('in %s are %j', (source, texts) => {
    const found = literalsIn('a.ts', source).filter(({ isTranslated }) => isTranslated);
    expect(found.map(({ text }) => text)).toEqual(texts);
  });

  test('are listed once each if the dictionary lacks them', () => {
    const texts = ['known', 'new', 'new', '{1}: {2}'].map((text) => ({
      text,
      place: 'a.ts:1',
      dictionary: 'program' as const,
    }));
    expect(missingTexts(texts, (text) => text === 'known')).toEqual(['missing    a.ts:1  "new"']);
  });

  test('may be translated with their parts filled in', () => {
    expect(canProduce('Seen in {1}{2}.', 'Seen in {1} at {2}.')).toBe(true);
    expect(canProduce('Seen in {1} (once).', 'Seen in {1} once.')).toBe(false);
  });
});

test("a key is left over if the strings in the code can't produce it", () => {
  const keys = ['{1} tests passed, with {2}.', 'Mend {1}.'];
  expect(unusedKeys(keys, ['{1} passed, with {2}.', 'test', 'Fix {1}.'])).toEqual(['Mend {1}.']);
});

test('a table is checked for missing ids, unknown ids and unknown placeholders', () => {
  const english = { raft: { a: '{node} votes', b: 'down' } };
  expect(checkTables(english, { raft: { a: '{server} 投票', c: '旧' } })).toEqual([
    'missing    raft/b  "down"',
    'outdated   raft/a  The English sentence has no {server}.',
    'left over  raft/c',
  ]);
});

test('a translation is outdated after its original is reworded, until it is accepted', () => {
  const versions = accepted(new Map(Object.entries({ a: 'one two', b: 'x', c: 'y' })), {}, ['']);
  const changed = new Map(Object.entries({ a: 'one\ntwo', b: 'new x', c: 'new y' }));
  expect(outdated(changed, versions)).toEqual(['b', 'c']);
  expect(outdated(changed, accepted(changed, versions, ['b']))).toEqual(['c']);
});
