import { readResults } from '@lockstep/grader';
import { engine, testsOf } from '@lockstep/runs';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { join } from 'node:path';
import { afterEach, beforeEach, vi } from 'vitest';
import { makeRow } from '../../grader/test/helpers.ts';
import { findLab } from '../src/labs/choose.ts';
import { idleRaft, lockstep, makeFolder } from './run-cli.ts';

/** All labs. */
export const labs = await discoverLabs();
/** The term's lab. */
export const raft = findLab(labs, 'raft');
/** Three weeks that share ten late hours. */
export const TERM = `version: lockstep-grading/1
seeds: 1
safetyCeiling: 60
roster: { file: roster.csv }
late: { zone: Europe/Berlin, penaltyPerHour: 2, maxPenalty: 50 }
termLateHours: { hours: 10 }
assignments:
  lab3a:
    lab: raft
    parts: [A]
    points: 10
    due: 2026-10-01 12:00
    roster: { file: a.csv }
    overrides: appeals.csv
  lab3b: { lab: raft, parts: { A: 16, B: 4 }, due: 2026-10-08 12:00, roster: { file: b.csv } }
  lab3c: { lab: raft, parts: [C], due: 2026-10-15 12:00, released: false }
`;

/** The current test's folder. */
export let cwd: string;

/** Gives each test a new class of two students, and fakes their runs. */
export function useTerm(): void {
  beforeEach(() => {
    cwd = makeFolder({
      'grading.yaml': TERM,
      'roster.csv': 'Student,ID,Section,Lab 3A (1)\nPoints Possible,,,10\nAnn,ann,S,\nBob,bob,S,\n',
      'a.csv': 'id,handed in,extra days\nann,2026-10-01 17:30,\nbob,2026-10-03 11:00,9\n',
      'b.csv': 'id,handed in\nann,2026-10-08 21:00\nbob,2026-10-12 12:00\n',
      'appeals.csv': 'student,test,points,reason\nbob,total,7,appeal\n',
      ...Object.fromEntries(
        ['class/ann', 'class/bob', 'work/raft'].map((one) => [`${one}/raft.ts`, idleRaft()]),
      ),
    });
    // All code is unsafe in part B.
    vi.spyOn(engine, 'runJob').mockImplementation(async ({ runs }, onRow) => {
      const reached = testsOf(raft).flatMap(({ situations }) => Object.keys(situations));
      const rows = runs.map((run) =>
        makeRow(run.test, run.seed, run.test.includes('/B/') ? 'fail' : { reached }),
      );
      rows.forEach(onRow);
      return { rows, defects: [] };
    });
  });
  afterEach(() => vi.restoreAllMocks());
}

/** Runs a command line there. */
export const run = (line: string) => lockstep(line.split(' '), { cwd });
/** Grades the class for an assignment. */
export const grade = (name: string) => run(`grade class --config grading.yaml --jobs 1 --assignment ${name}`);
/** Reads an assignment's rows. */
export const rowsOf = (name: string) => readResults(join(cwd, 'results', name, 'results.json'))?.submissions;
