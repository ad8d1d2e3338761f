/*
 * Tabulates which version's tests an assignment gets, for every combination of evidence. Apart from `testsFrom`,
 * each kind of evidence has a version of its own. A changed row in the table can be a changed grade, so
 * never accept one without a reason.
 */
import { cpSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, term } from './quick-courses.ts';

const { ResultsFolder } = await import('@lockstep/grader');
const { lockstepVersion } = await import('@lockstep/grader/terms');
const { publicationOf, publicationsIn, termsIn } = await import('../../src/grading/course-terms.ts');
const { prepareGrading } = await import('../../src/grading/prepare.ts');
const { UsageErrors } = await import('../../src/terminal/exit.ts');
const { readEdition } = await import('../../src/labs/course-edition.ts');

term.useTerm();

type Files = Record<string, string>;

const LOCK = 'grading.lock.json';
const HEAD = 'version: lockstep-grading/1\nseeds: 1\nsecret: none\nlate: { zone: UTC }\n';
const WEEK = 'week: { lab: raft, tests: [raft/A/initial-election], due: 2026-10-08 12:00 }';
const OTHER_WEEK = 'other: { lab: raft, tests: [raft/B/basic-agree], due: 2026-10-01 12:00 }';
const OTHER_LAB = 'store: { lab: mapreduce, due: 2026-10-01 12:00 }';

const from = (version: string, assignment: string): string =>
  assignment.replace('{', `{ testsFrom: ${version},`);
const settingsOf = (...assignments: string[]): string =>
  `${HEAD}assignments:\n  ${assignments.join('\n  ')}\n`;
const nameOf = (version = 'none'): string => (version === lockstepVersion() ? 'newest' : version);

function read(cwd: string, path: string): string | undefined {
  return existsSync(join(cwd, path)) ? readFileSync(join(cwd, path), 'utf8') : undefined;
}

/** Runs a command with these assignments in a new folder, and returns the folder. */
async function prepared(command: string, ...assignments: string[]): Promise<string> {
  const cwd = cli.makeFolder({ 'grading.yaml': settingsOf(...assignments) });
  cpSync(join(term.cwd, 'class'), join(cwd, 'class'), { recursive: true });
  const { status, err } = await cli.lockstep(`${command} --config grading.yaml`.split(' '), { cwd });
  expect(status, err).toBe(0);
  return cwd;
}

async function resultsOf(assignment: string, submissions = 'class'): Promise<Files> {
  const [name] = assignment.split(':');
  const path = `results/${name}/results.json`;
  return {
    [path]: read(await prepared(`grade ${submissions} --assignment ${name}`, assignment), path) ?? '',
  };
}

/** Returns a lock file that has few fields, and doesn't name its course. */
async function lockOf(assignment: string): Promise<Files> {
  const text = read(await prepared('course course', assignment), LOCK) ?? '';
  const { version, published } = JSON.parse(text) as {
    version: string;
    published: Record<string, unknown>[];
  };
  const keys = ['lab', 'assignment', 'catalogue', 'credit', 'layers', 'points'];
  const entries = published.map((entry) => Object.fromEntries(keys.map((key) => [key, entry[key]])));
  return { [LOCK]: JSON.stringify({ version, published: entries }) };
}

async function graded(cwd: string, submissions: string): Promise<string> {
  const options = { config: join(cwd, 'grading.yaml'), assignment: 'week', out: join(cwd, 'results/week') };
  const paths = [join(term.cwd, submissions)];
  try {
    const { grading } = await prepareGrading(paths, term.labs, new ResultsFolder(options.out), options);
    const warns = grading.notes.some((note) => String(note).includes('There is no record'));
    return nameOf(grading.plans[0]?.catalogue.version) + (warns ? ' warns' : '');
  } catch (error) {
    if (error instanceof UsageErrors) return 'stops';
    throw error;
  }
}

async function published(cwd: string, folder: string, ...flags: string[]): Promise<string> {
  const lock = read(cwd, LOCK);
  const { status } = await cli.lockstep(['course', folder, '--config', 'grading.yaml', ...flags], { cwd });
  if (status !== 0) return 'stops';
  const all = publicationsIn(termsIn(await readEdition(join(cwd, folder))));
  const version = publicationOf(all, 'raft', 'week')?.catalogue.version;
  const isRecorded = read(cwd, LOCK) !== lock;
  rmSync(join(cwd, LOCK), { force: true });
  if (lock !== undefined) cli.writeFiles(cwd, { [LOCK]: lock });
  return nameOf(version) + (isRecorded ? ' records' : '');
}

/** Returns what grading a class, grading one submission, creating a course and updating the course do. */
async function answersTo(files: Files, course: string | undefined): Promise<string[]> {
  const cwd = cli.makeFolder(files);
  if (course !== undefined) cpSync(course, join(cwd, 'course'), { recursive: true });
  const answers = [
    await graded(cwd, 'class'),
    await graded(cwd, 'class/ann'),
    await published(cwd, 'new'),
    course === undefined ? '-' : await published(cwd, 'course', '--update'),
  ];
  rmSync(cwd, { recursive: true });
  return answers;
}

function lineOf(cells: readonly string[]): string {
  const widths = [10, 17, 17, 7, 13, 13, 13, 15];
  return `${cells.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(' ')}\n`;
}

test('every combination of evidence gives the version in the table', async () => {
  const ownResults = {
    '-': {},
    '1.7.0': await resultsOf(from('1.7.0', WEEK)),
    '1.7.0 trial': await resultsOf(from('1.7.0', WEEK), 'class/ann'),
    '1.7.0 last year': await resultsOf(from('1.7.0', WEEK.replace('2026', '2025'))),
    newest: await resultsOf(WEEK),
  };
  const locks = {
    '-': {},
    '1.8.0': await lockOf(from('1.8.0', WEEK)),
    '1.8.0 other week': await lockOf(from('1.8.0', OTHER_WEEK)),
    '1.8.0 other lab': await lockOf(from('1.8.0', OTHER_LAB)),
  };
  const course = join(
    await prepared('course course', from('1.9.0', WEEK), from('1.9.0', OTHER_WEEK)),
    'course',
  );
  const otherResults = { '-': {}, '1.6.0': await resultsOf(from('1.6.0', OTHER_WEEK)) };
  const evidence = ['testsFrom', 'own results', 'lock file', 'course', 'other results'];
  let table = lineOf([...evidence, 'grade class', 'grade one', 'new course', 'update']);
  for (const asked of ['-', '1.6.0'])
    for (const [own, ownFiles] of Object.entries(ownResults))
      for (const [lock, lockFiles] of Object.entries(locks))
        for (const [given, folder] of Object.entries({ '-': undefined, '1.9.0': course }))
          for (const [other, otherFiles] of Object.entries(otherResults)) {
            const settings =
              settingsOf(asked === '-' ? WEEK : from(asked, WEEK), OTHER_WEEK) +
              (folder === undefined ? '' : 'similarity: { course: course }\n');
            const files = { 'grading.yaml': settings, ...ownFiles, ...lockFiles, ...otherFiles };
            table += lineOf([asked, own, lock, given, other, ...(await answersTo(files, folder))]);
          }
  await expect(table).toMatchFileSnapshot('chosen-catalogue.txt');
});
