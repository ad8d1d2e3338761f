import { readGradingConfig } from '@lockstep/grader';
import {
  engine,
  graderSeed,
  localSeed,
  adaptLabToDialect,
  otherLanguage,
  testsOf,
  toJson,
} from '@lockstep/runs';
import { discoverLabs, withCourseTerms, type LabInfo, type Row } from '@lockstep/test-harness/runner';
import * as fc from 'fast-check';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { makeRow, makeTest } from '../../grader/test/helpers.ts';
import { courseHandout } from '../src/commands/course/handouts.ts';
import { termsOf } from '../src/commands/course/terms.ts';
import { withStandIns } from '../src/grading/own-layers.ts';
import { findLab } from '../src/labs/choose.ts';
import { withHidden, withoutHidden } from '../src/labs/course-scoring.ts';
import { idleRaft, lockstep, makeFolder, writeFiles } from './run-cli.ts';

const labs = await discoverLabs();
const WORK = { 'work/raft/raft.ts': idleRaft(), 'work/kv/kv.ts': 'export default () => ({});\n' };
const SEEDS = Array.from({ length: 50 }, (_, i) => graderSeed(i));

afterEach(() => vi.restoreAllMocks());

/** Runs a command as a student of the course with this grading.yaml. */
async function inCourse(cwd: string, args: string[]) {
  const read = readGradingConfig(join(cwd, 'grading.yaml'));
  const terms = await termsOf(read, withStandIns(labs, read));
  // An edition has no Raft if another log stands in for it.
  const shipped = labs.filter(({ id }) => terms.get('kv')?.standIns?.[id] === undefined);
  const own = shipped.map((lab) =>
    terms.has(lab.id) ? withCourseTerms(lab, JSON.parse(toJson(terms.get(lab.id)))) : lab,
  );
  const spy = vi.spyOn(engine, 'discoverLabs').mockResolvedValue(own);
  try {
    return await lockstep(args, { cwd });
  } finally {
    spy.mockRestore();
  }
}

/**
 * Draws each verdict from the code, its layers, the test and the seed's number, which local runs and the
 * grader share. Our own solutions pass, because the grader would replace a seed that they fail.
 */
function drawVerdicts(salt: number) {
  vi.spyOn(engine, 'runJob').mockImplementation(async (job, onRow) => {
    const code = [job.implementation, ...Object.values(job.layers)].map(({ js }) => js).join();
    const rows = job.runs.map(({ test: id, seed }): Row => {
      const number = SEEDS.includes(seed) ? localSeed(SEEDS.indexOf(seed)) : seed;
      const [draw = 0] = createHash('sha256').update([salt, code, id, number].join()).digest();
      const { situations = {} } = testsOf(job.lab).find((one) => one.id === id) ?? {};
      const fails = draw < 64 && job.implementation.name !== 'worked solution';
      const row = makeRow(id, seed, fails ? 'fail' : { reached: Object.keys(situations) });
      if (row.verdict.status === 'pass' || draw < 16) return row;
      const cost = { kind: 'budget', property: job.lab.costs?.[0]?.[0] ?? '' } as const;
      return { ...row, verdict: { ...row.verdict, ...(draw < 40 ? { kind: 'liveness' } : cost) } };
    });
    rows.forEach(onRow);
    return { rows, defects: [] };
  });
}

const maybe = <T>(arbitrary: fc.Arbitrary<T>) => fc.option(arbitrary, { nil: undefined, freq: 3 });
const amount = fc.integer({ min: 1, max: 60 });

/** The grader draws extra seeds for a rare situation, so those tests don't have the same seeds. */
const settings = fc.constantFrom('raft', 'kv').chain((id) => {
  const ids = testsOf(findLab(labs, id))
    .filter(({ situations }) => Object.values(situations).every((rule) => rule === 'always'))
    .map((one) => one.id);
  const paid = testsOf(findLab(labs, id)).flatMap((one) => (one.points > 0 ? one.id : []));
  // Settings are refused if none of their tests has points.
  const tests = fc.subarray(ids, { minLength: 1, maxLength: 8 });
  const lab = fc.record({
    tests: tests.filter((some) => some.some((one) => paid.includes(one))),
    award: maybe(fc.subarray(ids)),
    weight: maybe(amount),
    parts: maybe(fc.record({ B: amount })),
    points: maybe(fc.dictionary(fc.constantFrom(...ids, `${id}/A/*`), amount, { maxKeys: 2 })),
    layers: maybe(fc.constantFrom('own', 'reference')),
    safetyCeiling: maybe(fc.constantFrom(0, 30, 100)),
  });
  // They are also refused if they give points to a part whose tests have none.
  const isPaidB = (one: string): boolean => one.startsWith(`${id}/B/`) && paid.includes(one);
  const lawful = lab.map((one) => (one.tests.some(isPaidB) ? one : { ...one, parts: undefined }));
  return fc.record({
    version: fc.constant('lockstep-grading/1'),
    labs: fc.record({ [id]: lawful }),
    seeds: fc.integer({ min: 1, max: 4 }),
    credit: maybe(fc.constantFrom('all-seeds', 'share', 'share-confident')),
    safetyCeiling: maybe(fc.constantFrom(10, 60)),
  });
});

async function agree(config: { labs: object; seeds: number; [setting: string]: unknown }, salt: number) {
  drawVerdicts(salt);
  const [id = ''] = Object.keys(config.labs);
  const cwd = makeFolder({ ...WORK, 'grading.yaml': JSON.stringify(config) });
  mkdirSync(join(cwd, 'class'));
  const seeds = ['--seeds', String(config.seeds)];
  const local = await inCourse(cwd, ['test', id, '--impl', `work/${id}`, ...seeds, '--json', 'home.json']);
  expect(local.status, local.err).toBeLessThan(2);
  expect(await inCourse(cwd, ['submit', id, '--out', 'class/ann.zip'])).toMatchObject({ status: 0 });
  const graded = await lockstep(['grade', 'class', '--config', 'grading.yaml', '--out', 'out'], { cwd });
  expect(graded.status, graded.err).toBe(0);
  const [ann] = JSON.parse(readFileSync(join(cwd, 'out/results.json'), 'utf8')).submissions;
  const { points } = JSON.parse(readFileSync(join(cwd, 'home.json'), 'utf8'));
  expect(ann.labs[0].points).toBeCloseTo(points.earned, 4);
  expect(ann.possible).toBeCloseTo(points.possible, 4);
}

describe('grading what submit wrote gives the points that test showed', () => {
  const property = fc.property(settings, fc.nat(), agree);
  const options = { endOnFailure: true };

  test('on the own Raft, with partial credit and a ceiling', () => {
    const kv = { layers: 'own', tests: ['kv/A/basic', 'kv/B/basic'], weight: 30 };
    return agree(
      { version: 'lockstep-grading/1', seeds: 4, credit: 'share', safetyCeiling: 60, labs: { kv } },
      1,
    );
  });

  test('with awarded tests that violate safety', () => {
    const raft = { tests: ['raft/A/initial-election'], award: ['raft/A/*'] };
    return agree({ version: 'lockstep-grading/1', seeds: 50, safetyCeiling: 60, labs: { raft } }, 1);
  });

  test('for any settings', { tags: 'ci' }, () => fc.assert(property, { ...options, seed: 1, numRuns: 12 }));

  const seed = Number(process.env['LOCKSTEP_FIRST_SEED'] || 2);
  test('for more, which change with each search', { tags: 'full' }, () =>
    fc.assert(property, { ...options, seed, numRuns: 20 }),
  );
});

describe('a violation in a test without points', () => {
  const [paid, free] = ['raft/A/initial-election', 'raft/A/no-majority'];
  const own = { tests: [paid, free], weight: 30 };
  const week = (rest = {}) => ({ lab: 'raft', due: '2027-03-01T12:00:00Z', ...own, ...rest });
  const run = async (config: object, line: string): Promise<string> => {
    vi.spyOn(engine, 'runJob').mockImplementation(async (job, onRow) => {
      const reached = testsOf(job.lab).flatMap(({ situations }) => Object.keys(situations));
      const rows = job.runs.map(({ test: id, seed }) =>
        makeRow(id, seed, id === free ? 'fail' : { reached }),
      );
      rows.forEach(onRow);
      return { rows, defects: [] };
    });
    const cwd = makeFolder({
      ...WORK,
      'grading.yaml': JSON.stringify({ version: 'lockstep-grading/1', ...config }),
    });
    const { out, err } = await inCourse(cwd, [...line.split(' '), '--seeds', '1']);
    return out + err;
  };

  test.each([
    [{}, 29],
    [{ testsFrom: '1.6.0' }, 30],
    [{ award: [free] }, 30],
  ])("with %j leaves %d points, in a student's `test` and `grade`", async (rest, points) => {
    const config = { labs: { raft: { ...own, ...rest } } };
    for (const line of ['test raft --impl work/raft', 'grade work/raft --lab raft'])
      expect(await run(config, line)).toContain(`${points} of 30`);
  });

  test('costs a point in each assignment that grades it under that rule', async () => {
    const assignments = { a: week(), b: week(), c: week({ testsFrom: '1.6.0' }), d: week({ drop: [free] }) };
    expect(await run({ assignments }, 'test raft --impl work/raft')).toContain('118 of 120');
  });

  test('is named even if the chosen tests have no points to lose', async () => {
    expect(await run({ labs: { raft: own } }, `test raft --impl work/raft --test ${free}`)).toContain(
      `Part A loses at least 1 point, because seed 1 of ${free} violated safety`,
    );
  });
});

test("in Go, a course's hidden tests get their share of a skipped part at home too", async () => {
  const [kv, go] = [findLab(labs, 'kv'), await otherLanguage()];
  const secret = makeTest('kv/H/secret', 40);
  const whole = { ...kv, parts: [...kv.parts, { id: 'H', title: 'Hidden', tests: [secret] }] };
  const dialect = { id: 'go', edition: '2025', compiler: '' } as const;
  const points = (lab: LabInfo) =>
    testsOf(lab).flatMap(({ id, points }) => (id === secret.id ? [] : [[id, points]]));
  const graded = adaptLabToDialect(whole, go, dialect, (id) => id === secret.id);
  const local = withoutHidden(adaptLabToDialect(withHidden(kv, { H: 40 }), go, dialect, (id) => id === ''));
  expect(points(local)).toEqual(points(graded));
  expect(points(adaptLabToDialect(kv, go, dialect, () => false))).not.toEqual(points(graded));
});

describe('"layers: own" means the log that the settings assign', () => {
  const own = { layers: 'own' };
  const yaml = (config: object) => JSON.stringify({ version: 'lockstep-grading/1', seeds: 1, ...config });
  const read = (config: object) => readGradingConfig(join(makeFolder({ 'g.yaml': yaml(config) }), 'g.yaml'));
  const week = (lab: string, day: number, rest = {}) => ({ lab, due: `2027-03-0${day}T12:00:00Z`, ...rest });

  test.each([
    [{ labs: { paxos: {}, kv: own } }, 'paxos'],
    [{ labs: { shardkv: own, zab: {} } }, 'zab'],
    [{ assignments: { a: week('paxos', 2), b: week('zab', 1), c: week('kv', 3, own) } }, 'zab'],
    [{ labs: { paxos: {}, raft: {}, kv: own } }, undefined],
    [{ labs: { dynamo: {}, kv: own } }, undefined],
    [{ labs: { paxos: {}, kv: {} } }, undefined],
  ])('%j replaces Raft with %s in both stores', (config, log) => {
    const all = withStandIns(labs, read(config));
    expect(['kv', 'shardkv'].map((id) => findLab(all, id).standIns?.['raft'])).toEqual([log, log]);
  });

  test('the student hands in Paxos, and repeats the graded run on it', { tags: 'ci' }, async () => {
    const assignments = { a: week('paxos', 1), b: week('kv', 2, { ...own, tests: ['kv/B/basic'] }) };
    const cwd = makeFolder({
      'work/kv/kv.ts': WORK['work/kv/kv.ts'],
      'work/paxos/paxos.ts': idleRaft(),
      'grading.yaml': yaml({ assignments, unfairSeeds: 'kept' }),
    });
    mkdirSync(join(cwd, 'class'));
    const packed = await inCourse(cwd, ['submit', 'b', '--out', 'class/ann.zip']);
    expect(packed.out).toContain('work/kv/kv.ts, work/paxos/paxos.ts');
    await lockstep(['grade', 'class', '--config', 'grading.yaml', '--assignment', 'b'], { cwd });
    const { out } = await lockstep(['results', 'answer', '--student', 'ann', '--from', 'results/b'], { cwd });
    const [command = ''] = /replay kv.*/.exec(out) ?? [];
    expect(command).toContain('--with raft=work/paxos');
    expect((await inCourse(cwd, command.split(' '))).out).toContain('This is the graded run.');
  });

  test('the handout of a store with several assignments names that log', async () => {
    const assignments = { a: week('kv', 1), b: week('zab', 2), c: week('kv', 3, own) };
    const [config, kv] = [read({ assignments }), findLab(labs, 'kv')];
    const terms = (await termsOf(config, withStandIns(labs, config))).get('kv');
    const stock = readFileSync(join(kv.folder, 'README.md'), 'utf8');
    const text = courseHandout(stock, kv, { labs, references: [], lacks: [], terms, translate: String });
    expect(text).toMatch(/\[the Zab lab\]\(..\/zab\/[^]*own zab, so hand in both[^]*raft=work\/zab/);
    expect(text).not.toMatch(/work\/raft|own raft/);
  });
});

test('a store runs on the Raft that its folder names for vitest, unless the command names another', async () => {
  const settings = "export default { plugins: [labTests('kv', { with: ['raft=../raft'] })] };";
  const cwd = makeFolder({ ...WORK, 'work/kv/vitest.config.mjs': settings, 'work/raft/raft.ts': 'oops(' });
  const run = async (...flags: string[]): Promise<string> => {
    const args = ['test', 'kv', '--impl', 'work/kv', '--test', 'B/basic', '--seeds', '1', ...flags];
    const { out, err } = await lockstep(args, { cwd });
    return out + err;
  };
  expect(await run()).toMatch(/raft\.ts:1/);
  expect(await run('--with', 'raft=reference')).not.toMatch(/raft\.ts:1/);
});

describe('submit', () => {
  const own = JSON.stringify({ version: 'lockstep-grading/1', labs: { kv: { layers: 'own' } } });

  test("refuses a store whose own Raft doesn't build, and says that the archive is an old one", async () => {
    const cwd = makeFolder({ ...WORK, 'grading.yaml': own });
    expect((await inCourse(cwd, ['submit', 'kv'])).out).toContain('work/kv/kv.ts, work/raft/raft.ts');
    writeFiles(cwd, { 'work/raft/raft.ts': 'oops(' });
    const { status, out } = await inCourse(cwd, ['submit', 'kv']);
    expect(out).toMatch(/would refuse.*raft\.ts:1[^]*kv-submission\.zip still has an earlier version/);
    expect(status).toBe(1);
  });

  test('says the same the second time, and its advice tests the layer that it has handed in', async () => {
    const cwd = join(makeFolder(WORK), 'work/kv');
    const submit = () => lockstep(['submit', '--with', 'raft=../raft'], { cwd });
    const first = await submit();
    expect(first.out).toContain('test kv --impl . --with raft=../raft');
    expect(await submit()).toEqual(first);
  });

  test('gives no tick to the starter, and refuses it beside the real work, as the grader does', async () => {
    const starter = readFileSync(join(findLab(labs, 'raft').folder, 'starter/raft.ts'), 'utf8');
    const cwd = makeFolder();
    await lockstep(['new', 'raft', '.'], { cwd });
    const { out } = await lockstep(['submit'], { cwd });
    expect(out).toContain('has only the starter code of raft');
    expect(out).not.toContain('will accept');
    const both = makeFolder({ 'raft.ts': starter, 'raft-final.ts': idleRaft() });
    expect(await lockstep(['submit'], { cwd: both })).toMatchObject({ status: 1 });
    expect(existsSync(join(both, 'raft-submission.zip'))).toBe(false);
  });
});

test("a course that grades only Go's tests doesn't pass TypeScript with 0 of 0", async () => {
  const [parts = []] = (await otherLanguage()).suitesOf?.({ id: 'mapreduce' }) ?? [];
  const ours = testsOf(findLab(labs, 'mapreduce')).map(({ id }) => id);
  const tests = parts.flatMap((part) => part.tests.map(({ id }) => id)).filter((id) => !ours.includes(id));
  const config = { version: 'lockstep-grading/1', labs: { mapreduce: { tests } } };
  const cwd = makeFolder({ 'mapreduce.ts': 'export default {};', 'grading.yaml': JSON.stringify(config) });
  const { status, err } = await inCourse(cwd, ['test']);
  expect(err).toContain('None of the tests of mapreduce');
  expect(status).toBe(2);
});
