import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { findSubmissions, gradeClass, resultsSchema, type SubmissionResult } from '../src/index.ts';
import { makeLab, makeTest, makeToyGrading, ScriptedEngine } from './helpers.ts';
import { inEnglish } from './in-english.ts';
import {
  canvasClass,
  githubClass,
  gradescopeClass,
  moodleClass,
  moodleTeams,
  type PlatformClass,
} from './platform-classes.ts';

const LAB = makeLab([makeTest('toy/A/one', 10)]);
const root = mkdtempSync(join(tmpdir(), 'lockstep-platforms-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

interface GradedClass {
  readonly rows: readonly SubmissionResult[];
  /** The files that were built for each submission, keyed by its hash. */
  readonly built: ReadonlyMap<string, readonly string[]>;
}

async function grade({ submissions, roster }: PlatformClass): Promise<GradedClass> {
  const engine = new ScriptedEngine([LAB], () => 'pass');
  const built = new Map<string, readonly string[]>();
  const { buildSources } = engine;
  engine.buildSources = (sources, lab) => {
    built.set(`hash of ${sources.name}`, [...sources.files.keys()]);
    return buildSources(sources, lab);
  };
  const found = await findSubmissions(engine, [submissions], [LAB], [LAB]);
  const late = { due: '2026-10-01T23:59:00+02:00', penaltyPerDay: 10 };
  const grading = await makeToyGrading([LAB], { roster, late });
  expect(grading.doubts).toEqual([]);
  const { results } = await gradeClass(engine, [LAB], found.submissions, grading, { jobs: 2 });
  return { rows: resultsSchema.parse(inEnglish(results)).submissions, built };
}

describe.each([
  ['Canvas, some in groups', canvasClass],
  ['Moodle', moodleClass],
  ['Moodle, in teams', moodleTeams],
  ['Gradescope', gradescopeClass],
  ['GitHub', githubClass],
])('a class of forty from %s', (title, make) => {
  test('has the right row for each student, and explains anything unusual', async () => {
    const made = make(join(root, title));
    const { rows, built } = await grade(made);
    for (const { id, status, files, says, daysLate } of made.students) {
      const own = rows.filter(({ students }) => students?.some((student) => student.id === id));
      expect(own, id).toHaveLength(1);
      const [row] = own;
      expect(row?.labs[0]?.status, id).toBe(status);
      if (files !== undefined) expect(built.get(row?.labs[0]?.hash ?? ''), id).toEqual(files);
      const message = [
        row?.labs[0]?.reason,
        ...(row?.notes ?? []),
        ...(row?.holds ?? []).map(({ text }) => text),
      ].join(' ');
      if (says !== undefined) expect(message, id).toMatch(says);
      else expect(row?.notes ?? row?.holds, id).toBeUndefined();
      expect(row?.late?.days, id).toBe(daysLate);
      expect(row?.points, id).toBe(status === 'graded' ? 10 - (daysLate ?? 0) : 0);
    }
    // There are no other rows.
    const ids = rows.flatMap(({ students }) => (students ?? []).map(({ id }) => id));
    expect(ids.sort()).toEqual(made.students.map(({ id }) => id).sort());
    expect(new Set(rows.map(({ name }) => name)).size).toBe(rows.length);
  });
});
