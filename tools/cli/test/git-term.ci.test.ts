/* Students keep one repository for the whole term. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { Clone } from '../../grader/test/clone.ts';
import { idleRaft, writeFiles } from './run-cli.ts';
import * as term from './small-term.ts';

term.useTerm();

const EXPORT = 'results export csv --from results/lab3a';
const WORKS = { 'raft.ts': idleRaft() };
const BROKEN = { 'raft.ts': 'oops(' };

let ann: Clone;
let bob: Clone;

beforeEach(() => {
  for (const name of ['class', 'a.csv', 'b.csv', 'appeals.csv'])
    rmSync(join(term.cwd, name), { recursive: true });
  ann = new Clone(join(term.cwd, 'class/ann'));
  bob = new Clone(join(term.cwd, 'class/bob'));
});

/** Lab 3A is due at noon on October 1. */
function settings(own: string): void {
  writeFiles(term.cwd, {
    'grading.yaml': `version: lockstep-grading/1
seeds: 1
roster: { file: roster.csv }
late: { zone: UTC, penaltyPerDay: 10 }
assignments:
  lab3a: { lab: raft, parts: [A], points: 10, due: 2026-10-01 12:00, ${own} }
`,
  });
}

/** Returns each student's points, or why they are held. */
async function grades(): Promise<unknown[]> {
  const { status, err } = await term.grade('lab3a');
  expect(status, err).toBe(0);
  return (term.rowsOf('lab3a') ?? []).map(({ holds, points }) => holds?.[0]?.reason ?? points);
}

test("the last commit before each student's own deadline counts, and a later pull changes nothing", async () => {
  settings('commit: before-deadline, roster: { file: extensions.csv }');
  writeFiles(term.cwd, { 'extensions.csv': 'id,extra days\nbob,2\n' });
  const ids = [ann.commit('2026-10-01T12:00:00Z', WORKS)];
  ann.commit('2026-10-01T12:00:01Z', BROKEN);
  bob.commit('2026-09-30T12:00Z', BROKEN);
  ids.push(bob.commit('2026-10-03T11:00Z', WORKS));
  expect(await grades()).toEqual([10, 10]);
  const rows = term.rowsOf('lab3a');
  expect(rows?.map(({ commit }) => commit?.id)).toEqual(ids);

  for (const clone of [ann, bob]) clone.commit('2026-10-07T12:00Z', { 'raft.ts': 'next(week' });
  expect(await term.run(EXPORT)).toMatchObject({ status: 0 });
  await grades();
  expect(term.rowsOf('lab3a')).toEqual(rows);
});

test('a tag is as late as its commit, and a clone without it is missing work', async () => {
  settings('commit: { tag: done }');
  ann.commit('2026-10-02T11:00Z', WORKS);
  ann.git(['tag', 'done']);
  ann.commit('2026-10-09T11:00Z', BROKEN);
  bob.commit('2026-09-30T12:00Z', WORKS);
  expect(await grades()).toEqual([9, 'missing']);
  expect((await term.grade('lab3a')).err).toContain('no tag done, so their work is missing: bob.');
});

test('a commit with an old date that arrives after the grading is held until either advice is followed', async () => {
  settings('commit: before-deadline');
  const [, first = ''] = [ann, bob].map((clone) => clone.commit('2026-09-30T12:00Z', WORKS));
  await grades();
  for (const clone of [ann, bob]) clone.commit('2026-10-01T11:00Z', { 'notes.txt': 'Written later.' });
  expect([await grades(), await grades()]).toEqual(Array(2).fill(['late-push', 'late-push']));
  settings('commit: before-deadline, accept: { late-push: [ann] }');
  bob.git(['reset', '--quiet', '--hard', first]);
  expect(await grades()).toEqual([10, 10]);
});

test('so is such a commit of a student who had none, but not one that a new extension covers', async () => {
  settings('commit: before-deadline, roster: { file: extensions.csv }');
  writeFiles(term.cwd, { 'extensions.csv': 'id,extra days\n' });
  for (const clone of [ann, bob]) clone.commit('2026-10-01T12:30Z', WORKS);
  expect(await grades()).toEqual(['missing', 'missing']);
  ann.commit('2026-10-01T11:00Z', { 'notes.txt': 'Written later.' });
  writeFiles(term.cwd, { 'extensions.csv': 'id,extra days\nbob,1\n' });
  expect([await grades(), await grades()]).toEqual(Array(2).fill(['late-push', 10]));
});

test('an export stops if the setting has changed since the grading', async () => {
  settings('commit: before-deadline');
  for (const clone of [ann, bob]) clone.commit('2026-09-30T12:00Z', WORKS);
  await grades();
  settings('commit: { tag: done }');
  expect(await term.run(EXPORT)).toMatchObject({ status: 2 });
});

test('without the setting, a pull stops an export only if it brings punctual work', async () => {
  settings('accept: { no-time: all }');
  for (const clone of [ann, bob]) clone.commit('2026-09-30T12:00Z', WORKS);
  await grades();
  ann.commit('2026-10-07T12:00Z', BROKEN);
  expect(await term.run(EXPORT)).toMatchObject({ status: 0 });
  bob.commit('2026-10-01T11:00Z', BROKEN);
  bob.commit('2026-10-07T12:00Z', { 'log.ts': '' });
  expect(await term.run(EXPORT)).toMatchObject({ status: 2, err: expect.stringContaining('bob') });
});
