import { makeGrading, NO_CONFIG } from '@lockstep/grader';
import { engine, adaptLabToDialect, otherLanguage, ReferenceCache, testsOf } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { expect, test } from 'vitest';
import { needGo } from '../../go/test/example.ts';
import { SeedCheck } from '../../grader/src/run/seed-check.ts';
import { loadSuites } from '../src/code/load.ts';
import { buildWorked } from '../src/grading/worked-code.ts';
import { findLab } from '../src/labs/choose.ts';

const labs = await engine.discoverLabs();

/** The verdict of our solution on the lab's first test. */
async function verdictIn(lab: LabInfo): Promise<string> {
  const {
    plans: [plan],
  } = await makeGrading({ labs: [lab], read: NO_CONFIG, seeds: 1, withSuites: loadSuites });
  const check = new SeedCheck(engine, new ReferenceCache(engine, labs), buildWorked);
  const verdicts = plan && (await check.verdicts(plan, [{ test: testsOf(lab)[0]?.id ?? '', seed: '1' }]));
  return verdicts?.[0]?.status ?? 'unchecked';
}

test.each(labs)('the grader can check a seed of $id', async (lab) => {
  expect(await verdictIn(lab)).toBe('pass');
});

test.for([
  ['raft', '2021', 'pass'],
  ['mapreduce', '2020', 'pass'],
  ['kv', '2022', 'pass'],
  ['shardkv', '2025', 'pass'],
  ['shardkv', '2024', 'unchecked'],
] as const)(
  'a seed of %s in the edition of %s is checked with the verdict "%s"',
  async ([id, edition, verdict], context) => {
    needGo(context);
    const lab = adaptLabToDialect(
      findLab(labs, id),
      await otherLanguage(),
      { id: 'go', edition, compiler: '' },
      () => false,
    );
    expect(await verdictIn(lab)).toBe(verdict);
  },
);
