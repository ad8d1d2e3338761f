/*
 * Draws what really happened in a term, derives the platform's files from it, and plays the teacher. A grade may be
 * held, but a settled one must be the truth, and so must the gradebook. A command may stop only after a teacher's
 * mistake, or where the guide asks for a confirmation.
 *
 * `LOCKSTEP_SEED` picks a term by its number. `LOCKSTEP_SEEDS` sets how many, from `LOCKSTEP_FIRST_SEED` on.
 */
import { existsSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { seedsFrom } from '../../../../test-harness/runner/src/vitest/suite-tests.ts';
import { Events, Fault } from './audit.ts';
import { drawTerm } from './history.ts';
import { Teacher } from './teacher.ts';
import { useToyEngine } from './toy-engine.ts';

/** The grader flushes each file, which would take much of the time on a disk. */
const SCRATCH = existsSync('/dev/shm') ? '/dev/shm' : tmpdir();

const SAMPLE = 30;
const FULL_SAMPLE = 500;

/** Terms in which rare events meet. Every sample has them. */
const RARE = {
  1003: 'a broken upload and a newer worksheet',
  1021: 'an override, and an extension that the platform lacks',
  1025: 'a list names a student who has left a Git course',
  1284: 'a student leaves a section',
  1550: "a class's zip has one upload",
  1560: 'a student with a disputed time leaves',
  7013: 'only an override gives points to work whose extension the platform lacks',
  2039: 'the clocks change after an extension that only Gradescope knows',
  2862: 'a broken upload follows a hold',
  3193: 'punctual code is put back over a late upload',
  3278: 'a student returns to the class with a broken upload',
  9086: 'code without a time is put back over a late upload',
  20156: 'the work changes between a new override and its first grading',
  20375: 'only a reopened attempt had an upload',
  20941: 'work arrives between a new override and its first grading',
  21238: 'an override without work, for which the platform lists a late time',
  21483: 'the list is from before the zone was corrected',
  21985: 'a late newcomer has a standing extension, but the class list is old',
  30038: 'work arrives that earns just what its override gives',
  30170: 'only an old worksheet has a student, who then returns with a broken upload',
  3650: 'a broken upload follows a reopened attempt',
  41220: 'the clocks change during late work, but only as read in the wrong zone',
};

/** A sample that lacks one of these shows nothing about it. */
const COVERED = [
  ...['Canvas', 'Canvas with JSON', 'Moodle', 'Gradescope', 'Git'].map((platform) => `settled: ${platform}`),
  'settled: a penalty',
  'settled: a second attempt',
  'settled: a confirmed 0',
  'settled: an override',
  'settled: an extension',
  'settled: a standing extension',
  'settled: a later section',
  'settled: a newcomer',
  'settled: a student who has returned',
  'settled: a change of the clocks',
  'held: missing',
  'held: broken-upload',
  'imported: deducted by lockstep',
  'imported: deducted by platform',
  'imported: deducted by unsaid',
  'drawn: a regrade with new work only',
  'drawn: a regrade with new lists only',
  'drawn: a download that lacks a student',
  'drawn: a reopened attempt',
  'drawn: an upload that is put back',
  'drawn: a profile in another zone',
  'drawn: an override of a student who has left',
];

test('no settled or imported grade differs from the truth, and an ordinary term meets no stop', async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const engine = useToyEngine();
  const size = process.env['LOCKSTEP_FULL'] === '1' ? FULL_SAMPLE : SAMPLE;
  const seeds = seedsFrom({ ...process.env, LOCKSTEP_SEEDS: process.env['LOCKSTEP_SEEDS'] || String(size) });
  const events = new Events();
  const faults: string[] = [];
  for (const seed of seeds.length < SAMPLE ? seeds : [...seeds, ...Object.keys(RARE)]) {
    using folder = mkdtempDisposableSync(join(SCRATCH, 'lockstep-term-'));
    const term = drawTerm(Number(seed));
    try {
      await new Teacher(term, folder.path, events).teach();
    } catch (error) {
      if (!(error instanceof Fault)) throw new Error(`The term of seed ${seed} crashed.`, { cause: error });
      faults.push(`seed ${seed}, ${term.platform}, ${error.kind}: ${error.message}`);
    }
    engine.jobs.length = 0;
  }
  expect(faults).toEqual([]);

  if (seeds.length < SAMPLE) return;
  expect(COVERED.filter((event) => !events.all.includes(event))).toEqual([]);
  // A grader that holds every grade would never be wrong.
  const held = events.all.filter((event) => event.startsWith('held'));
  const settled = events.all.filter((event) => event === 'settled');
  expect(settled.length).toBeGreaterThan(2 * held.length);
});
