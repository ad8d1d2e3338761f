/* A teacher changes something after publishing and grading. `LOCKSTEP_SEEDS` sets the number of settings per field. */
import type { Terms } from '@lockstep/grader/terms';
import * as fc from 'fast-check';
import { appendFileSync, cpSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { cli, term } from './quick-courses.ts';

const { readEdition } = await import('../../src/labs/course-edition.ts');
const { TERM } = term;

term.useTerm();

/** Runs a command that must succeed, and returns its warnings. */
async function warnings(line: string): Promise<string> {
  const { status, err } = await term.run(line);
  expect(status, err).toBe(0);
  return err;
}

/** Runs a command that must stop, and returns its reasons. */
async function doubts(line: string): Promise<string> {
  const { status, out, err } = await term.run(line);
  expect({ status, out }, err).toEqual({ status: 2, out: '' });
  return err;
}

const notGraded = (name: string, more = 'class') =>
  doubts(`grade ${more} --config grading.yaml --assignment ${name}`);
const notExported = (name: string) => doubts(`results export csv --from results/${name}`);
const publish = (folder = 'course') => warnings(`course ${folder} --config grading.yaml`);
const update = (folder = 'course') => warnings(`course ${folder} --config grading.yaml --update`);
const grade = (name: string, more = 'class') =>
  warnings(`grade ${more} --config grading.yaml --assignment ${name}`);
const exported = (name: string) => warnings(`results export csv --from results/${name}`);
const write = (path: string, text: string) => cli.writeFiles(term.cwd, { [path]: text });
const read = (path: string) => readFileSync(join(term.cwd, path), 'utf8');

/** Where each field of the terms is set, and some values for it. A new field doesn't compile until it's listed. */
const SETTINGS: Record<keyof Terms, readonly [path: string, ...values: unknown[]]> = {
  catalogue: ['assignments.jobs.testsFrom', '1.6.0', '1.7.0'],
  total: ['assignments.jobs.weight', 10, 25, 40],
  points: ['assignments.jobs.points.mapreduce/A/*', 1, 2, 3],
  goPoints: ['assignments.jobs.points.mapreduce/B/late-map', 1, 7, 9],
  hiddenPoints: ['assignments.jobs.search.points', 0, 2, 5],
  manual: ['assignments.jobs.manual.style', undefined, 3, 5],
  award: ['assignments.jobs.award', [], ['mapreduce/A/*']],
  credit: ['credit', 'all-seeds', 'share', 'share-confident'],
  seeds: ['seeds', 1, 2],
  testSeeds: ['assignments.jobs.seeds.mapreduce/A/*', undefined, 1, 3],
  searchRuns: ['assignments.jobs.search.runs', 1, 2, 5],
  safetyCeiling: ['safetyCeiling', undefined, 0, 60],
  raceCeiling: ['assignments.jobs.raceCeiling', undefined, 90],
  layers: ['assignments.jobs.layers', undefined, 'own'],
  goEdition: ['goEdition', undefined, 2024, 2025],
  lostRuns: ['limits.lostRuns', undefined, 2],
  due: ['assignments.jobs.due', '2026-10-15 12:00', '2026-10-15 12:00:01', '2026-10-15 12:00 Europe/Berlin'],
  commit: ['assignments.jobs.commit', undefined, 'before-deadline', { tag: 'jobs' }],
  graceMinutes: ['late.graceMinutes', undefined, 5, 10],
  freeDays: ['late.freeDays', undefined, 1, 2],
  penaltyPerDay: ['late.penaltyPerDay', undefined, 0, 25],
  penaltyPerHour: ['late.penaltyPerHour', undefined, 1, 2],
  maxPenalty: ['assignments.jobs.late.maxPenalty', undefined, 50],
  lastDay: ['late.lastDay', undefined, 0, 7],
  termLateDays: ['termLateDays', undefined, { days: 0 }, { days: 3 }],
  termLateHours: ['termLateHours', undefined, { hours: 24 }, { hours: 72 }],
};

type Field = keyof Terms;
type Values = Partial<Record<Field, unknown>>;

const FIELDS = Object.keys(SETTINGS) as Field[];
const valuesOf = (field: Field) => SETTINGS[field].slice(1);

function settingsOf(values: Values): string {
  const jobs = { lab: 'mapreduce' };
  const settings = { version: 'lockstep-grading/1', late: { zone: 'UTC' }, assignments: { jobs } };
  for (const field of FIELDS) {
    const path = SETTINGS[field][0].split('.');
    const key = path.pop() ?? '';
    let parent: Record<string, unknown> = settings;
    for (const step of path) parent = (parent[step] ??= {}) as Record<string, unknown>;
    parent[key] = values[field];
  }
  return JSON.stringify(settings);
}

/** Draws settings, and the same settings with another value for one field. */
function changesOf(field: Field): fc.Arbitrary<[before: string, after: string]> {
  // Settings count either days or hours.
  const unused = field.includes('Hour')
    ? { penaltyPerDay: undefined, termLateDays: undefined }
    : { penaltyPerHour: undefined, termLateHours: undefined };
  const others = fc.record(Object.fromEntries(FIELDS.map((one) => [one, fc.constantFrom(...valuesOf(one))])));
  const pair = fc.shuffledSubarray(valuesOf(field), { minLength: 2, maxLength: 2 });
  return fc
    .tuple(others, pair)
    .map(([values, [before, after]]) => [
      settingsOf({ ...values, ...unused, [field]: before }),
      settingsOf({ ...values, ...unused, [field]: after }),
    ]);
}

test.each(FIELDS)(
  'grading, exporting and updating all name a change of %s, and none before it',
  async (field) => {
    const named = RegExp(`^  ${field === 'catalogue' ? 'testsFrom' : field}( \\(.*\\))?: .+ → .+$`, 'm');
    // Code that doesn't build needs no runs.
    for (const list of ['roster', 'a', 'b', 'appeals']) rmSync(join(term.cwd, `${list}.csv`));
    for (const student of ['ann', 'bob']) write(`jobs/${student}/mapreduce.ts`, 'unfinished {');
    const property = fc.property(changesOf(field), async ([before, after]) => {
      for (const path of ['course', 'results', 'grading.lock.json'])
        rmSync(join(term.cwd, path), { recursive: true, force: true });
      write('grading.yaml', before);
      await publish();
      expect((await grade('jobs', 'jobs')) + (await exported('jobs')) + (await update())).not.toMatch(
        /→|record/,
      );

      write('grading.yaml', after);
      expect(await notExported('jobs')).toMatch(named);
      expect(await notGraded('jobs', 'jobs/ann --dry-run')).toMatch(named);
      expect(await update()).toMatch(named);
      expect((await grade('jobs', 'jobs')) + (await exported('jobs'))).not.toMatch(/→|record/);
    });
    const seed = Number(process.env['LOCKSTEP_SEED'] ?? 1) + FIELDS.indexOf(field);
    await fc.assert(property, {
      seed,
      numRuns: Number(process.env['LOCKSTEP_SEEDS'] ?? 1),
      endOnFailure: true,
    });
  },
);

describe('an export', () => {
  test('names the students whose overrides or extensions have changed, until each is graded again', async () => {
    await grade('lab3a');
    appendFileSync(join(term.cwd, 'appeals.csv'), 'ann,total,9,complaint upheld\nanne,total,9,mistyped\n');
    write('a.csv', read('a.csv').replace(',9', ',10'));
    expect(await notExported('lab3a')).toMatch(
      /overrides of Ann .*\n.*result: anne\n.*extensions or groups of Bob /,
    );
    write('appeals.csv', read('appeals.csv').replace(/^anne.*\n/m, ''));
    await grade('lab3a', 'class --student bob');
    expect(await notExported('lab3a')).toMatch(/now\):\n {2}the overrides of Ann \(ann\)\nIf a colleague/);
    await grade('lab3a', 'class --student ann');
    expect(await exported('lab3a')).toBe('');
  });

  test('names changed terms until the whole class is graded again', async () => {
    await grade('lab3a');
    write('grading.yaml', TERM.replace('hours: 10', 'hours: 2'));
    await grade('lab3a', 'class --student ann --confirm-changes');
    expect(await notExported('lab3a')).toContain('  termLateHours: 10 → 2');
    await grade('lab3a', 'class --confirm-changes');
    expect(await exported('lab3a')).toBe('');
  });

  test("names an extension in an earlier week, which changes this week's late hours", async () => {
    await grade('lab3a');
    await grade('lab3b');
    write('a.csv', read('a.csv').replace('17:30,', '17:30,1'));
    expect(await notExported('lab3b')).toMatch(/since results.lab3a was graded.*\n.*groups of Ann/);
  });

  test("ignores a gradebook's new scores, and the flags of the grading", async () => {
    write(
      'hidden.ts',
      "import { test } from '@lockstep/lab-raft/test';\ntest('easy', { points: 9 }, (c) => c.sleep(1));",
    );
    await grade('lab3a', 'class --seeds 2 --below own --suite hidden.ts');
    write('roster.csv', read('roster.csv').replace('ann,S,', 'ann,S,8'));
    expect(await exported('lab3a')).toBe('');
    write('hidden.ts', read('hidden.ts').replace('easy', 'hard'));
    expect(await notExported('lab3a')).toMatch(/hiddenTests \(raft.H.easy\): [\d.]+ → none/);
  });

  test('refuses results that differ from a course that was updated since', async () => {
    await publish();
    await grade('lab3a');
    write('grading.yaml', TERM.replace('10-01', '10-02'));
    await update();
    write('grading.yaml', TERM);
    expect(await notExported('lab3a')).toMatch(/told other terms.*\n {2}due: 2026-10-02 .* → 2026-10-01/);
  });

  test("refuses if it can't read the settings, but opens results whose settings are gone", async () => {
    await grade('lab3a');
    write('appeals.csv', 'student,test,points,reason\nbob,total,+2,appeal\n');
    expect(await notExported('lab3a')).toMatch(/Can't check whether results.lab3a is up to date/);
    rmSync(join(term.cwd, 'grading.yaml'));
    expect(await exported('lab3a')).toMatch(/results.lab3a is exported as it was graded/);
  });

  test('checks results that were moved away from their settings', async () => {
    await grade('lab3a');
    renameSync(join(term.cwd, 'results/lab3a'), join(term.cwd, 'lab3a'));
    expect(await exported('../lab3a')).toBe('');
    write('class/cy/raft.ts', '');
    expect(await notExported('../lab3a')).toMatch(/graded:\n +class.cy\n/);
    write('appeals.csv', 'student,test,points,reason\nbob,total,9,appeal\n');
    expect(await notExported('../lab3a')).toMatch(/the overrides of Bob[^]*--as-graded/);
    expect(await exported('../lab3a --as-graded')).toContain('Exporting lab3a as it was graded');
    renameSync(join(term.cwd, 'lab3a'), join(term.cwd, 'results/lab3a'));
    expect(await notExported('lab3a')).toContain('the overrides of Bob');
  });

  test('compares as much as the results of an earlier release record', async () => {
    for (const list of ['a', 'b', 'appeals']) rmSync(join(term.cwd, `${list}.csv`));
    cpSync(join(cli.ROOT, 'tools/grader/test/fixtures/released-term-36863eb7'), term.cwd, {
      recursive: true,
    });
    expect(await exported('lab3a')).toMatch(/^results.lab3a doesn't record its overrides[^\n]*\n$/);
    write('grading.yaml', read('grading.yaml').replace(/due: 20\d\d/, 'due: 2020'));
    expect(await notExported('lab3a')).toMatch(/now\):\n {2}due: .* → 2020.*\nIf a colleague/);
  });
});

describe('the lock file', () => {
  const EXTENDED = TERM.replace('10-08', '10-09');

  test("stays as it is for a trial course, even one that's a copy", async () => {
    await publish();
    const lock = read('grading.lock.json');
    cpSync(join(term.cwd, 'course'), join(term.cwd, 'copy'), { recursive: true });
    write('grading.yaml', EXTENDED);
    for (const warning of [await publish('trial'), await update('trial'), await update('copy')])
      expect(warning).toContain('records another course');
    expect(read('grading.lock.json')).toBe(lock);
  });

  test('follows a course that has moved', async () => {
    await publish();
    renameSync(join(term.cwd, 'course'), join(term.cwd, 'moved'));
    write('grading.yaml', EXTENDED);
    await update('moved');
    expect(read('grading.lock.json')).toMatch(/"course": "moved"[^]*2026-10-09/);
  });

  test("doesn't hide a change if it's as outdated as the settings", async () => {
    await publish();
    const lock = read('grading.lock.json');
    write('grading.yaml', TERM.replace('maxPenalty: 50', 'maxPenalty: 20'));
    await update();
    cli.writeFiles(term.cwd, { 'grading.yaml': TERM, 'grading.lock.json': lock });
    expect(await update()).toContain('  maxPenalty: 20 → 50');
  });

  test('counts and names a change whose update was killed before it wrote the file', async () => {
    await publish();
    const lock = read('grading.lock.json');
    write('grading.yaml', TERM.replace('maxPenalty: 50', 'maxPenalty: 20'));
    await update();
    cli.writeFiles(term.cwd, { 'grading.lock.json': lock });
    expect(await update()).toContain('  maxPenalty: 50 → 20');
    expect(read('grading.lock.json')).toContain('"revision": 1');
  });

  test("is only a warning if it can't be written", async () => {
    await publish();
    rmSync(join(term.cwd, 'grading.lock.json'));
    mkdirSync(join(term.cwd, 'grading.lock.json'));
    expect(await update()).toContain("Can't write grading.lock.json");
  });

  test("has the grace period and the search's runs, but the students' edition doesn't", async () => {
    write('grading.yaml', TERM.replace('maxPenalty', 'graceMinutes: 15, maxPenalty'));
    await publish();
    expect(read('grading.lock.json')).toMatch(/"searchRuns": null[^]*"graceMinutes": 15/);
    const edition = [...(await readEdition(join(term.cwd, 'course'))).values()].join();
    expect(edition).not.toMatch(/graceMinutes|searchRuns/);
  });
});

test('grading, exporting and updating all name a week that outdated settings withdraw', async () => {
  write('grading.yaml', TERM.replace(', released: false', ''));
  await publish();
  await grade('lab3a');
  write('grading.yaml', TERM);
  expect(await notGraded('lab3a')).toContain("don't release them: lab3c.");
  expect(await notExported('lab3a')).toContain("don't release them: lab3c.");
  expect(await update()).toContain('This update withdraws lab3c from students.');
  await exported('lab3a');
});

test('a week that an outdated update has withdrawn is named when it is graded again or exported', async () => {
  const current = TERM.replace(/termLateHours.*\n/, '').replace(', released: false', '');
  write('grading.yaml', current);
  await publish();
  await grade('lab3c');
  write('grading.yaml', TERM);
  expect(await update()).toContain('correct the settings and update again');
  write('grading.yaml', current);
  expect(await notGraded('lab3c')).toContain("The settings release lab3c, but students don't have it.");
  expect(await notExported('lab3c')).toContain("The settings release lab3c, but students don't have it.");
  await update();
  await exported('lab3c');
});

test("a week that is released later doesn't take last year's tests either", async () => {
  const plain = TERM.replace(/termLateHours.*\n/, '');
  write('grading.yaml', plain.replace('due: 2026-10-15', 'testsFrom: 1.6.0, due: 2025-10-15'));
  await grade('lab3c');
  write('grading.yaml', plain);
  await publish();
  write('grading.yaml', plain.replace(', released: false', ''));
  expect(await term.run('course course --config grading.yaml --update')).toMatchObject({
    status: 2,
    err: expect.stringMatching(/results.lab3c has results with another due date: 2025-10-15/),
  });
});

test.each([
  ['--confirm-changes', false],
  ['--config grading.yaml', true],
])('an update stops before it changes a lab without settings, until it gets %s', async (option, isKept) => {
  const [first, ...others] = term.raft.parts;
  const parts = [{ ...first, tests: first?.tests.slice(1) }, ...others];
  const earlier = term.labs.map((lab) => (lab === term.raft ? ({ ...lab, parts } as typeof lab) : lab));
  const { engine } = await import('@lockstep/runs');
  vi.spyOn(engine, 'discoverLabs').mockResolvedValueOnce(earlier);
  await warnings('course course --labs raft');
  const edition = () => readEdition(join(term.cwd, 'course'));
  const published = await edition();
  expect(await doubts('course course --update')).toContain('which have no settings: raft.');
  expect(await edition()).toEqual(published);
  write('grading.yaml', 'version: lockstep-grading/1\nlabs: { raft: {} }\n');
  await warnings(`course course --update ${option}`);
  const { points, tests = points } = JSON.parse(
    (await edition()).get(`labs/raft/${isKept ? 'course' : 'catalogue'}.json`) ?? '',
  );
  expect(Object.keys(tests).includes(first?.tests[0]?.id ?? '')).toBe(!isKept);
  await warnings('course course --update');
});
