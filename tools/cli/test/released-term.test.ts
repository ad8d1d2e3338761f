/*
 * These commands of 2.0.0 wrote the sample. Never regenerate or edit it.
 *
 *   lockstep course course --config grading.yaml
 *   lockstep grade warmup --config grading.yaml --assignment warmup
 *   lockstep results export canvas --from results/warmup --roster downloads/canvas.csv --column "First quiz"
 *
 * Then Eve, Fay and Ivy uploaded again, and Bob's override rose from 2 to 3. The teacher accepted Fay's new draft by
 * its mark, graded `warmup` again, and graded `class` for `election`. The sample leaves out the pages, the earlier
 * results and most failure files. tools/editions/test/upgraded-term.ci.test.ts updates its course.
 */
import { readResults, type Results } from '@lockstep/grader';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { extract } from 'tar';
import { assert, describe, expect, test } from 'vitest';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

const SAMPLE = join(ROOT, 'tools/editions/test/fixtures/released-term-2.0.0.tgz');

/** The settings have `accept: { no-time: all, draft: [dee, eve, fay/026408] }`. Cy's work has no time. */
const GRADES = {
  ann: { points: 9 },
  bob: { points: 3 },
  cy: { points: 10 },
  dee: { points: 10, accepted: { draft: 'e1fdde' } },
  eve: { points: 10, accepted: { draft: 'e1fdde' }, holds: [{ reason: 'draft', mark: '026408' }] },
  fay: { points: 10, accepted: { draft: '026408' } },
  gus: { points: 0, holds: [{ reason: 'excused' }] },
  hal: { points: 0, holds: [{ reason: 'missing' }] },
  ivy: { points: 7, holds: [{ reason: 'outdated-override' }] },
};

async function unpack(): Promise<string> {
  const cwd = makeFolder();
  await extract({ file: SAMPLE, cwd });
  return cwd;
}

function resultsIn(cwd: string, assignment: string): Results {
  return (
    readResults(join(cwd, 'results', assignment, 'results.json')) ?? assert.fail('There are no results.')
  );
}

function gradesIn(cwd: string): Record<string, unknown> {
  const rows = resultsIn(cwd, 'warmup').submissions.map(({ name, points, accepted, holds }) => [
    name,
    { points, accepted, holds: holds?.map(({ reason, mark }) => ({ reason, mark })) },
  ]);
  return Object.fromEntries(rows);
}

async function succeed(cwd: string, command: string): Promise<{ out: string; err: string }> {
  const { status, out, err } = await lockstep(command.split(' '), { cwd });
  expect(status, out + err).toBe(0);
  return { out, err };
}

describe('a term of 2.0.0', () => {
  test.each(['warmup', 'election'])('has its whole results for %s', async (assignment) => {
    const cwd = await unpack();
    const text = readFileSync(join(cwd, 'results', assignment, 'results.json'), 'utf8');
    const stored = text.replace('"maybe-handed-in"', '"missing"');
    expect(resultsIn(cwd, assignment)).toMatchObject(JSON.parse(stored) as Results);
  });

  test("exports only settled grades, into the remembered column, and replaces only Lockstep's points", async () => {
    const cwd = await unpack();
    // The first export has been imported. Since then, somebody has cleared Cy's cell and changed Dee's.
    const cells = { ann: 18, bob: 4, cy: '', dee: 19, eve: 20, fay: 20, gus: '', hal: '', ivy: 14 };
    const download = join(cwd, 'downloads/canvas.csv');
    let gradebook = readFileSync(download, 'utf8');
    for (const [id, points] of Object.entries(cells))
      gradebook = gradebook.replace(`${id},A,`, `${id},A,${points}`);
    writeFileSync(download, gradebook);

    const command = 'results export canvas --from results/warmup --roster downloads/canvas.csv';
    const { out, err } = await succeed(cwd, command);
    expect(out.trim().split(/\r?\n/), err).toEqual([
      'Student,ID,SIS User ID,SIS Login ID,Section,First quiz (7)',
      'Points Possible,,,,,20',
      'Bob,102,bob,bob,A,6',
    ]);
    for (const id of ['eve', 'gus', 'hal', 'ivy']) expect(err).toContain(`Held, and left out: ${id}.`);
  });

  test('keeps its points, holds and acceptances in a regrade', { tags: 'ci' }, async () => {
    const cwd = await unpack();
    const command = 'grade warmup --config grading.yaml --assignment warmup --jobs 1'.split(' ');
    expect(gradesIn(cwd)).toEqual(GRADES);
    const { out, err } = await lockstep(command, { cwd });
    expect(out).toMatch(/^4 grades are held/);
    // The acceptances that were in force now have the marks of their claims.
    const mark = expect.stringMatching(/^[0-9a-f]{8}$/);
    const renewed = { points: 10, accepted: { draft: mark } };
    const holds = [{ reason: 'draft', mark }];
    const regraded = { ...GRADES, dee: renewed, fay: renewed, eve: { ...GRADES.eve, holds } };
    expect(gradesIn(cwd), out + err).toEqual(regraded);

    // A name accepts only the work that the teacher saw, but `all` also covers later work.
    for (const id of ['cy', 'dee'])
      appendFileSync(join(cwd, 'warmup', id, 'raft.ts'), '// Second version.\n');
    await lockstep(command, { cwd });
    expect(gradesIn(cwd)).toEqual({ ...regraded, dee: { ...renewed, holds } });
  });

  test('stops if the settings differ from its lock file', async () => {
    const cwd = await unpack();
    const settings = join(cwd, 'grading.yaml');
    writeFileSync(settings, readFileSync(settings, 'utf8').replace('B: 30', 'B: 35'));
    const command = 'grade class --config grading.yaml --assignment log --dry-run'.split(' ');
    const { status, err } = await lockstep(command, { cwd });
    expect([status, err]).toEqual([2, expect.stringMatching(/told other terms[^]*→/)]);
  });
});
