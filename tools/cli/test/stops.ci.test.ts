/* Provokes every stop of `grade` and `results export`, does what its message says, and sees the command go through. */
import { afterAll, describe, expect, test } from 'vitest';
import { IN_DOWNLOADS, IN_RESULTS } from './advice/downloads.ts';
import { IN_EXPORTS, IN_GRADEBOOKS } from './advice/exports.ts';
import { IN_FILES, IN_LISTS, IN_OVERRIDES } from './advice/lists.ts';
import { findPlaces, Recorder, type Place } from './advice/places.ts';
import { IN_COURSES, IN_LATE_DAYS, IN_REGRADES } from './advice/regrades.ts';
import { IN_OPTIONS, IN_SETTINGS } from './advice/settings.ts';
import { STOPS, Teacher } from './advice/teacher.ts';

const TABLES = {
  'the settings': IN_SETTINGS,
  'the options': IN_OPTIONS,
  'a file': IN_FILES,
  'a list': IN_LISTS,
  'an override': IN_OVERRIDES,
  'the download': IN_DOWNLOADS,
  'the results folder': IN_RESULTS,
  'a regrade': IN_REGRADES,
  'late days': IN_LATE_DAYS,
  'the course': IN_COURSES,
  'an export': IN_EXPORTS,
  'a gradebook': IN_GRADEBOOKS,
};

/** The places that have no row, each as a part of its path and a part of its code. */
const WITHOUT_ROW: readonly (readonly [file: string, code: string])[] = [
  // Only `results answer` gets here.
  ['failing-run.ts', ''],
  // Only `autograder` does.
  ['class-secret.ts', 'missingSecret(home)'],
  // Following this advice needs a Redis server.
  ['with-queue.ts', 'textOfError(error)'],
  // A process chooses its cache once, and a new cache would build everything again.
  ['with-queue.ts', "can't protect a cache"],
  // Following this advice means grading 750,000 tests.
  ['grade-folder.ts', 'too large for one file'],
];

const recorder = new Recorder(STOPS);
afterAll(() => recorder[Symbol.dispose]());
let rowsTried = 0;

describe.each(Object.entries(TABLES))('a stop for %s', (_, stops) => {
  test.for(stops)('that says %j is settled by its advice', async ([says, mistake, remedy]) => {
    rowsTried++;
    const teacher = new Teacher();
    await teacher.does(mistake);
    await teacher.isStopped(says);
    await teacher.does(remedy);
    const { out } = await teacher.succeeds();

    const grades = teacher.allGrades();
    expect(grades).not.toEqual([]);
    expect(grades.filter((grade) => typeof grade !== 'number' || grade === 0)).toEqual([]);
    // A gradebook's export has only the students whose cells it fills in.
    if (`${teacher.command} ${teacher.flags}`.includes('--roster')) expect(out).toMatch(/ann.*\n.*bo/i);
    recorder.countFollowed(teacher.messages);
  });
});

test('every place that stops a grading or an export has a row', ({ skip }) => {
  skip(rowsTried < Object.values(TABLES).flat().length, 'This needs the whole table.');
  const unmet = findPlaces(STOPS.map(({ name }) => name)).filter((place) => !recorder.hasMet(place));
  const fits = ({ at, code }: Place, [file, part]: readonly [string, string]): boolean =>
    at.includes(file) && code.includes(part);
  const lacking = unmet.filter((place) => !WITHOUT_ROW.some((one) => fits(place, one)));
  const lines = lacking.map(({ at, code }) => `${at} ${code.replace(/\s+/g, ' ').slice(0, 100)}`);
  expect(lines, lines.join('\n')).toEqual([]);
  expect(WITHOUT_ROW.filter((one) => !unmet.some((place) => fits(place, one)))).toEqual([]);
});
