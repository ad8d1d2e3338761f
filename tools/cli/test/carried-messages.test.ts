/* These messages cross a process boundary or a file before they are translated. */
import { packText, msg } from '@lockstep/sentences';
import { buildSources } from '@lockstep/test-harness/runner';
import { headline, packedTextSchema, type TraceEvent } from '@lockstep/test-harness/trace';
import { viewOf } from '@lockstep/viewer';
import { expect, test } from 'vitest';
import { inLanguage } from '../src/language/page-language.ts';
import { localizerFor, translate } from '../src/language/translate.ts';

test("the build child's refusal is translated", async () => {
  const files = new Map([['raft.ts', "\nexport { log } from './log.ts';"]]);
  const built = await buildSources(
    { name: 'ann', root: '/', files, unread: new Map() },
    { entry: 'raft.ts' },
  );
  expect(built.ok || translate(built.message, 'zh-CN')).toBe(
    'raft.ts:2：导入了 "./log.ts"，但提交的代码里没有这个文件。',
  );
});

test('a packed text from another process must have a valid phrase', () => {
  const packed: unknown = JSON.parse(JSON.stringify(packText(msg`There is no suite ${'a.ts'}.`)));
  expect(translate(packedTextSchema.parse(packed), 'zh-CN')).toBe('找不到测试套件 a.ts。');
  const damaged = { english: 'text', phrase: { id: 'message/{1}', values: { 1: null } } };
  expect(packedTextSchema.safeParse(damaged).success).toBe(false);
});

test.each(['bounded memory', 'bounded output', 'bounded stack', 'contract', 'not implemented'])(
  'the stored headline of a crash with "%s" is translated',
  (property) => {
    const stored = String(headline({ kind: 'crash', property }));
    expect(translate(stored, 'zh-CN')).toMatch(/^崩溃（crash）：\p{Script=Han}/u);
  },
);

test("a page's note keeps its phrase as plain data", () => {
  const trace: TraceEvent[] = [{ sequence: 8, atUs: 0, kind: 'note', text: 'begin' }];
  const about = { id: 'raft/A/one', title: 'One', about: '' };
  const facts = { lab: 'raft', test: about, seed: '1', implementation: 'ann', commands: [] };
  const view = structuredClone(viewOf({ traceHash: 'a', trace }, facts));
  expect(view.notes).toEqual(['The first 7 events of this run were dropped.']);
  expect(inLanguage(localizerFor('zh-CN'), view).notes).toEqual([expect.stringMatching(/^[^a-z]*7[^a-z]*$/)]);
});
