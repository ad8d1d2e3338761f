import { designIn, lineOfDeclaration } from '@lockstep/site/handout/design';
import { stepsOf, type Step } from '@lockstep/site/handout/steps';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';

const LABS = join(import.meta.dirname, '../../../../labs');
// A teacher's own lab may ask questions in any way.
const OUR_LABS = ['dynamo', 'kv', 'mapreduce', 'paxos', 'primary-backup', 'raft', 'shardkv', 'zab'];

function stepsIn(lab: string, name: string): Step[] {
  return stepsOf(readFileSync(join(LABS, lab, name), 'utf8'), []);
}

const questions = OUR_LABS.flatMap((lab) =>
  stepsIn(lab, 'README.md')
    .filter(({ text }) => text.includes('**Question:**'))
    .map(({ id, text }) => ({ lab, id, design: designIn(text) })),
);

test('each of our labs asks a question, except the two alternatives to Raft', () => {
  expect(OUR_LABS.filter((id) => !questions.some(({ lab }) => lab === id))).toEqual(['paxos', 'zab']);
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
