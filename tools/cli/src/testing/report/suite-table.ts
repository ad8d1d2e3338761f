import { roundPoints, testsOf } from '@lockstep/runs';
import type { CourseTest, LabInfo, Row } from '@lockstep/test-harness/runner';
import { hasForeignLetters, OWN_PART } from '@lockstep/test-harness/suite';
import {
  displayWidth,
  headline,
  unstartedWorkIn,
  visibleText,
  withPhrase,
  wrap,
} from '@lockstep/test-harness/trace';
import { stripVTControlCharacters } from 'node:util';
import { localize, type Io } from '../../terminal/io.ts';
import { formatPoints, outOf, renderTable, type Column } from '../../terminal/table.ts';
import { msg, pluralize, type Text } from '@lockstep/sentences';
import { earnedBy, type SuiteReport, type TestReport } from './suite-report.ts';
import { partTitle } from '../../code/progress-table.ts';
import { describeVoid, quotedSituations } from '../../failures/show-pass.ts';
import { FIRST_STEPS } from '../../labs/choose.ts';

type Failed = Extract<TestReport['runs'][number]['verdict'], { readonly status: 'fail' }>;

/** The gap between two columns. */
const COLUMN_GAP = 2;
/** The minimum width of the result column, even if the line then overflows the screen. */
const MIN_RESULT_WIDTH = 15;
/** Points are shown with two decimals. */
const SMALLEST_SHOWN = 0.01;

/** The margin of a line that belongs to the row above it. */
const BELOW = ' '.repeat(6);

const VOID =
  'void: no property was violated, but the run never reached the situation that the test is about, so ' +
  "it doesn't count as a pass. Find out what prevents that situation.";

/**
 * Prints a suite's results, grouped by part.
 *
 * @param failing the runs that have failure files. A test's other seeds may violate other properties, so its row must
 *   describe the same run.
 * @param isFolded counts the tests that pass or aren't implemented, instead of listing them.
 * @param isNamed the user has chosen tests by name, so even a part that isn't begun lists them.
 * @param named the tests of MIT's that the user chose. By default, a row names all that it stands for.
 */
export function showSuite(
  io: Io,
  lab: LabInfo,
  results: readonly TestReport[],
  failing: readonly Row[],
  {
    isFolded = false,
    isNamed = true,
    named = [],
  }: { isFolded?: boolean; isNamed?: boolean; named?: readonly CourseTest[] } = {},
): void {
  const heads = ['test', 'seeds', 'points', 'result'].map((title) => localize(io, title));
  const lines = lab.parts.flatMap((part) =>
    linesOf(
      io,
      part,
      results.filter((one) => one.part === part.id),
      isFolded,
      isNamed,
    ),
  );
  const taken = [0, 1, 2].map(
    (i) =>
      Math.max(...[heads, ...lines.map(({ cells }) => cells)].map((cells) => widthOf(cells[i] ?? ''))) +
      COLUMN_GAP,
  );
  const room = Math.max(MIN_RESULT_WIDTH, io.columns - taken.reduce((sum, width) => sum + width, 0));
  const unwritten = [...new Set(results.flatMap((one) => unwrittenIn(io, one) ?? []))];
  const hasRoom =
    !isFolded &&
    lines.some(({ test }) => test && unwrittenIn(io, test)) &&
    unwritten.every((text) => displayWidth(text) <= room);
  const rows = lines.map(({ cells: [name, ...cells], test, result }) => {
    const isUnwritten = test !== undefined && unwrittenIn(io, test) !== undefined;
    const own = result ?? (test === undefined ? '' : resultOf(io, test, failing));
    const text = wrap(isUnwritten && !hasRoom ? lackIn(io, test) : own, room).join('\n');
    const isPass = test === undefined || (test.status === 'pass' && result === undefined);
    return [name, ...[...cells, text].map((cell) => (isPass && cell !== '' ? io.colors.dim(cell) : cell))];
  });
  const columns = heads.map((title, i): Column => ({ title, align: i === 1 || i === 2 ? 'right' : 'left' }));
  const known = named.length > 0 ? named : (lab.courseTests ?? []);
  // MIT's names are too long for a column, so each gets a line below its counterpart.
  const namesAfter = ({ test }: Line): string[] =>
    known.flatMap(({ name, tests }) => (tests.includes(test?.id ?? '') ? io.colors.dim(BELOW + name) : []));
  const table = renderTable(io, columns, rows).split('\n');
  const heights = rows.map((cells) => cells.at(-1)?.split('\n').length ?? 1);
  io.out(table.splice(0, 1).join());
  for (const [i, line] of lines.entries())
    io.out(
      [
        ...table.splice(0, heights[i]),
        ...titleAfter(io, lab, line),
        ...new Set(namesAfter(line)),
        ...whyAllPoints(io, line),
      ].join('\n'),
    );
  const remarks = [
    ...(hasRoom ? [] : unwritten),
    ...remarksOnVoidRuns(io, results),
    ...notesOnPoints(
      io,
      results.filter((one) => !lines.some(({ test }) => test === one && keepsAllPoints(one))),
    ),
  ];
  if (remarks.length > 0) io.out('');
  for (const line of remarks.flatMap((text) => wrap(text, io.columns))) io.out(line);
}

/** Says why tests that have no failure's report didn't pass: their work isn't begun, or their runs are void. */
export function describeUnexplained(io: Io, tests: readonly TestReport[]): string[] {
  const unpassed = tests.filter(({ status }) => status !== 'pass');
  return [...unpassed.map((test) => resultOf(io, test, [])), ...remarksOnVoidRuns(io, tests)];
}

function remarksOnVoidRuns(io: Io, tests: readonly TestReport[]): string[] {
  const explanation = tests.some(({ status }) => status === 'void') ? [VOID] : [];
  return [...explanation, ...tests.flatMap(noteOnVoidRun)].map((text) => localize(io, text));
}

/** A row of the table. A test's result comes later, because it depends on the room that the other cells leave. */
interface Line {
  readonly cells: readonly [name: string, seeds: string, points: string];
  readonly test?: TestReport;
  readonly result?: string | undefined;
}

function linesOf(
  io: Io,
  part: LabInfo['parts'][number],
  tests: readonly TestReport[],
  isFolded: boolean,
  isNamed: boolean,
): Line[] {
  const head = io.colors.bold(localize(io, partTitle(part)));
  const failed = tests.filter(({ status }) => status === 'fail');
  // Some tests of a part pass without its work, and a few fail in ways that don't show what is missing.
  const isUnbegun = 2 * failed.filter((test) => unbegunOf(test) !== undefined).length > tests.length;
  // A student's own tests can be about any part.
  if (isUnbegun && !isNamed && part.id !== OWN_PART) {
    const result = `${mark(io, 'fail')} ${localize(io, 'missing behavior')}`;
    return [{ cells: [head, '', pointsOf(io, tests)], result }];
  }
  const passed = isFolded ? tests.filter((test) => test.status === 'pass' && !avoidedIn(io, part, test)) : [];
  const missing = tests.filter((test) => unwrittenIn(io, test) !== undefined);
  // Folding one test would hide its name and save no line.
  const unwritten = isFolded && missing.length > 1 ? missing : [];
  // The summary line counts the tests that weren't run.
  const listed = tests.filter(
    (test) =>
      (test.status !== 'not-run' || test.runs.length > 0) && ![...passed, ...unwritten].includes(test),
  );
  const folds = [
    {
      folded: unwritten,
      name: mark(io, 'fail'),
      result: unwritten.some((test) => unbegunOf(test) !== undefined)
        ? msg`${pluralize(unwritten.length, 'test')} with missing behavior`
        : msg`${pluralize(unwritten.length, 'test')} not implemented`,
    },
    { folded: passed, name: mark(io, 'pass'), result: msg`${pluralize(passed.length, 'test')} passed` },
  ].filter(({ folded }) => folded.length > 0);
  const isWhole = folds[0]?.folded.length === tests.length;
  const sums = folds.map(({ folded, name, result }): Line => ({
    cells: [isWhole ? head : `  ${name}`, '', pointsOf(io, folded)],
    result: `${isWhole ? `${name} ` : ''}${localize(io, result)}`,
  }));
  if (isWhole || listed.length + sums.length === 0) return sums;
  return [
    { cells: [head, '', ''] },
    ...listed.map((test): Line => ({
      cells: [
        `  ${mark(io, test.status)} ${test.id}`,
        outOf(io, test.passed, test.runs.filter((run) => test.status === 'void' || !run.void).length),
        pointsOf(io, [test]),
      ],
      test,
      result: avoidedIn(io, part, test),
    })),
    ...sums,
  ];
}

/** An id is in ASCII, so a title in another script gets a line below it. */
function titleAfter(io: Io, lab: LabInfo, { test }: Line): string[] {
  const title = testsOf(lab).find(({ id }) => id === test?.id)?.title ?? '';
  if (!hasForeignLetters(title)) return [];
  return wrap(visibleText(title), io.columns - BELOW.length).map((line) => BELOW + line);
}

/** Names a situation that no run of a passing test reached. Such a pass says little about the code. */
function avoidedIn(
  io: Io,
  part: LabInfo['parts'][number],
  { id, status, runs }: TestReport,
): string | undefined {
  const { avoidable = [] } = part.tests.find((test) => test.id === id) ?? {};
  const name = avoidable.find((one) => !runs.some(({ reached }) => reached.includes(one)));
  if (status !== 'pass' || name === undefined) return undefined;
  return localize(io, msg`never reached "${name}"; this costs no points`);
}

function pointsOf(io: Io, tests: readonly TestReport[]): string {
  const earned = tests.reduce((sum, test) => sum + earnedBy(test), 0);
  const possible = tests.reduce((sum, { points }) => sum + points, 0);
  return possible === 0 ? '' : outOf(io, formatEarned(earned, possible), formatPoints(possible));
}

/** Rounding must not turn a small loss into full points. */
function formatEarned(earned: number, possible: number): string {
  const isHidden =
    roundPoints(earned) < roundPoints(possible) && formatPoints(earned) === formatPoints(possible);
  return formatPoints(isHidden ? Math.max(0, possible - SMALLEST_SHOWN) : earned);
}

/** True if a test hasn't passed, but loses no points. */
export function keepsAllPoints(test: TestReport): boolean {
  return test.status !== 'pass' && test.points > 0 && roundPoints(earnedBy(test)) >= roundPoints(test.points);
}

/** A failure with all its points looks like a mistake in the table, so the reason comes right below its row. */
function whyAllPoints(io: Io, { test }: Line): string[] {
  if (test?.note === undefined || !keepsAllPoints(test)) return [];
  return wrap(localize(io, test.note), io.columns - BELOW.length).map((line) => BELOW + line);
}

function noteOnVoidRun({ id, status, runs, missing }: TestReport): Text[] {
  const seed = runs.find((run) => run.void)?.seed;
  if (seed === undefined || status === 'fail') return [];
  const what = quotedSituations(missing);
  return status === 'pass'
    ? [msg`${id}: seed ${seed} never reached ${what}. Another seed replaced each void run, as in the grader.`]
    : [msg`${id}: the first void run has seed ${seed}.`];
}

/** Explains why failed tests keep points. A student can't act on a note about a test that passes. */
export function notesOnPoints(io: Io, tests: readonly TestReport[]): string[] {
  const failed = tests.filter(({ status }) => status !== 'pass');
  const notes = failed.flatMap(({ id, note }) =>
    note === undefined ? [] : { id, note: localize(io, note) },
  );
  return [...Map.groupBy(notes, ({ note }) => note)].map(
    ([note, own]) => `${own.map(({ id }) => id).join(', ')}: ${note}`,
  );
}

function widthOf(cell: string): number {
  return displayWidth(stripVTControlCharacters(cell));
}

function mark({ colors, ascii }: Io, status: TestReport['status']): string {
  if (status === 'pass') return colors.green(ascii ? '+' : '✓');
  if (status === 'fail') return colors.red(ascii ? 'x' : '✗');
  return colors.yellow('?');
}

function resultOf(io: Io, test: TestReport, failing: readonly Row[]): string {
  if (test.status === 'void') return localize(io, describeVoid(test.missing));
  if (test.status === 'not-run') return localize(io, 'not run to the end');
  const verdict = verdictOf(test);
  if (verdict === undefined) return boundsOf(io, test);
  const saved = failing.find((row) => row.test === test.id)?.verdict;
  return unwrittenIn(io, test) ?? localize(io, headline(saved?.status === 'fail' ? saved : verdict));
}

/** Returns a test's first failing verdict. */
function verdictOf({ runs }: TestReport): Failed | undefined {
  for (const { verdict } of runs) if (verdict.status === 'fail') return verdict;
  return undefined;
}

/** Returns what a test's runs say about work that isn't begun. */
function unbegunOf({ runs }: TestReport): Failed['explanation'] {
  for (const { verdict } of runs)
    if (verdict.status === 'fail' && unstartedWorkIn(verdict)) return verdict.explanation;
  return undefined;
}

/** Only a `NotImplemented` error proves that code isn't written. */
function lackIn(io: Io, test: TestReport): string {
  return unbegunOf(test) === undefined ? localize(io, 'not implemented') : localize(io, 'missing behavior');
}

/** Says what is missing, if the test failed with a `NotImplemented` error or for lack of some work. */
function unwrittenIn(io: Io, test: TestReport): string | undefined {
  const verdict = test.status === 'fail' ? verdictOf(test) : undefined;
  const unbegun = unbegunOf(test);
  if (unbegun !== undefined) {
    const message = localize(io, withPhrase(unbegun.message, unbegun.phrase));
    return localize(io, msg`missing behavior: ${visibleText(message)}`);
  }
  if (verdict?.notImplemented !== true) return undefined;
  return localize(io, describeUnimplemented(visibleText(verdict.message)));
}

/** The message comes from the student's code, so it has no phrase. Our starters word it as "Raft part A: elections". */
function describeUnimplemented(message: string): Text {
  const [, lab, part = '', what = ''] = /^(.+?) part (\w+): (.*)$/.exec(message) ?? [];
  if (lab === undefined) return msg`not implemented: ${message}`;
  return part === FIRST_STEPS
    ? msg`not implemented: ${lab} part 0: ${what}`
    : msg`not implemented: ${lab} part ${part}: ${what}`;
}

/** Returns the measured value that came closest to its bound, e.g. `24 of 30 messages`. */
function boundsOf(io: Io, test: TestReport): string {
  let tightest: { readonly text: string; readonly share: number } | undefined;
  for (const { bounds } of test.runs) {
    for (const { name, value, atMost } of bounds) {
      if (atMost === undefined || atMost === 0) continue;
      const share = value / atMost;
      if (tightest === undefined || share > tightest.share) {
        tightest = { text: outOf(io, formatPoints(value), formatPoints(atMost), name), share };
      }
    }
  }
  return tightest?.text ?? '';
}

/** Returns the last line of the report: tests passed, points and seeds. */
export function summaryLine(report: SuiteReport): Text {
  const passed = report.tests.filter(({ status }) => status === 'pass').length;
  const { earned, possible } = report.points;
  const unrun = report.tests.filter(({ status }) => status === 'not-run').length;
  const all = pluralize(report.tests.length, 'test');
  const tests =
    unrun === 0
      ? msg`${passed} of ${all} passed`
      : msg`${passed} of ${all} passed (${unrun} not run to the end)`;
  const seeds = seedsText(report.seeds);
  if (possible === 0) return msg`${tests}, with ${seeds}.`;
  return msg`${tests}, ${formatEarned(earned, possible)} of ${formatPoints(possible)} points, with ${seeds}.`;
}

/** Describes the seeds: `seed 7`, or `5 seeds (1 to 5)`. */
export function seedsText(seeds: readonly string[]): Text {
  const [first = '', last = ''] = [seeds[0], seeds.at(-1)];
  return seeds.length === 1 ? msg`seed ${first}` : msg`${seeds.length} seeds (${first} to ${last})`;
}
