import { describe, expect, test } from 'vitest';
import { checkDictionaries, type Dictionary } from '../src/translations/dictionaries.ts';
import { checkTables } from '../src/translations/tables.ts';
import { sourceTexts } from '../src/translations/texts.ts';
import { accepted, outdated } from '../src/translations/versions.ts';

const ERRORS = `
  class UsageError extends MessageError {}
  class BrokenWork extends UsageError {}
  class Refusal extends MessageError { constructor(code: string, text: Text) { super(text); } }`;

function problemsOf(source: string, entries: Dictionary['entries'] = {}, path = 'a.ts'): string[] {
  const { texts, untagged } = sourceTexts(new Map(Object.entries({ [path]: source, 'errors.ts': ERRORS })));
  return [...untagged, ...checkDictionaries(texts, [{ path: 'zh.json', kind: 'program', entries }])];
}

describe('the texts that need a key', () => {
  test.each([
    ['const text = msg`The page is\n  ${path}`', ['The page is {1}']],
    ["localize(io, isOne ? 'one' : 'many')", ['one', 'many']],
    ["new BrokenWork('new'); say('new')", ['new']],
    ["new Refusal('refused-file', 'Too large.')", ['Too large.']],
    ['msg`${file}: ${problem}`', []],
    ["say('an id', values)", []],
    ["join(root, 'labs'); new Error(`Lost ${id}`)", []],
  ])('in %s are %j', (source, texts) => {
    expect(problemsOf(source)).toEqual(texts.map((text) => `missing    a.ts:1  "${text}"`));
  });

  test('are looked up in their own kind of dictionary', () => {
    expect(problemsOf("localize(io, 'test')", { test: '测试' })).toEqual([]);
    expect(problemsOf("pluralize(2, 'test')", { test: '测试' })).toEqual(['missing    a.ts:1  "test"']);
    expect(problemsOf("say('seed {1}', seed)", { 'seed {1}': '种子 {1}' }, 'tools/site/a.ts')).toEqual([
      'missing    tools/site/a.ts:1  "seed {1}"',
    ]);
  });
});

test.each([
  'localize(io, `Wrote ${path}`)',
  'localize(io, verb + path)',
  "new BrokenWork('Too ' + 'large.')",
  "new Refusal('refused-file', isOne ? `Lost ${id}` : '')",
])('%s is refused for its lack of a tag', (source) => {
  expect(problemsOf(source)).toEqual(['untagged   a.ts:1  Write it as one msg template.']);
});

test('a key is left over unless a message or a fixed text is exactly that key', () => {
  const source = "[msg`Wrote ${path}`, 'Done.', `Read ${path}`]";
  const entries = {
    'Wrote {1}': '已写入 {=1}',
    'Done.': '完成。',
    'Read {1}': '已读取 {1}',
    Wrote: '已写入',
  };
  expect(problemsOf(source, entries)).toEqual([
    'left over  zh.json  "Read {1}"',
    'left over  zh.json  "Wrote"',
  ]);
});

test.each(['{1}', '{1} {2} {3}'])('the translation "%s" has the wrong placeholders', (translation) => {
  expect(problemsOf('msg`${a} of ${b}`', { '{1} of {2}': translation })).toEqual([
    'outdated   zh.json  "{1} of {2}"  The translation has other placeholders.',
  ]);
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
