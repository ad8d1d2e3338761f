import { readResults } from '@lockstep/grader';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { AS_IN_2020, AS_IN_2024 } from '../../go/test/earlier-years.ts';
import { needGo, planted, type Edit } from '../../go/test/example.ts';
import { lockstep, makeFolder, writeFiles } from './run-cli.ts';

beforeEach(needGo);

const CONFIG =
  'version: lockstep-grading/1\nseeds: 1\nsecret: none\n' +
  'labs: { raft: { tests: [raft/A/initial-election, raft/D/snapshot-init] } }\n';
const GRADE = ['grade', 'class', '--config', 'grading.yaml', '--out', 'out'];
const raft = async (edits: Edit[]): Promise<string> =>
  (await planted(edits)).files.get('raft1/raft.go') ?? '';

test("a student can't skip part D by handing in code that looks like an earlier edition", async () => {
  const cwd = makeFolder({
    'class/ann/raft.go': await raft(AS_IN_2024),
    'class/bo/raft.go': await raft(AS_IN_2020),
  });
  const points = async (setting: string, ...args: string[]): Promise<unknown> => {
    writeFiles(cwd, { 'grading.yaml': CONFIG + setting });
    await lockstep([...GRADE, ...args], { cwd });
    const rows = readResults(join(cwd, 'out/results.json'))?.submissions;
    return rows?.map((row) => (row.labs[0]?.needsReview ? 'review' : row.points));
  };
  expect(await points('')).toEqual([6, 'review']);
  expect(readFileSync(join(cwd, 'out/report.html'), 'utf8')).toMatch(/>Go 2023-2024<.*>Go 2020</s);
  expect(await points('', '--student', 'bo')).toEqual([6, 'review']);
  expect(await points('goEdition: 2024', '--confirm-changes')).toEqual([6, 4]);
  expect(await points('goEdition: any', '--confirm-changes')).toEqual([6, 6]);
  writeFiles(cwd, { 'grading.yaml': `${CONFIG}goEdition: 2019` });
  expect(await lockstep(GRADE, { cwd })).toMatchObject({
    status: 2,
    err: expect.stringContaining('year 2019'),
  });
});

test("explore doesn't clear a scenario that the edition lacks", async () => {
  const cwd = makeFolder({ 'raft.go': await raft(AS_IN_2020) });
  const { status, out } = await lockstep(['explore', '--scenario', 'snapshot-installation'], { cwd });
  expect([status, out]).toEqual([2, expect.stringContaining('has no interface for snapshots')]);
});
