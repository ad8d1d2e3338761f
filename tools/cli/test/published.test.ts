import { readGradingConfig, readResults } from '@lockstep/grader';
import { lockstepVersion, type Catalogue } from '@lockstep/grader/terms';
import { testsOf } from '@lockstep/runs';
import { withCourseTerms, type TestInfo } from '@lockstep/test-harness/runner';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { assert, describe, expect, test } from 'vitest';
import { loadImplementation } from '../src/code/load.ts';
import { refuseMissingTests, stockCatalogues, termsOf } from '../src/commands/course/terms.ts';
import { withUngradedTests } from '../src/commands/course/whole-lab.ts';
import { publicationsIn, type Publication, type RecordedCourseTerms } from '../src/grading/course-terms.ts';
import { writeLock } from '../src/grading/lock-file.ts';
import { makeReport } from '../src/testing/report/suite-report.ts';
import { writeFiles } from './run-cli.ts';
import { cwd, grade, labs, raft, run, TERM, useTerm } from './small-term.ts';

useTerm();

const from = (version: string) => TERM.replace('parts: [A]', `parts: [A]\n    testsFrom: ${version}`);
const versionOf = (name: string) =>
  readResults(join(cwd, 'results', name, 'results.json'))?.labs[0]?.terms.catalogue.version;
const versionsIn = (published: Publication[]) => published.map(({ catalogue }) => catalogue.version);

/** Publishes a term, and then goes back to the plain settings. */
async function publish(settings: string, before: Publication[] = []): Promise<Publication[]> {
  const file = join(cwd, 'grading.yaml');
  writeFiles(cwd, { 'grading.yaml': settings });
  const terms = await termsOf(readGradingConfig(file), labs, before);
  writeLock(file, { published: publicationsIn(terms) });
  writeFiles(cwd, { 'grading.yaml': TERM });
  return publicationsIn(terms);
}

test('an assignment keeps its tests until the teacher asks for others', async () => {
  const first = await publish(from('1.6.0'));
  expect(await publish(TERM, first)).toEqual(first);
  expect((await grade('lab3a')).err).not.toContain('--update');
  expect(versionOf('lab3a')).toBe('1.6.0');
  writeFiles(cwd, { 'grading.yaml': from('1.7.0') });
  expect((await grade('lab3a')).err).toContain('testsFrom: 1.6.0 → 1.7.0');
  await publish(from('1.7.0'), first);
  writeFiles(cwd, { 'grading.yaml': from('1.7.0') });
  await grade('lab3a --confirm-changes');
  expect(versionOf('lab3a')).toBe('1.7.0');
});

test('a renamed assignment keeps its tests, and a later week follows its lab', async () => {
  const first = await publish(from('1.6.0').replace('B: 4 },', 'B: 4 }, testsFrom: 1.7.0,'));
  const versions = async (settings: string) => versionsIn(await publish(settings, first));
  expect(await versions(TERM.replace('lab3a', 'week1'))).toEqual(['1.6.0', '1.7.0']);
  expect(await versions(TERM.replace(', released: false', ''))).toEqual(['1.6.0', '1.7.0', '1.7.0']);
});

test('a class without assignments is warned too if its tests are unknown', async () => {
  writeFiles(cwd, {
    'new/grading.yaml': 'version: lockstep-grading/1\nlabs: { raft: { tests: [raft/A/*] } }',
  });
  expect((await run('grade class --config new/grading.yaml --dry-run')).err).toContain('There is no record');
});

test('a grading on newer tests changes nothing for students, and names the way back', async () => {
  const first = await publish(from('1.6.0'));
  rmSync(join(cwd, 'grading.lock.json'));
  expect((await grade('lab3a')).err).toContain('There is no record of a course');
  expect(await publish(TERM, first)).toEqual(first);
  expect((await grade('lab3a')).err).toContain('To grade it on theirs, add "testsFrom: 1.6.0"');
});

test("without a record, next week follows the term's results, and so does a later course", async () => {
  writeFiles(cwd, { 'grading.yaml': from('1.6.0') });
  await grade('lab3a');
  expect((await grade('lab3b')).err).toContain('is graded on the tests of Lockstep 1.6.0');
  expect(versionsIn(await publish(TERM))).toEqual(['1.6.0', '1.6.0']);
});

test.each([
  [{ 'grading.yaml': from('1.5.0') }, '"testsFrom" takes one of these versions'],
  [{ 'grading.lock.json': '<<<<<<<' }, 'grading.lock.json is damaged'],
])('an unusable version or record stops the grading (%#)', async (files, message) => {
  writeFiles(cwd, files);
  expect(await grade('lab3a')).toMatchObject({ status: 2, err: expect.stringContaining(message) });
});

describe('a catalogue that another version has published', async () => {
  const [GONE, NEWER, KEPT] = ['raft/A/gone', 'raft/A/re-election', 'raft/A/initial-election'];
  const today = (await stockCatalogues([raft])).get('raft') ?? assert.fail('Raft has no catalogue.');

  async function termsWith(tests: Record<string, number>, setting = ''): Promise<RecordedCourseTerms> {
    const catalogue: Catalogue = { ...today, version: '2.0.0-beta', deductions: false, tests };
    writeFiles(cwd, {
      'grading.yaml': `version: lockstep-grading/1\nlabs: { raft: { tests: [raft/A/*], ${setting} } }`,
    });
    const read = readGradingConfig(join(cwd, 'grading.yaml'));
    const terms = await termsOf(read, [raft], [{ lab: 'raft', catalogue, points: tests }]);
    return terms.get('raft') ?? assert.fail('Raft has no terms.');
  }

  test("decides the points and the rules, and today's other tests are ungraded", async () => {
    const terms = withUngradedTests(await termsWith({ [KEPT]: 7 }), raft, { labs: [], terms: new Map() });
    expect([terms.points, terms.deductions]).toEqual([{ [KEPT]: 7 }, false]);
    expect(terms.ungraded).toContain(NEWER);
    expect(terms.ungraded).not.toContain('raft/B/basic-agree');
  });

  test("gives way to today's if testsFrom names this version", async () => {
    const terms = await termsWith({ [KEPT]: 7, [GONE]: 3 }, `testsFrom: ${lockstepVersion()}`);
    expect(terms.record?.catalogue).toEqual(today);
  });

  test('stops the course with the name of a test that no longer exists, until that is dropped', async () => {
    await expect(termsWith({ [KEPT]: 7, [GONE]: 3 })).rejects.toThrow(`no longer exist: ${GONE}.`);
    expect((await termsWith({ [KEPT]: 7, [GONE]: 3 }, `drop: [${GONE}]`)).points).toEqual({ [KEPT]: 7 });
  });

  test('stops an update without settings too', async () => {
    const terms = await termsWith({ [KEPT]: 7 });
    expect(() => refuseMissingTests(terms, 'raft', today)).not.toThrow();
    const outdated = { ...terms, points: { ...terms.points, [GONE]: 3 } };
    expect(() => refuseMissingTests(outdated, 'raft', today)).toThrow(`no longer exist: ${GONE}.`);
  });

  test.each(['mapreduce: {}', 'shardkv: {}', 'kv: { tests: [kv/R/*] }'])(
    "doesn't take Go's tests for missing in %s",
    async (setting) => {
      writeFiles(cwd, { 'grading.yaml': `version: lockstep-grading/1\nlabs: { ${setting} }` });
      const [entry] = await termsOf(readGradingConfig(join(cwd, 'grading.yaml')), labs);
      const [id, terms] = entry ?? assert.fail('The lab has no terms.');
      const catalogues = await stockCatalogues(labs);
      expect(terms.otherSuites).not.toEqual({});
      expect(() => refuseMissingTests(terms, id, catalogues.get(id))).not.toThrow();
    },
  );

  test('gives students the points of such a test once it is awarded, if they run its whole part', async () => {
    const terms = await termsWith({ [KEPT]: 7, [NEWER]: 1, [GONE]: 3 }, `award: [${GONE}]`);
    const lab = withCourseTerms(raft, terms);
    expect(() => refuseMissingTests(terms, 'raft', today)).not.toThrow();
    const loaded = await loadImplementation(labs, lab, { impl: join(cwd, 'work/raft') });
    const pointsOf = (tests: readonly TestInfo[]) => makeReport(loaded, tests, ['1'], []).points;
    expect(pointsOf(testsOf(lab))).toEqual({ earned: 3, possible: 11 });
    expect(pointsOf(testsOf(lab).filter(({ id }) => id === KEPT))).toEqual({ earned: 0, possible: 7 });
  });
});
