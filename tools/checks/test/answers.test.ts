import { discoverLabs } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { problemsOfAnswers } from '../src/solutions/answers.ts';
import { readLessons } from '../src/solutions/lessons.ts';

test.for(await discoverLabs())(
  'each tempting answer of $id is a stored mistake, and each question has a hint',
  (lab) => {
    const { lessons } = readLessons(lab);
    const stored = lessons.flatMap((step) => step.mistakes.map(({ id }) => `${step.id}/${id}`));
    const parts = lab.firstSteps === undefined ? lab.parts : [lab.firstSteps, ...lab.parts];
    const handout = readFileSync(join(lab.folder, 'README.md'), 'utf8');
    expect(problemsOfAnswers(handout, parts, stored)).toEqual([]);
  },
);

const problemsOf = (step: string): string[] =>
  problemsOfAnswers(`# Toy\n\n**1. A.** ${step}`, [], ['1/waits', '2/guesses']);

test('each tempting answer needs a marker of its own', () => {
  expect(problemsOf("It's tempting to\nguess. It's tempting to wait.<!-- mistake waits -->")).toEqual([
    `Step 1 needs a <!-- mistake ID --> after "tempting to guess. It's ".`,
  ]);
});

test('a marker names a mistake of its own step, unless it names the step too', () => {
  expect(
    problemsOf('Two are tempting:\n\n- A<!-- mistake guesses -->\n- B<!-- mistake 2/guesses -->'),
  ).toEqual(["Step 1 names the mistake 1/guesses, which isn't in steps/mistakes."]);
});

test('a tempting answer outside the steps needs a marker too', () => {
  expect(problemsOfAnswers('# Toy\n\nGuessing is tempting.', [], [])).toEqual([
    expect.stringContaining('The section "Toy" needs'),
  ]);
});

test("a question's hint comes before its answer", () => {
  const hint = '<details><summary>Hint: who knows?</summary>n1 does.</details>';
  const design = '<details><summary>One design</summary>Ask n1.</details>';
  expect(problemsOf(`\n\n**Question:** Who?\n\n${hint}\n\n${design}`)).toEqual([]);
  expect(problemsOf(`\n\n**Question:** Who?\n\n${design}\n\n${hint}`)).toEqual([
    'Step 1 asks a question, but has no hint before its answer.',
  ]);
});
