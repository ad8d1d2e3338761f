import { designIn, lineOfDeclaration } from '@lockstep/handouts/design';
import { questionIn } from '@lockstep/handouts/question';
import { stepsOf, type Step } from '@lockstep/handouts/steps';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { GUIDES, withQuestionList } from './question-list.ts';
import { OUR_LABS } from '../../../grader/src/run/stored/our-labs.ts';

const LABS = join(import.meta.dirname, '../../../../labs');

function stepsIn(lab: string, name: string): Step[] {
  return stepsOf(readFileSync(join(LABS, lab, name), 'utf8'), []);
}

// A teacher's own lab may ask questions in any way.
const questions = OUR_LABS.flatMap((lab) =>
  stepsIn(lab, 'README.md')
    .filter(({ text }) => questionIn(text) !== undefined)
    .map(({ id, text }) => ({ lab, id, design: designIn(text) })),
);

test('each of our labs asks a question, except the two alternatives to Raft', () => {
  expect(OUR_LABS.filter((id) => !questions.some(({ lab }) => lab === id))).toEqual(['paxos', 'zab']);
});

test.each(GUIDES)('the list of questions in $folder matches the handouts', (guide) => {
  const path = join(LABS, '..', guide.folder, 'questions.md');
  const current = withQuestionList(readFileSync(path, 'utf8'), guide);
  if (process.env['UPDATE_DOCS'] === '1') writeFileSync(path, current);
  expect(readFileSync(path, 'utf8'), 'Run this test with UPDATE_DOCS=1').toBe(current);
});

test('the list has the command for every question of our labs', () => {
  const page = readFileSync(join(LABS, '../docs/questions.md'), 'utf8');
  const listed = [...page.matchAll(/lockstep new (\S+) \S+ --step ([\w.]+)/g)].map(
    ([, lab, id]) => `${lab} ${id}`,
  );
  expect(listed.sort()).toEqual(questions.map(({ lab, id }) => `${lab} ${id}`).sort());
});

test.each([
  ['a blank line', 'A run.\n\n**Question:** Who\nvotes?\n\nThe answer.'],
  ['a fold', '**Question:** Who votes?\n<details><summary>One design</summary>The answer.</details>'],
  ["the step's end", '**Question:** Who votes?\n'],
])('a question ends at %s', (_, step) => {
  expect(questionIn(step)).toBe('Who votes?');
});

describe.each(questions)('the question in step $id of $lab', ({ lab, id, design }) => {
  test('has a design that ends by saying why it works', () => {
    expect(design?.text.split('\n\n').at(-1)).toMatch(/^\*\*Why it works\.\*\* /);
  });

  test("links to a function that the library's file declares", () => {
    const { name = '', file = '' } = design?.library ?? {};
    expect(file).toMatch(/^\.\.\/\.\.\/libs\/[\w-]+\/src\//);
    expect(lineOfDeclaration(readFileSync(join(LABS, lab, file), 'utf8'), name), name).toBeDefined();
  });

  // A translation may lag behind until a release.
  test('has the same ending in Chinese', { tags: 'full' }, () => {
    const translated = designIn(stepsIn(lab, 'README.zh-CN.md').find((step) => step.id === id)?.text ?? '');
    expect(translated?.text.split('\n\n').at(-1)).toMatch(/^\*\*为什么可行。\*\*/);
    expect(translated?.library).toEqual(design?.library);
  });
});
