import { jobBase } from '@lockstep/grader';
import { parseBug } from '@lockstep/test-harness/load';
import { ChildKeeper, runJob } from '@lockstep/test-harness/runner';
import { describeFailure, MAX_SUMMARY_WORDS, type FailureReport } from '@lockstep/test-harness/trace';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { runRecorded } from '../src/replay/run-again.ts';
import { engine } from '../src/shared/harness.ts';
import { loadImplementation } from '../src/shared/load.ts';

const labs = await engine.discoverLabs();

/** A general test may need this many seeds to catch a bug. */
const SEEDS = Array.from({ length: 10 }, (_, i) => String(i + 1));

/** How many bugs of each lab run in CI. */
const SAMPLE = 2;

describe.each(labs.map((lab) => [lab.id, lab] as const))('the report on a bug of %s', (_, lab) => {
  const general = lab.parts
    .flatMap(({ tests }) => tests)
    .flatMap((one) => (one.general === true ? one.id : []));
  const bugs = readdirSync(join(lab.folder, 'bugs'))
    .filter((name) => name.endsWith('.json'))
    .flatMap((name) => {
      const patch = join(lab.folder, 'bugs', name);
      const { id, caughtBy } = parseBug(readFileSync(patch, 'utf8'), name);
      return caughtBy === undefined ? [] : [{ id, caughtBy, patch }];
    });
  // General tests have long runs.
  const sample = bugs.filter(({ caughtBy }) => !general.includes(caughtBy)).slice(0, SAMPLE);

  const keeper = new ChildKeeper();
  afterAll(() => keeper.close());

  /** Returns the report with its evidence, and the one that a run without a recording gets. */
  async function reportsOn({ caughtBy, patch }: (typeof bugs)[number]): Promise<FailureReport[]> {
    const loaded = await loadImplementation(labs, lab, { patch });
    for (const seed of SEEDS) {
      const asked = { test: caughtBy, seed };
      // Recording takes several times as long, so only the run that fails is recorded.
      const { rows } = await runJob({ ...jobBase(loaded), runs: [asked] }, () => undefined, { keeper });
      if (rows[0]?.verdict.status === 'pass') continue;
      const { verdict } = (await runRecorded(loaded, asked)) ?? {};
      if (verdict?.status !== 'fail') throw new Error(`seed ${seed} doesn't fail when it's recorded`);
      return [verdict, { ...verdict, explanation: undefined }].map((one) =>
        describeFailure({ verdict: one, seed }),
      );
    }
    throw new Error(`${caughtBy} doesn't catch the bug`);
  }

  for (const bug of bugs)
    test(
      `opens with one sentence of at most thirty words, and has no long token: ${bug.id}`,
      { tags: sample.includes(bug) ? [] : ['full'] },
      async () => {
        const reports = await reportsOn(bug);
        expect(new Set(reports.map(({ name }) => name)).size).toBe(1);
        for (const { summary, rows } of reports) {
          expect(summary.split(' ').length, summary).toBeLessThanOrEqual(MAX_SUMMARY_WORDS);
          expect(summary, 'it had to be cut').not.toMatch(/…$/);
          const texts = [summary, ...rows.map(({ text }) => text)];
          expect(texts.filter((text) => /(?<![\w.])[0-9a-f]{16}|a bug in Lockstep/.test(text))).toEqual([]);
        }
      },
    );
});
