import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { exportCommand } from '../src/commands/results/export.ts';
import { lockstep, makeFolder, quietIo, ROOT } from './run-cli.ts';

const SAMPLE = join(ROOT, 'tools/grader/test/fixtures/released-class/out');

/** Runs `results export` on a sample class, after replacing some text in its results. */
async function exported(
  format: string,
  files: Readonly<Record<string, string>>,
  [old, text]: readonly [string, string] = ['', ''],
): Promise<{ readonly out: string; readonly err: string }> {
  const folder = makeFolder(files);
  cpSync(join(SAMPLE, 'results.json'), join(folder, 'results.json'));
  const results = readFileSync(join(folder, 'results.json'), 'utf8').replaceAll(old, text);
  writeFileSync(join(folder, 'results.json'), results);
  const { io, said } = quietIo();
  const told: string[] = [];
  const roster = join(folder, 'gradebook.csv');
  await exportCommand({ ...io, err: (line) => void told.push(line) }, format, {
    from: folder,
    ...('gradebook.csv' in files ? { roster } : {}),
  });
  return { out: said.join('\n'), err: told.join('\n') };
}

test('escape sequences in names are made harmless on a terminal', async () => {
  const { out } = await exported('csv', {}, ['jdoe', 'jdoe\\u001b[2J']);
  expect(out).toMatch(/^\ufeffid,/);
  expect(out).toContain('jdoe␛[2J');
});

test('an export shows old and new points, and the cells that it leaves unchanged', async () => {
  const rows = ['"Doe, Jane",1,jdoe,A,0', '"Khan, Omar",2,okhan,A,', '"Reza, Ali",3,ali,A,EX'];
  const header = 'Student,ID,SIS Login ID,Section,Raft (7)';
  const { out, err } = await exported('canvas', { 'gradebook.csv': [header, ...rows].join('\n') });
  expect(err).toMatch(
    /Khan, Omar +– +36\n.*didn't write these points: Doe, Jane \(1: 0, Lockstep: 1\).*Reza, Ali \(3: EX/s,
  );
  expect(out).not.toMatch(/Reza|Doe/);
});

test('an export names the file that it wrote', async () => {
  const { err } = await lockstep(['results', 'export', 'pages', '--from', SAMPLE, '--to', 'pages.zip'], {
    cwd: makeFolder(),
  });
  expect(err).toContain('The export is in pages.zip.');
});

test('an answer shows the data race that caps a lab, although no test failed', async () => {
  const results = JSON.parse(readFileSync(join(SAMPLE, 'results.json'), 'utf8'));
  const [row] = results.submissions;
  Object.assign(row.labs[0], {
    tests: [],
    ceiling: { percent: 90, test: 'raft/B/rejoin', property: 'data race', before: 40 },
    raceCheck: { runs: 1, races: [{ message: 'Data race on Raft.log', test: 'raft/B/rejoin' }] },
  });
  const cwd = makeFolder({ 'results.json': JSON.stringify(results) });
  const { status, out } = await lockstep(['results', 'answer', '--from', '.', '--student', row.name], {
    cwd,
  });
  expect(out).toMatch(/90 %.*Raft\.log.*--test raft\/B\/rejoin --minutes 10 --bail --impl \. --race/s);
  expect(status).toBe(0);
});
