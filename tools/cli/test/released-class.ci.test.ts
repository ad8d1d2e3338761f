import { appendFileSync, cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readResults, type Results } from '@lockstep/grader';
import { extract } from 'tar';
import { assert, describe, expect, test } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { needGo } from '../../go/test/example.ts';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

/**
 * Each `released-class*` folder holds the configuration, results and stored runs of a class that a release graded.
 * Its `class` and `handed-in` hold the students' code. Don't edit that: runs are stored under its hash.
 */
const FIXTURES = join(ROOT, 'tools/grader/test/fixtures');

/** Copies a sample, and adds the code of its students. */
function restore(sample: string, ...students: string[]): string {
  const cwd = makeFolder();
  cpSync(join(FIXTURES, sample), cwd, { recursive: true });
  for (const name of students)
    cpSync(join(FIXTURES, 'handed-in', name), join(cwd, 'class', name), { recursive: true });
  return cwd;
}

function resultsIn(folder: string, out = 'out'): Results {
  return readResults(join(folder, out, 'results.json')) ?? assert.fail(`${folder} has no readable results`);
}

/** The points of each student and test. A repeated failure may read differently. */
function grades(folder: string, out = 'out'): unknown {
  return resultsIn(folder, out).submissions.map(({ name, points, possible, late, labs }) => {
    const tests = labs
      .flatMap((lab) => lab.tests)
      .map((one) => [one.id, one.points.toFixed(3), one.possible.toFixed(3)]);
    return { name, points, possible, late, tests };
  });
}

interface StoredRun {
  readonly version?: string;
  readonly verdict: { readonly status: string };
  readonly wallMs: number;
}

/** The students' runs, without those of the reference. */
function storedRuns(folder: string, out = 'out'): StoredRun[] {
  const hashes = resultsIn(folder, out).submissions.flatMap(({ labs }) => labs[0]?.hash ?? []);
  return readdirSync(join(folder, out, 'runs'))
    .filter((name) => hashes.some((hash) => name.includes(hash.slice(0, 12))))
    .flatMap((name) =>
      readFileSync(join(folder, out, 'runs', name), 'utf8')
        .trim()
        .split('\n'),
    )
    .map((line) => JSON.parse(line) as StoredRun);
}

/** The verdicts of the runs that this version has executed. A pass that it has only kept still has its old duration. */
function executed(folder: string, out: string): string[] {
  const all = storedRuns(folder, out);
  const old = new Set(all.flatMap(({ version, wallMs }) => (version === undefined ? wallMs : [])));
  return all.flatMap(({ verdict, wallMs }) => (old.has(wallMs) ? [] : verdict.status));
}

/** These samples have a late penalty, but lack some submission times. So a regrade would hold those grades. */
function acceptMissingTimes(cwd: string, assignment: string): void {
  const file = join(cwd, 'grading.yaml');
  const start = new RegExp(`${assignment}:( \\{ |\\n {4})`);
  const accept = (found: string, gap: string) =>
    `${found}accept: { no-time: all }${gap === ' { ' ? ', ' : gap}`;
  writeFileSync(file, readFileSync(file, 'utf8').replace(start, accept));
}

const GRADE = ['grade', 'class', '--config', 'grading.yaml', '--jobs', '1'];

// Omar passes all 8 runs. Jane fails hers, so each of her 4 tests stops after one. She has an override.
describe('a term that 1.9.0 graded', () => {
  const [SAMPLE, OUT] = ['released-term-0692f385e', 'results/lab3a'];
  const regrade = (cwd: string) => lockstep([...GRADE, '--assignment', 'lab3a'], { cwd });

  test('keeps its points and passes, repeats its failures once, and lists an override', async () => {
    const cwd = restore(SAMPLE, 'jdoe', 'okhan');
    acceptMissingTimes(cwd, 'lab3a');
    const { status, out, err } = await regrade(cwd);
    expect(status, err).toBe(0);
    expect(out).toMatch(/jdoe +held → 1 .*\nokhan +held → 25 /);
    expect(out + err).not.toContain('--update');
    expect(grades(cwd, OUT)).toEqual(grades(join(FIXTURES, SAMPLE), OUT));
    expect(executed(cwd, OUT)).toEqual(Array(4).fill('fail'));
    expect(readFileSync(join(cwd, OUT, 'report.html'), 'utf8')).toContain(`Lockstep ${manifest.version}.`);

    appendFileSync(join(cwd, 'overrides.csv'), 'okhan,total,20,Copied a function\n');
    const overridden = await regrade(cwd);
    expect(overridden.out).toMatch(/okhan +25 → 20 +by hand: Copied a function[^]*1 result of 2 changed/);
    expect(overridden.out).toContain(`The former results are in ${join(OUT, 'earlier/2')}.`);
    expect(grades(cwd, `${OUT}/earlier/2`)).toEqual(grades(join(FIXTURES, SAMPLE), OUT));
    expect(executed(cwd, OUT)).toHaveLength(4);
  });
});

test('a class of 1.0.0 with its own points and a weight keeps its grades', async () => {
  const cwd = restore('released-class', 'jdoe', 'okhan');
  const { status, err } = await lockstep([...GRADE, '--out', 'out'], { cwd });
  expect(status, err).toBe(0);
  expect(grades(cwd)).toEqual(grades(join(FIXTURES, 'released-class')));
});

test('a class of 1.0.0 stops at the tests that no longer exist, until they are dropped or awarded', async () => {
  const cwd = restore('released-class-cd46579', 'jdoe', 'okhan');
  const args = [...GRADE, '--out', 'out', '--lab', 'raft'];
  const stopped = await lockstep(args, { cwd });
  expect([stopped.status, stopped.err]).toEqual([2, expect.stringContaining('exist: raft/E/duplicates.')]);
  const settings = readFileSync(join(cwd, 'grading.yaml'), 'utf8');
  writeFileSync(
    join(cwd, 'grading.yaml'),
    settings.replace('  raft:\n', '$&    award: [raft/E/duplicates]\n'),
  );
  const { status, err } = await lockstep(args, { cwd });
  expect(status, err).toBe(0);
  const awarded = resultsIn(cwd).submissions.map(({ labs }) =>
    labs[0]?.tests.find(({ id }) => id.endsWith('duplicates')),
  );
  const full = { runs: 0, points: 0.5, possible: 0.5 };
  expect(awarded).toMatchObject([full, full]);
});

test('a term that 5d3e282a graded keeps its points and late days, whichever assignment is regraded first', async () => {
  const cwd = restore('released-term-5d3e282a', 'jdoe', 'okhan');
  for (const assignment of ['second', 'first', 'second']) {
    const out = `results/${assignment}`;
    const { status, err } = await lockstep(
      ['grade', 'class', '--config', `${assignment}.yaml`, '--out', out],
      { cwd },
    );
    expect(status, err).toBe(0);
    expect(grades(cwd, out)).toEqual(grades(join(FIXTURES, 'released-term-5d3e282a'), out));
  }
  expect(resultsIn(cwd, 'results/second').submissions[1]).toMatchObject({
    points: 6,
    late: { days: 3, charged: 2, termDays: 1, termDaysLeft: 0 },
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
    expect(resultsIn(cwd)).toMatchObject({ submissions: [{ status: 'graded', points: 10 }] });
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
  const SAMPLE = 'released-term-36863eb7';
  const released = join(FIXTURES, SAMPLE);

  test('keeps its points, override and late hours', async () => {
    const cwd = restore(SAMPLE, 'jdoe', 'okhan');
    for (const assignment of ['lab3b', 'lab3a']) {
      const { status, err } = await lockstep([...GRADE, '--assignment', assignment], { cwd });
      expect(status, err).toBe(0);
      const out = `results/${assignment}`;
      expect(grades(cwd, out)).toEqual(grades(released, out));
    }
  });

  test("grades a correction under any name on the class's own tests", async () => {
    const cwd = restore(SAMPLE, 'jdoe');
    cpSync(join(FIXTURES, 'handed-in/jdoe'), join(cwd, 'fixed'), { recursive: true });
    const args = 'grade fixed --config grading.yaml --assignment lab3a --student jdoe'.split(' ');
    const { status, err } = await lockstep(args, { cwd });
    expect(status, err).toBe(0);
    expect(grades(cwd, 'results/lab3a')).toEqual(grades(released, 'results/lab3a'));
    expect(err).toContain('To count them, write "testsFrom');
  });

  test('gives the same answer to a complaint, and the failure replays', { tags: 'ci' }, async () => {
    const cwd = makeFolder();
    cpSync(join(released, 'results/lab3a'), join(cwd, 'out'), { recursive: true });
    const { out, err } = await lockstep(['results', 'answer', '--from', 'out', '--student', 'jdoe'], { cwd });
    const replay =
      'replay raft/A/re-election --seed fec09090b9c37283 --impl work/raft --graded 421e87fd-50a49928';
    expect(out, err).toContain(replay);
    cpSync(join(FIXTURES, 'handed-in/jdoe'), join(cwd, 'work/raft'), { recursive: true });
    const replayed = await lockstep(replay.split(' '), { cwd });
    expect([replayed.status, replayed.out]).toEqual([1, expect.stringContaining('fec09090b9c37283: crash')]);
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

  test('is exported unless its times are unknown, and a regrade keeps its points and passes', async () => {
    const [cwd, released] = [await unpack(), await unpack()];
    for (const name of GRADED) {
      const out = `results/${name}`;
      const exportCsv = () => lockstep(['results', 'export', 'csv', '--from', out], { cwd });
      const before = await exportCsv();
      const hasTimes = name !== 'election';
      const held = expect.stringMatching(
        /^Held, and left out: ann, bob\..* Grade again\.\n.*--as-graded\.\n$/,
      );
      expect([before.status, before.err]).toEqual([0, hasTimes ? '' : held]);

      if (!hasTimes) acceptMissingTimes(cwd, name);
      const args = ['grade', 'class', '--config', 'grading.yaml', '--assignment', name];
      const { status, err } = await lockstep(args, { cwd });
      expect(status, err).toBe(0);
      expect(err).not.toMatch(/→|--update|lock/);
      expect(grades(cwd, out)).toEqual(grades(released, out));
      expect(executed(cwd, out)).not.toContain('pass');
      expect(await exportCsv()).toMatchObject(hasTimes ? before : { status: 0, err: '' });
    }
  });

  test("stops once a late rule or a test's seeds have changed", async () => {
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
