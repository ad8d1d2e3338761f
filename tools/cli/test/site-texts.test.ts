import { stopId, type LabContent } from '@lockstep/site/formats';
import { discoverLabs, type LabInfo } from '@lockstep/test-harness/runner';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { textsIn } from '../src/commands/site/content.ts';
import { helpFor } from '../src/commands/site/help.ts';
import type { ShownRuns } from '../src/commands/site/shown-runs.ts';
import { withoutComments } from '../src/labs/comments.ts';
import { COURSE_MISTAKES, readMistakes } from '../src/labs/mistakes.ts';
import type { Language } from '../src/language/language.ts';
import { makeFolder, writeFiles } from './run-cli.ts';

const NO_RUNS = { actionOf: () => undefined, demos: () => [] } as unknown as ShownRuns;

const raft = (await discoverLabs('raft')).find(({ id }) => id === 'raft') as LabInfo;

test("a course's site has no titles of mistakes, in any language", () => {
  const folder = makeFolder();
  cpSync(join(raft.folder, 'starter'), join(folder, 'starter'), { recursive: true });
  const titles = readMistakes(raft.folder).map((mistake) => ({ ...mistake, why: '' }));
  writeFiles(folder, { [COURSE_MISTAKES]: JSON.stringify(titles) });
  const servedTitles = (lab: LabInfo): string[] => {
    const served = JSON.stringify([helpFor(lab), textsIn('zh-CN', [lab], NO_RUNS).get('raft.json')]);
    return titles.map(({ title }) => title).filter((title) => served.includes(title));
  };

  expect(servedTitles(raft)).not.toEqual([]);
  expect(servedTitles({ ...raft, folder, reference: join(folder, 'none') })).toEqual([]);
});

test("only a site with our solutions has the mistakes' explanations in Chinese", () => {
  const textsOf = (hasSolutions: boolean): LabContent['mistakeTexts'] =>
    (textsIn('zh-CN', [raft], NO_RUNS, new Map(), [], hasSolutions).get('raft.json') as LabContent)
      .mistakeTexts;

  const texts = textsOf(true);
  for (const { why } of readMistakes(raft.folder)) expect(texts?.[why], why).toMatch(/\p{Script=Han}/u);
  expect(textsOf(false)).toEqual({});
});

test("a stop has the same code in each language, with comments in the reader's", () => {
  const codeIn = (language: Language): string => {
    const stop = textsIn(language, [raft], NO_RUNS).get(`${stopId('raft')}.json`) as LabContent;
    return Object.values(stop.starter).join('');
  };
  const [english, chinese] = [codeIn('en'), codeIn('zh-CN')];
  const statementsOf = (code: string): string => withoutComments(code).replace(/\s+/g, ' ');

  expect(english).toContain('// One vote per term');
  expect(chinese).toContain('// 每个任期只投一票');
  expect(statementsOf(chinese)).toBe(statementsOf(english));
});
