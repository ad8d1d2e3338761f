import * as programs from '@lockstep/test-harness/programs';
import { cpSync, existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { exportCommand } from '../src/commands/results/export.ts';
import { readRows } from '../src/commands/results/rows.ts';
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
  const messages: string[] = [];
  const roster = join(folder, 'gradebook.csv');
  await exportCommand({ ...io, err: (line) => void messages.push(line) }, format, {
    from: folder,
    ...('gradebook.csv' in files ? { roster, outOf: 40, asGraded: true, deductedBy: 'lockstep' } : {}),
  });
  return { out: said.join('\n'), err: messages.join('\n') };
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
  const { err } = await lockstep(['results', 'export', 'pages', '--from', '.', '--to', 'pages.zip'], {
    cwd: makeFolder({ 'results.json': readFileSync(join(SAMPLE, 'results.json'), 'utf8') }),
  });
  expect(err).toContain('The export is in pages.zip.');
});

test('an export is private, and remembers what it wrote', async () => {
  const book = (cell: string): string => `Student,ID,SIS Login ID,Section,Raft (7)\nOmar,2,okhan,A,${cell}`;
  const cwd = makeFolder({
    'results.json': readFileSync(join(SAMPLE, 'results.json'), 'utf8'),
    'to.csv': '',
  });
  const fill = async (cell: string, ...overwrite: string[]): Promise<string> => {
    writeFileSync(join(cwd, 'book.csv'), book(cell));
    const messages: string[] = [];
    const options = {
      from: cwd,
      roster: join(cwd, 'book.csv'),
      to: join(cwd, 'to.csv'),
      outOf: 40,
      overwrite,
      asGraded: true as const,
      deductedBy: 'lockstep' as const,
    };
    await exportCommand({ ...quietIo().io, err: (line) => void messages.push(line) }, 'canvas', options);
    return `${readFileSync(options.to, 'utf8')}${messages.join('\n')}`;
  };
  expect(await fill('')).toContain('okhan,A,36');
  expect(statSync(join(cwd, 'to.csv')).mode & 0o777).toBe(0o600);
  expect(await fill('40')).toMatch(/Raft \(7\)\nThe points.*somebody changed them after an export: Omar/s);
  expect(await fill('40', 'okhan')).toContain('okhan,A,36');
});

test('--as-graded sends penalized points to Canvas only with --deducted-by', async () => {
  const cwd = makeFolder({
    'results.json': readFileSync(join(SAMPLE, 'results.json'), 'utf8'),
    'book.csv': 'Student,ID,SIS Login ID,Section,Raft (7)\nOmar,2,okhan,A,',
  });
  const command = 'results export canvas --from . --roster book.csv --out-of 40 --as-graded'.split(' ');
  const { out, err } = await lockstep(command, { cwd });
  expect(out).not.toContain('okhan');
  expect(err).toMatch(/may deduct for lateness again: Omar.*--deducted-by lockstep/s);
  expect((await lockstep([...command, '--deducted-by', 'lockstep'], { cwd })).out).toContain('okhan,A,36');
});

describe('--to', () => {
  const folderWith = (files: Readonly<Record<string, string>> = {}): string =>
    makeFolder({ 'results.json': readFileSync(join(SAMPLE, 'results.json'), 'utf8'), ...files });
  const write = (format: string, from: string, to: string, force = false) =>
    exportCommand(quietIo().io, format, { from, to, force });

  test("replaces another assignment's export, and a stopped export removes it", async () => {
    const to = join(makeFolder(), 'import.csv');
    await write('junit', folderWith(), to);
    await write('csv', folderWith(), to);
    expect(readFileSync(to, 'utf8')).toContain('okhan');
    await expect(write('canvas', folderWith(), to)).rejects.toThrow('pass it with --roster');
    expect(existsSync(to)).toBe(false);
  });

  test('never removes a file that somebody has edited, and replaces it only with --force', async () => {
    const from = folderWith();
    const to = join(from, 'import.csv');
    await write('csv', from, to);
    writeFileSync(to, 'mine');
    await expect(write('csv', from, to)).rejects.toThrow('write over it with --force');
    await expect(write('canvas', from, to, true)).rejects.toThrow('pass it with --roster');
    expect(readFileSync(to, 'utf8')).toBe('mine');
    await write('csv', from, to, true);
    expect(readFileSync(to, 'utf8')).toContain('okhan');
  });

  test('replaces a copy of an earlier export', async () => {
    const from = folderWith();
    const [to, copy] = [join(from, 'import.csv'), join(from, 'copy.csv')];
    await write('junit', from, to);
    writeFileSync(copy, readFileSync(to));
    await write('csv', from, copy);
    expect(readFileSync(copy, 'utf8')).not.toContain('<testsuite');
  });

  /** Returns a term's folder, with the results of two assignments. */
  function termFolder(files: Readonly<Record<string, string>> = {}): string {
    const results = readFileSync(join(SAMPLE, 'results.json'), 'utf8');
    return makeFolder({ 'results/a/results.json': results, 'results/b/results.json': results, ...files });
  }

  function loseCache(): void {
    const read = vi.spyOn(programs, 'readCachedJson').mockReturnValue(undefined);
    onTestFinished(() => read.mockRestore());
  }

  test.each(['a', 'b'])("lets a second grader's export of %s replace the first one's of a", async (name) => {
    const [first, second] = [termFolder(), makeFolder()];
    await write('junit', join(first, 'results/a'), join(first, 'import.csv'));
    cpSync(first, second, { recursive: true });
    loseCache();
    const [from, to] = [join(second, 'results', name), join(second, 'import.csv')];
    await write('csv', from, to);
    expect(readFileSync(to, 'utf8')).toMatch(/^\ufeffid,/);
    writeFileSync(to, 'mine');
    await expect(write('csv', from, to)).rejects.toThrow('write over it with --force');
  });

  test("replaces an export of results that couldn't record it", async () => {
    const term = termFolder({ 'results/a/export-digests': 'a file is in the way' });
    const [from, to] = [join(term, 'results/a'), join(term, 'import.csv')];
    await write('junit', from, to);
    await expect(write('csv', from, to)).resolves.toBe(0);
  });

  test('repeats an export that has no record', async () => {
    const term = termFolder();
    const [from, to] = [join(term, 'results/a'), join(term, 'import.csv')];
    await write('csv', from, to);
    rmSync(join(from, 'export-digests'), { recursive: true });
    loseCache();
    await expect(write('csv', from, to)).resolves.toBe(0);
  });

  test('never replaces a list that the settings name', async () => {
    const times = {
      version: 'lockstep-times/1',
      startedAt: '',
      wallMs: 0,
      jobs: 1,
      walls: [],
      submissions: [],
    };
    const from = folderWith({
      'times.json': JSON.stringify({ ...times, settings: { file: 'grading.yaml', suites: {} } }),
      'grading.yaml': 'version: lockstep-grading/1\noverrides: appeals.csv\n',
      'appeals.csv': '',
    });
    await expect(write('csv', from, join(from, 'appeals.csv'), true)).rejects.toThrow('is an input');
  });
});

describe('--student', () => {
  const results = JSON.parse(readFileSync(join(SAMPLE, 'results.json'), 'utf8'));
  const rowOf = (name: string, ...students: object[]): object => ({
    ...results.submissions[0],
    name,
    students,
  });
  const [cy, di] = [{ id: 'cy' }, { id: 'di' }];
  const submissions = [
    rowOf('101', { id: '101', name: 'Eva Lin' }),
    rowOf('107', { id: '107', name: 'Eva Lin' }),
    {
      ...rowOf('team', cy, di),
      aliases: ['dlogin'],
      members: [rowOf('team', cy), { ...rowOf('team', di), aliases: ['dlogin'] }],
    },
  ];
  const chosen = (student: string) =>
    readRows(makeFolder({ 'results.json': JSON.stringify({ ...results, submissions }) }), [student]).results
      .submissions;

  test('refuses a name that two students have', () => {
    expect(() => chosen('Eva Lin')).toThrow('could be Eva Lin (101) or Eva Lin (107)');
    expect(chosen('107')).toMatchObject([{ name: '107' }]);
  });

  test("leaves out a teammate's own points", () => {
    expect(chosen('di')).toMatchObject([{ members: [{ students: [di] }] }]);
    expect(chosen('dlogin')).toEqual(chosen('di'));
    expect(chosen('team')[0]?.members).toHaveLength(2);
  });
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
