/*
 * The commands are real, and write real files. To make them quick, the labs are small, the runs are scripted, and the
 * students' edition has none of our programs. The test file installs these stand-ins.
 */
import { parseFailure } from '@lockstep/test-harness/trace';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeLab, makeTest, ScriptedEngine } from '../../../grader/test/helpers.ts';
import type { Findings, Work } from '../../src/commands/results/questions.ts';
import { makeFolder, ROOT } from '../run-cli.ts';

/** The term's assignments, in order. */
export const LABS = ['one', 'two', 'three'] as const;
export type Lab = (typeof LABS)[number];
export const STUDENTS = ['ann', 'bob', 'cyd'] as const;
export type Student = (typeof STUDENTS)[number];

const HANDOUT = `# A lab

| | |
|---|---|
| time | about 9 hours: A 4, B 5 |

| part | about | points |
|---|---|---|
| A | First | 5 |
| B | Second | 5 |

## Part A: First (5 points)

Do this.

## Part B: Second (5 points)

Do that.
`;

/** A package that has only the labs. */
export const PACKAGE = makeFolder({
  'package.json': JSON.stringify({ name: 'lockstep', version: '1.0.0', files: ['labs/*/README.md'] }),
  ...Object.fromEntries(
    LABS.flatMap((id) => [
      [`labs/${id}/README.md`, HANDOUT],
      [`labs/${id}/package.json`, '{}'],
      [`labs/${id}/starter/${id}.ts`, 'export default 0;\n'],
    ]),
  ),
});

const labs = LABS.map((id) => ({
  ...makeLab([], id),
  folder: join(PACKAGE, 'labs', id),
  reference: join(PACKAGE, 'package.json'),
  parts: ['A', 'B'].map((part) => ({ id: part, title: part, tests: [makeTest(`${id}/${part}/test`, 5)] })),
}));

/** Bob's second lab earns nothing, and Cyd's code violates a safety property in every part B. */
export const engine = new ScriptedEngine(labs, ({ name, test }) => {
  if (name === 'bob' && test.startsWith('two/')) return 'not-implemented';
  return name === 'cyd' && test.includes('/B/') ? 'fail' : 'pass';
});

const FAILURE =
  'tools/grader/test/fixtures/released-class/out/failures/jdoe/raft-A-re-election-cc8453acbb0dfda9.json';
const failure = parseFailure(readFileSync(join(ROOT, FAILURE), 'utf8'));

/** Asks about the line whose number is the budget, so that an answer to an older sheet stands out. */
export function findQuestions({ lab }: Work, line: number): Promise<Findings> {
  const place = {
    file: lab.entry,
    line,
    lastLine: line,
    occurrence: 1,
    edit: { start: 0, end: 0, text: '' },
  };
  const removal = { ...place, operator: 'guard', before: '', after: '' };
  return Promise.resolve({ findings: [{ removal, failure, passed: 2, tried: 3 }], runs: 1 });
}
