import { readGradingConfig, readResults } from '@lockstep/grader';
import { releaseNumberOf } from '@lockstep/grader/terms';
import { CURRENT_RELEASE, versionOf } from '@lockstep/runs/released';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import manifest from '../../../package.json';
import { termsOf } from '../src/commands/course/terms.ts';
import { publicationsIn, writeLock, type Publication } from '../src/grading/lock-file.ts';
import { writeFiles } from './run-cli.ts';
import { cwd, grade, labs, run, TERM, useTerm } from './small-term.ts';

useTerm();

const from = (version: string) => TERM.replace('parts: [A]', `parts: [A]\n    testsFrom: ${version}`);
const releaseOf = (name: string) => readResults(join(cwd, 'results', name, 'results.json'))?.labs[0]?.edition;

/** Publishes a term, and then goes back to the plain settings. */
async function publish(settings: string, before: Publication[] = []): Promise<Publication[]> {
  const file = join(cwd, 'grading.yaml');
  writeFiles(cwd, { 'grading.yaml': settings });
  const terms = await termsOf(readGradingConfig(file), labs, before);
  writeLock(file, { published: publicationsIn(terms) });
  writeFiles(cwd, { 'grading.yaml': TERM });
  return publicationsIn(terms);
}

test("the current release has the package's version", () => {
  expect(versionOf(CURRENT_RELEASE)).toBe(manifest.version);
});

test('an assignment keeps its release until the teacher asks for another', async () => {
  const first = await publish(from('1.5.0'));
  expect(await publish(TERM, first)).toEqual(first);
  expect((await grade('lab3a')).err).not.toContain('--update');
  expect(releaseOf('lab3a')).toBe(10);
  writeFiles(cwd, { 'grading.yaml': from('1.6.0') });
  expect((await grade('lab3a')).err).toContain('testsFrom: 1.5.0 → 1.6.0');
  expect(releaseOf('lab3a')).toBe(11);
});

test("terms inside a later version's edition are recognized, even after their points have changed", async () => {
  const wrapped = (await publish(from('1.5.0'))).map((one) => ({ ...one, release: 11 }));
  const again = await publish(TERM.replace('points: 10', 'points: 15'), wrapped);
  expect(again.map(({ catalogue }) => releaseNumberOf(catalogue.version))).toEqual([10, 11]);
});

test('a renamed assignment keeps its release, and a later week follows its lab', async () => {
  const first = await publish(from('1.5.0').replace('B: 4 },', 'B: 4 }, testsFrom: 1.6.0,'));
  const releases = async (settings: string) =>
    (await publish(settings, first)).map(({ catalogue }) => releaseNumberOf(catalogue.version));
  expect(await releases(TERM.replace('lab3a', 'week1'))).toEqual([10, 11]);
  expect(await releases(TERM.replace(', released: false', ''))).toEqual([10, 11, 11]);
});

test('a class without assignments is warned too if its tests are unknown', async () => {
  writeFiles(cwd, { 'grading.yaml': 'version: lockstep-grading/1\nlabs: { raft: { tests: [raft/A/*] } }' });
  expect((await run('grade class --config grading.yaml --dry-run')).err).toContain('There is no record');
});

test('a grading on newer tests changes nothing for students, and names the way back', async () => {
  const first = await publish(from('1.5.0'));
  rmSync(join(cwd, 'grading.lock.json'));
  expect((await grade('lab3a')).err).toContain('There is no record of the tests');
  expect(await publish(TERM, first)).toEqual(first);
  expect((await grade('lab3a')).err).toContain('To grade it on theirs, add "testsFrom: 1.5.0"');
});

test("without a record, next week follows the term's results, and so does a later course", async () => {
  writeFiles(cwd, { 'grading.yaml': from('1.5.0') });
  await grade('lab3a');
  expect((await grade('lab3b')).err).toContain("so it's graded on those of 1.5.0");
  expect((await publish(TERM)).map(({ catalogue }) => releaseNumberOf(catalogue.version))).toEqual([10, 10]);
});

test.each([
  [{ 'grading.yaml': from('2.0.0') }, '"testsFrom" takes a version'],
  [{ 'grading.lock.json': '<<<<<<<' }, 'grading.lock.json is damaged'],
])('an unusable version or record stops the grading (%#)', async (files, message) => {
  writeFiles(cwd, files);
  expect(await grade('lab3a')).toMatchObject({ status: 2, err: expect.stringContaining(message) });
});
