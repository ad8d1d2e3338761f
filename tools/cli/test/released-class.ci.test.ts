import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readResults, type Results } from '@lockstep/grader';
import { extract } from 'tar';
import { describe, expect, test } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { needGo } from '../../go/test/example.ts';
import { readLock, type Lock } from '../src/grading/lock-file.ts';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

/**
 * Each `released-class*` folder holds the configuration, results and stored runs of a class that a release graded.
 * Its `class` and `handed-in` hold the students' code. Don't edit that: runs are stored under its hash.
 */
const FIXTURES = join(ROOT, 'tools/grader/test/fixtures');

const CORRECTED = ['kv/A/worlds', 'kv/A/scale-worlds'];

/** Fields that a later version may change without changing a grade. */
const NOT_PART_OF_A_GRADE = new Set([
  'lockstepVersion',
  'nodeMajor',
  'title',
  'about',
  'reason',
  'notes',
  'laterTests',
  'secretCheck',
  'similarity',
  'latePolicy',
  'terms',
  'lists',
  'termLateDays',
  'aliases',
  'privateRun',
  'traceHash',
]);

function grades(folder: string, out = 'out', ignored: ReadonlySet<string> = NOT_PART_OF_A_GRADE): unknown {
  const results = readResults(join(folder, out, 'results.json'));
  if (results === undefined) throw new Error(`${folder} has no readable results`);
  for (const { tests } of [...results.labs, ...results.submissions.flatMap(({ labs }) => labs)])
    tests.sort((a, b) => (a.id < b.id ? -1 : 1));
  for (const one of results.submissions.flatMap(({ labs }) => labs).flatMap(({ tests }) => tests))
    if (CORRECTED.some((id) => id === one.id || id.startsWith(`${one.id}/`))) delete one.failure;
  return JSON.parse(JSON.stringify(results, (key, value: unknown) => (ignored.has(key) ? undefined : value)));
}

function storedRuns(folder: string, out = 'out'): Record<string, string> {
  const names = readdirSync(join(folder, out, 'runs')).filter((name) => name !== 'builds.ndjson');
  return Object.fromEntries(
    names.map((name) => [name, readFileSync(join(folder, out, 'runs', name), 'utf8')]),
  );
}

test.each([
  { release: 'de04aba', fixture: 'released-class', students: ['jdoe', 'okhan'] },
  { release: 'cd46579', fixture: 'released-class-cd46579', students: ['ali', 'jdoe', 'okhan'] },
  { release: 'eecf59b6', fixture: 'released-class-eecf59b6', students: ['ali', 'jdoe', 'okhan'] },
  { release: '6d09c285', fixture: 'released-class-6d09c285', students: ['ali', 'jdoe', 'okhan'] },
  { release: '56dda278', fixture: 'released-class-56dda278', students: ['ali', 'okhan'] },
  { release: '5d3e282a', fixture: 'released-class-5d3e282a', students: ['ali', 'jdoe', 'okhan'] },
  { release: '6ab7c56d', fixture: 'released-class-6ab7c56d', students: ['jdoe', 'okhan'] },
  { release: 'ad442e77', fixture: 'released-class-ad442e77', students: ['jdoe', 'okhan'] },
  { release: 'dc8a5375', fixture: 'released-class-dc8a5375', students: [] },
])(
  'a class graded by $release keeps its tests and points, and only corrected failures are run again',
  async ({ fixture, students }) => {
    const released = join(FIXTURES, fixture);
    const cwd = makeFolder();
    cpSync(released, cwd, { recursive: true });
    for (const name of students)
      cpSync(join(FIXTURES, 'handed-in', name), join(cwd, 'class', name), { recursive: true });
    const { status, err } = await lockstep(['grade', 'class', '--config', 'grading.yaml', '--out', 'out'], {
      cwd,
    });
    expect([status, err]).toEqual([0, expect.any(String)]);
    expect(grades(cwd)).toEqual(grades(released));
    expect(readFileSync(join(cwd, 'out/report.html'), 'utf8')).toContain(`Lockstep ${manifest.version}.`);
    const before = storedRuns(released);
    expect(storedRuns(cwd)).toMatchObject(before);
    const repeated = Object.entries(storedRuns(cwd))
      .flatMap(([name, lines]) => (name in before ? [] : lines.trim().split('\n')))
      .map((line) => (JSON.parse(line) as { test: string }).test);
    expect(repeated.filter((id) => !CORRECTED.includes(id))).toEqual([]);
  },
);

test.each([
  'class-5d3e282a/out',
  'class-6ab7c56d/out',
  'class-ad442e77/out',
  'class-dc8a5375/out',
  'term-5d3e282a/results/second',
  'term-36863eb7/results/lab3a',
  'term-36863eb7/results/lab3b',
])('the results in released-%s open whole', (folder) => {
  const file = join(FIXTURES, `released-${folder}/results.json`);
  expect(readResults(file)).toMatchObject(JSON.parse(readFileSync(file, 'utf8')) as Results);
});

test('a deduction that dc8a5375 made is still explained in an export', async () => {
  const cwd = makeFolder();
  cpSync(join(FIXTURES, 'released-class-dc8a5375/out'), join(cwd, 'out'), { recursive: true });
  const { out } = await lockstep(['results', 'export', 'junit', '--from', 'out'], { cwd });
  expect(out).toContain('Part B loses at least 1 point, because seed f7974650b3874874');
});

test('a term that 5d3e282a graded keeps its points and late days, whichever assignment is regraded first', async () => {
  const [cwd, released] = [makeFolder(), join(FIXTURES, 'released-term-5d3e282a')];
  cpSync(released, cwd, { recursive: true });
  for (const name of ['jdoe', 'okhan'])
    cpSync(join(FIXTURES, 'handed-in', name), join(cwd, 'class', name), { recursive: true });
  for (const assignment of ['second', 'first', 'second']) {
    const out = `results/${assignment}`;
    const { status, err } = await lockstep(
      ['grade', 'class', '--config', `${assignment}.yaml`, '--out', out],
      { cwd },
    );
    expect(status, err).toBe(0);
    expect(grades(cwd, out)).toEqual(grades(released, out));
  }
  expect((grades(cwd, 'results/second') as Results).submissions[1]).toMatchObject({
    points: 6,
    late: { days: 3, charged: 2, termDays: 1, termDaysLeft: 0 },
  });
});

test("a student of a released class can't be regraded with another secret", async () => {
  const cwd = makeFolder();
  cpSync(join(FIXTURES, 'released-class-eecf59b6'), cwd, { recursive: true });
  cpSync(join(FIXTURES, 'handed-in'), join(cwd, 'class'), { recursive: true });
  writeFileSync(join(cwd, 'secret.txt'), "the substitute's own secret");
  const args = ['grade', 'class', '--config', 'grading.yaml', '--out', 'out', '--student', 'jdoe'];
  const { status, err } = await lockstep(args, { cwd });
  expect([status, err]).toEqual([2, expect.stringContaining('another course secret')]);
});

test(
  'a class graded by 663d50af keeps its points in TypeScript, and is told what changed in Go',
  { tags: 'ci' },
  async (context) => {
    needGo(context);
    const [cwd, released] = [makeFolder(), join(FIXTURES, 'released-class-663d50af')];
    cpSync(released, cwd, { recursive: true });
    for (const name of ['ali', 'okhan'])
      cpSync(join(FIXTURES, 'handed-in', name), join(cwd, 'class', name), { recursive: true });
    const { out } = await lockstep(['grade', 'class', '--config', 'grading.yaml', '--out', 'out'], { cwd });
    const [before, after] = [released, cwd].map((folder) => {
      const { labs, submissions } = grades(folder) as Results;
      const inTypeScript = submissions.filter(({ name }) => ['ali', 'okhan'].includes(name));
      return {
        labs,
        inTypeScript,
        points: Object.fromEntries(submissions.map((row) => [row.name, row.points])),
      };
    });
    expect(after).toMatchObject({ ...before, points: { ...before?.points, elections: 4 } });
    // This test had 3 points in the release before.
    expect(after?.labs.flatMap(({ tests }) => tests).find(({ id }) => id === 'kv/B/minority')?.points).toBe(
      2,
    );
    expect(storedRuns(cwd)).toMatchObject(storedRuns(released));
    expect(out).toMatch(/elections +6 → 4 +raft: the rules for Go were corrected/);
    expect(out).toContain('raft/E/first-entry: 1 → 0');
    expect(out).toContain('1 result of 4 changed');
    expect(out).not.toContain('the code changed');
  },
);

/** A regrade runs Go again, so a failure's message may change. Its points may not. */
function pointsIn(folder: string): unknown {
  return (grades(folder) as Results).submissions.flatMap(({ name, labs }) =>
    labs.map(({ lab, dialect, points, possible, tests }) => ({
      name,
      lab,
      edition: dialect?.edition,
      points,
      possible,
      tests: tests.map((one) => [one.id, one.status, one.points, one.possible]),
    })),
  );
}

describe.each([
  { edition: 2024, row: 'bo,,,bo,4.889,6,2,2.889,' },
  { edition: 2025, row: 'ann,,,ann,24,36,8,1,10,5,' },
])('a Go class that 56dda278 graded with `goEdition: $edition`', ({ edition, row }) => {
  const released = join(FIXTURES, `released-class-56dda278-go-${edition}`);

  test('has results that open whole, and can be exported without Go', async () => {
    const file = join(released, 'out/results.json');
    expect(readResults(file)).toMatchObject(JSON.parse(readFileSync(file, 'utf8')) as Results);
    const cwd = makeFolder();
    cpSync(released, cwd, { recursive: true });
    const { out } = await lockstep(['results', 'export', 'csv', '--from', 'out'], { cwd });
    expect(out).toContain(row);
  });

  test('keeps its tests and points in a regrade', { tags: 'ci' }, async (context) => {
    needGo(context);
    const cwd = makeFolder();
    cpSync(released, cwd, { recursive: true });
    const { status, out } = await lockstep(['grade', 'class', '--config', 'grading.yaml', '--out', 'out'], {
      cwd,
    });
    expect(status, out).toBe(0);
    expect(pointsIn(cwd)).toEqual(pointsIn(released));
    expect(storedRuns(cwd)).toMatchObject(storedRuns(released));
  });
});

test(
  'an archive in Go that 6ab7c56d submitted is graded with its vendored module',
  { tags: 'ci' },
  async (context) => {
    needGo(context);
    const cwd = makeFolder({
      'grading.yaml':
        'version: lockstep-grading/1\nseeds: 1\nlabs: { raft: { weight: 10, tests: [raft/A/initial-election] } }',
    });
    const archive = join(ROOT, 'tools/cli/test/fixtures/released-archive-6ab7c56d.zip');
    await lockstep(['grade', archive, '--config', 'grading.yaml', '--out', 'out'], { cwd });
    expect(grades(cwd)).toMatchObject({ submissions: [{ status: 'graded', points: 10 }] });
  },
);

test('a complaint in a class of 6ab7c56d gets a page and a replay, and changes no result', async () => {
  const [cwd, released] = [makeFolder(), join(FIXTURES, 'released-class-6ab7c56d')];
  cpSync(released, cwd, { recursive: true });
  for (const to of ['class/jdoe', 'work/raft'])
    cpSync(join(FIXTURES, 'handed-in/jdoe'), join(cwd, to), { recursive: true });
  const ask = ['results', 'answer', '--from', 'out', '--student', 'JDoe'];
  expect((await lockstep(ask, { cwd })).err).toContain('submissions --config grading.yaml');
  ask.push('class', '--config', 'grading.yaml');
  const { out, err } = await lockstep(ask, { cwd });
  expect(out, err).toMatch(/Send the student: out.answers.jdoe.raft-\S+\.html/);
  const replayed = await lockstep(/npx lockstep (.*)/.exec(out)?.[1]?.split(' ') ?? [], { cwd });
  expect([replayed.status, replayed.out]).toEqual([1, expect.stringMatching(/seed \w{16}: crash/)]);
  expect([grades(cwd), storedRuns(cwd)]).toEqual([grades(released), storedRuns(released)]);
  writeFileSync(join(cwd, 'class/jdoe/raft.ts'), 'export default () => ({});');
  expect((await lockstep(ask, { cwd })).err).toContain("isn't the code that was graded");
});

test('a complaint in a class of ad442e77 gets the same answer from the results alone, and it replays', async () => {
  const cwd = makeFolder();
  cpSync(join(FIXTURES, 'released-class-ad442e77/out'), join(cwd, 'out'), { recursive: true });
  const { out, err } = await lockstep(['results', 'answer', '--from', 'out', '--student', 'jdoe'], { cwd });
  const replay = 'replay raft/A/re-election --seed 59992b62925fcd4c --impl work/raft';
  expect(out, err).toContain(replay);
  expect(readdirSync(join(cwd, 'out/answers/jdoe'))).toEqual(['raft-A-re-election-59992b62925fcd4c.html']);
  cpSync(join(FIXTURES, 'handed-in/jdoe'), join(cwd, 'work/raft'), { recursive: true });
  const replayed = await lockstep(replay.split(' '), { cwd });
  expect([replayed.status, replayed.out]).toEqual([1, expect.stringContaining('59992b62925fcd4c: crash')]);
});

describe('a term with assignments that 36863eb7 graded', () => {
  const released = join(FIXTURES, 'released-term-36863eb7');

  test('keeps its points, override and late hours, and repeats no run', { tags: 'ci' }, async () => {
    const cwd = makeFolder();
    cpSync(released, cwd, { recursive: true });
    for (const name of ['jdoe', 'okhan'])
      cpSync(join(FIXTURES, 'handed-in', name), join(cwd, 'class', name), { recursive: true });
    for (const assignment of ['lab3b', 'lab3a']) {
      const args = ['grade', 'class', '--config', 'grading.yaml', '--assignment', assignment];
      const { status, err } = await lockstep(args, { cwd });
      expect(status, err).toBe(0);
      const out = `results/${assignment}`;
      expect(grades(cwd, out)).toEqual(grades(released, out));
      expect(storedRuns(cwd, out)).toEqual(storedRuns(released, out));
    }
  });

  test("grades a correction under any name on the class's own tests", { tags: 'ci' }, async () => {
    const cwd = makeFolder();
    cpSync(released, cwd, { recursive: true });
    for (const to of ['class/jdoe', 'fixed'])
      cpSync(join(FIXTURES, 'handed-in/jdoe'), join(cwd, to), { recursive: true });
    const args = 'grade fixed --config grading.yaml --assignment lab3a --student jdoe'.split(' ');
    const { status, err } = await lockstep(args, { cwd });
    expect(status, err).toBe(0);
    const [then, now] = [released, cwd].map((folder) => (grades(folder, 'results/lab3a') as Results).labs);
    expect(now).toEqual(then);
    expect(err).toContain('To count them, write "testsFrom');
  });

  test('gives the same answer to a complaint, which replays the graded run', { tags: 'ci' }, async () => {
    const cwd = makeFolder();
    cpSync(join(released, 'results/lab3a'), join(cwd, 'out'), { recursive: true });
    const { out, err } = await lockstep(['results', 'answer', '--from', 'out', '--student', 'jdoe'], { cwd });
    const replay =
      'replay raft/A/re-election --seed fec09090b9c37283 --impl work/raft --graded 421e87fd-50a49928';
    expect(out, err).toContain(replay);
    cpSync(join(FIXTURES, 'handed-in/jdoe'), join(cwd, 'work/raft'), { recursive: true });
    const replayed = await lockstep(replay.split(' '), { cwd });
    expect([replayed.status, replayed.out]).toEqual([1, expect.stringContaining('This is the graded run.')]);
  });
});

// In `warmup`, one test has its own `seeds`, Ann is late despite an extension, and Bob has an override.
describe('a term whose terms 758fe48d4 recorded', () => {
  const GRADED = ['warmup', 'election'];

  async function unpack(): Promise<string> {
    const cwd = makeFolder();
    await extract({ file: join(ROOT, 'tools/editions/test/fixtures/released-term-758fe48d4.tgz'), cwd });
    return cwd;
  }

  test('has a lock file and results that open whole', async () => {
    const cwd = await unpack();
    const { course, published } = JSON.parse(readFileSync(join(cwd, 'grading.lock.json'), 'utf8')) as Lock;
    expect(readLock(join(cwd, 'grading.yaml'))).toMatchObject({ course, published });
    for (const name of GRADED) {
      const file = join(cwd, 'results', name, 'results.json');
      expect(readResults(file)).toMatchObject(JSON.parse(readFileSync(file, 'utf8')) as Results);
    }
  });

  test('is exported and regraded without a warning, keeps its points, and repeats no run', async () => {
    const [cwd, released] = [await unpack(), await unpack()];
    for (const name of GRADED) {
      const out = `results/${name}`;
      const exportCsv = () => lockstep(['results', 'export', 'csv', '--from', out], { cwd });
      const before = await exportCsv();
      expect([before.status, before.err]).toEqual([0, '']);

      const args = ['grade', 'class', '--config', 'grading.yaml', '--assignment', name];
      const { status, err } = await lockstep(args, { cwd });
      expect(status, err).toBe(0);
      expect(err).not.toMatch(/→|--update|lock/);
      // A regrade explains each failure again, in today's words.
      const ignored = new Set([...NOT_PART_OF_A_GRADE, 'explanation']);
      expect(grades(cwd, out, ignored)).toEqual(grades(released, out, ignored));
      expect(storedRuns(cwd, out)).toEqual(storedRuns(released, out));
      expect(await exportCsv()).toEqual(before);
    }
  });

  test("draws a warning once a late rule or a test's seeds have changed", async () => {
    const cwd = await unpack();
    const settings = readFileSync(join(cwd, 'grading.yaml'), 'utf8');
    const changed = settings.replace('Hour: 2', 'Hour: 4').replace('re-election: 3', 're-election: 2');
    writeFileSync(join(cwd, 'grading.yaml'), changed);
    const exported = await lockstep(['results', 'export', 'csv', '--from', 'results/warmup'], { cwd });
    expect(exported.err).toContain('penaltyPerHour: 2 → 4');
    expect(exported.err).toMatch(/raft\/A\/re-election.*: 3 → 2/);
    const args = 'grade class --config grading.yaml --assignment warmup --dry-run'.split(' ');
    expect((await lockstep(args, { cwd })).err).toMatch(/told other terms[^]*penaltyPerHour: 2 → 4/);
  });
});
