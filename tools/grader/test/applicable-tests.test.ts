import { otherLanguage, testsOf } from '@lockstep/runs';
import { discoverLabs, type LabInfo } from '@lockstep/test-harness/runner';
import { join } from 'node:path';
import { assert, expect, test } from 'vitest';
import type { GradingInput, Submission } from '../src/index.ts';
import { lockstepVersion } from '../src/terms.ts';
import { makeLab, makeTest, makeToyGrading, ToyClass } from './helpers.ts';
import { inEnglish } from './in-english.ts';

const [go, labs] = await Promise.all([otherLanguage(), discoverLabs()]);
const [OLD, NEW] = ['shardkv/A/old', 'shardkv/A/new'];
const SHARDKV = makeLab([makeTest(OLD, 2), makeTest(NEW, 3)], 'shardkv');
const IN_GO = submissionAt(join(import.meta.dirname, '../../go/example'));

function submissionAt(path: string): Submission {
  return { name: path, handin: { name: path, path }, students: [] };
}

function submissionWith(file: string): Submission {
  const toy = new ToyClass();
  toy.write(`ann/${file}`);
  return submissionAt(toy.in('ann'));
}

/** Plans a class whose catalogue has only these tests, with one point each. */
async function plan(lab: LabInfo, recorded: readonly string[], more: Partial<GradingInput>) {
  const tests = Object.fromEntries(recorded.map((id) => [id, 1]));
  const catalogue = { version: lockstepVersion(), deductions: true, unfairSeeds: 'replaced', tests } as const;
  const { plans, notes } = await makeToyGrading([lab], {}, '/', {
    catalogues: { [lab.id]: catalogue },
    ...more,
  });
  return { laterTests: plans[0]?.laterTests, notes: inEnglish(notes) };
}

const MENTIONS_BOTH = {
  laterTests: [NEW],
  notes: [expect.stringContaining(NEW), expect.stringContaining(OLD)],
};

test("a class in Go gets no note on TypeScript's tests, even if someone handed in no code", async () => {
  const submissions = [IN_GO, submissionWith('notes.txt')];
  expect(await plan(SHARDKV, [OLD], { submissions })).toEqual({ laterTests: [], notes: [] });
});

test('one submission in TypeScript brings the notes back', async () => {
  const submissions = [IN_GO, submissionWith('shardkv.ts')];
  expect(await plan(SHARDKV, [OLD], { submissions })).toEqual(MENTIONS_BOTH);
});

test('so does an earlier row in TypeScript, if only a submission in Go is graded again', async () => {
  const toy = new ToyClass();
  toy.write('class/ann/shardkv.ts');
  const { results: before } = await toy.grade({ labs: [SHARDKV] });
  expect(await plan(SHARDKV, [OLD], { submissions: [IN_GO], before })).toEqual(MENTIONS_BOTH);
});

test("if Go shares a lab's tests, the note leaves out only those that Go skips", async () => {
  const raft = labs.find(({ id }) => id === 'raft');
  assert(raft);
  const shared = 'raft/A/re-election';
  const ids = testsOf(raft).map(({ id }) => id);
  const skipped = ids.find((id) => go.whySkipped(id, { edition: '2026' }) !== undefined);
  assert(skipped);
  const recorded = ids.filter((id) => id !== shared && id !== skipped);
  const { laterTests } = await plan(raft, recorded, { submissions: [IN_GO] });
  expect(laterTests).toEqual([shared]);
});
