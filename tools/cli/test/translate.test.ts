/* How messages are translated. */
import {
  eitherOf,
  joinTexts,
  msg,
  pluralize,
  Sentence,
  withPhrase,
  type Phrase,
  type Text,
} from '@lockstep/sentences';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { translate } from '../src/language/translate.ts';
import { BrokenWork, UsageError } from '../src/terminal/exit.ts';
import { visibleLines } from '@lockstep/test-harness/text';
import { lockstep } from './run-cli.ts';

const chinese = (text: Text): string => translate(text, 'zh-CN');

describe('a message', () => {
  it('is looked up by its template, and its values may change places', () => {
    const message = msg`${3} of ${pluralize(5, 'bug')} found.`;
    expect(chinese(message)).toBe('5 个缺陷中找到了 3 个。');
    expect(translate(message, 'en')).toBe('3 of 5 bugs found.');
  });

  it("isn't recognized in finished English", () => {
    expect(chinese('3 of 5 bugs found.')).toBe('3 of 5 bugs found.');
  });

  it('has its fixed texts translated, but not a path that reads like one', () => {
    expect(chinese(msg`The ${'password'} can't be read from ${'password'}: ${'{1} $&'}.`)).toBe(
      '无法从 password 读取密码：{1} $&。',
    );
  });

  it('gets its values translated even if its template has no translation', () => {
    expect(chinese(msg`<${'password'}|${pluralize(2, 'test')}>`)).toBe('<密码|2 个测试>');
  });

  it('keeps the English of a value that has no translation', () => {
    const value = withPhrase('a rule of its own', { id: 'custom-lab/rule', values: {} });
    expect(chinese(msg`Did you mean ${value}?`)).toBe('你是不是要找 a rule of its own？');
  });

  it('is translated after a trip through JSON', () => {
    const message = msg`found in ${joinTexts([pluralize(1, 'run'), 'password'], ', ')}`;
    const stored = withPhrase(String(message), JSON.parse(JSON.stringify(message)) as Phrase);
    expect(chinese(stored)).toBe('找到了，用了 1 次运行，密码');
  });

  it('translates the "or" between names, but not the names', () => {
    const message = msg`Did you mean ${eitherOf(['lab3a', 'password', 'lab3b'])}?`;
    expect(String(message)).toBe('Did you mean lab3a or password or lab3b?');
    expect(chinese(message)).toBe('你是不是要找 lab3a 或 password 或 lab3b？');
  });

  it('has no spaces between Chinese words or sentences, except around a name', () => {
    const overrideOf = (target: Text): Text =>
      msg`The override of ${target} gives ${9} points, but the maximum is ${5}.`;
    expect(chinese(overrideOf(msg`total`))).toBe('总分的人工改分是 9 分，但满分是 5 分。');
    expect(chinese(overrideOf('报告'))).toBe('报告 的人工改分是 9 分，但满分是 5 分。');
    expect(chinese(joinTexts(['No work was found.', 'No points changed.'], ' '))).toMatch(/^\S+。\S+。$/);
  });

  it('names the statuses of a regrade', () => {
    expect(chinese(msg`${'raft'} is now ${'refused'} (before: ${'graded'})`)).toBe(
      'raft 的状态变为“被拒收”（原为“已评分”）',
    );
  });

  it('keeps the English plural of a noun that has no translation', () => {
    expect(chinese(pluralize(2, 'walrus tooth'))).toBe('2 walrus tooths');
  });
});

describe('a phrase from a hostile file', () => {
  const stored = (json: string): Sentence => new Sentence(JSON.parse(json) as Phrase, 'the English');
  const nested = (start: string, end: string, depth: number): string =>
    `${start.repeat(depth)}"x"${end.repeat(depth)}`;

  it.each([
    ['an id that is no string', '{"id":7,"values":{}}'],
    ['no values', '{"id":"message/{1}"}'],
    ['null for its values', '{"id":"message/{1}","values":null}'],
    ['a missing value', '{"id":"message/{1}","values":{}}'],
    ['a null value', '{"id":"message/{1}","values":{"1":null}}'],
    ['a boolean value', '{"id":"message/{1}","values":{"1":true}}'],
    ['an array in a message', '{"id":"message/{1}","values":{"1":["a"]}}'],
    ['an object that is no phrase', '{"id":"message/{1}","values":{"1":{"id":7}}}'],
    ['a null in a sentence of a table', '{"id":"trace/cut","values":{"links":[null]}}'],
    ['items that are no array', '{"id":"list","values":{"items":"ab","separator":","}}'],
    ['a separator that is no string', '{"id":"list","values":{"items":["a","b"],"separator":1}}'],
    ['a huge separator', `{"id":"list","values":{"items":["a","b"],"separator":"${'-'.repeat(8000)}"}}`],
    ['a count that is no number', '{"id":"count","values":{"count":"1","noun":"test"}}'],
    ['the id constructor', '{"id":"constructor","values":{}}'],
    ['the table constructor', '{"id":"constructor/name","values":{}}'],
    ['the sentence constructor', '{"id":"trace/constructor","values":{}}'],
    ['the table __proto__', '{"id":"__proto__/toString","values":{}}'],
    ['100,000 nested phrases', nested('{"id":"message/{1}","values":{"1":', '}}', 100_000)],
    ['100,000 nested arrays', `{"id":"trace/cut","values":{"links":${nested('[', ']', 100_000)}}}`],
    ['templates that repeat a value', nested('{"id":"message/{1}{1}","values":{"1":', '}}', 10)],
  ])('shows its English if it has %s', (_, json) => {
    expect(chinese(stored(json))).toBe('the English');
  });

  it.each([
    ['{"id":"message/constructor","values":{}}', 'constructor'],
    ['{"id":"message/<{1}>","values":{"1":"constructor"}}', '<constructor>'],
    ['{"id":"count","values":{"count":1,"noun":"constructor"}}', '1 constructor'],
    ['{"id":"world/text","values":{"text":"constructor"}}', 'constructor'],
  ])('treats constructor as any other word in %s', (json, expected) => {
    expect(chinese(stored(json))).toBe(expected);
  });

  it("can't send control characters in its template", () => {
    expect(chinese(stored('{"id":"message/\\u001b[2J","values":{}}'))).toBe('␛[2J');
  });
});

describe('a usage error', () => {
  it('makes control characters visible in both languages', () => {
    const { text, message } = new UsageError(msg`Did you mean ${'a\u001b\nb'}?`);
    expect([message, chinese(text)]).toEqual(['Did you mean a␛ b?', '你是不是要找 a␛ b？']);
  });

  it("can keep a compiler's lines", () => {
    const { text, message } = new BrokenWork(msg`Did you mean ${'a\u001b\nb'}?`, visibleLines);
    expect([message, chinese(text)]).toEqual(['Did you mean a␛\nb?', '你是不是要找 a␛\nb？']);
  });
});

it.each([
  [
    'labs --jsno',
    "unknown option '--jsno'\n(Did you mean --json?)",
    '未知选项“--jsno”\n（是不是要用 --json？）',
  ],
  [
    'test --seedz',
    "unknown option '--seedz'\n(Did you mean one of --seed, --seeds?)",
    '未知选项“--seedz”\n（是不是要用 --seed, --seeds 中的一个？）',
  ],
  ['zzzzzz', "unknown command 'zzzzzz'", '未知命令“zzzzzz”'],
  ['new', "missing required argument 'lab'", '缺少参数“lab”'],
  ['test --impl', "option '--impl <folder>' argument missing", '选项“--impl <folder>”后面缺少值'],
  ['worker', "required option '--queue <redis://…>' not specified", '缺少选项“--queue <redis://…>”'],
  [
    'labs --json --step 1',
    "option '--step <number>' cannot be used with option '--json'",
    '选项“--step <number>”不能与“--json”同时使用',
  ],
  [
    'demo a b',
    "too many arguments for 'demo'. Expected 1 argument but got 2: a, b.",
    '“demo”的参数太多。给出了 2 个：a, b。',
  ],
  [
    'test --jobs 99999999',
    "option '--jobs <n>' argument '99999999' is invalid. It can be at most 10000000.",
    '选项“--jobs <n>”的值“99999999”无效。最大为 10000000。',
  ],
  [
    'grade x --below both',
    "option '--below <which>' argument 'both' is invalid. Allowed choices are reference, own.",
    '选项“--below <which>”的值“both”无效。可选值：reference, own。',
  ],
])("Commander's error for %s is in both languages", async (line, english, translated) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-translate-'));
  for (const [language, text] of [
    ['en', english],
    ['zh-CN', translated],
  ] as const) {
    const outcome = await lockstep(['--lang', language, ...line.split(' ')], { cwd: folder.path });
    expect(outcome).toEqual({ status: 2, out: '', err: `lockstep: ${text}\n` });
  }
});
