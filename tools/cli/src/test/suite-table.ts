import type { LabInfo } from '@lockstep/test-harness/runner';
import { plainName } from '@lockstep/test-harness/text';
import { displayWidth, summaryOf, visibleText, wrap, type Failure } from '@lockstep/test-harness/trace';
import { stripVTControlCharacters } from 'node:util';
import { said, type Io } from '../shared/io.ts';
import { count, formatPoints, outOf, renderTable } from '../shared/table.ts';
import { earnedBy, type SuiteReport, type TestReport } from './suite-report.ts';

type Failed = Extract<TestReport['runs'][number]['verdict'], { readonly status: 'fail' }>;

/** The gap between two columns. */
const COLUMN_GAP = 2;
/** The minimum width of the result column, even if the line then overflows the screen. */
const MIN_RESULT_WIDTH = 15;

const VOID =
  'void: no property was violated, but the run never reached the situation that the test is about, so ' +
  "it doesn't count as a pass. Find out what prevents that situation.";

/**
 * Prints a suite's results, one line per test, grouped by part.
 *
 * @param failures the runs that are described below the table. A test's other seeds may violate other properties, so
 *   its row must describe the same run.
 */
export function showSuite(io: Io, lab: LabInfo, report: SuiteReport, failures: readonly Failure[]): void {
  const heads = ['test', 'seeds', 'points'].map((title) => said(io, title));
  // The summary line counts the other tests.
  const finished = report.tests.filter(({ status }) => status !== 'not-run');
  const parts = lab.parts.flatMap((part) => {
    const tests = finished.filter(({ part: id }) => id === part.id);
    const head = io.colors.bold(said(io, `Part ${part.id}: ${part.title}`));
    return tests.length === 0 ? [] : [{ head, tests }];
  });
  const firstCells = [heads, ...parts.map(({ head }) => [head]), ...finished.map((one) => cellsOf(io, one))];
  const taken = heads.map(
    (_, i) => Math.max(...firstCells.map((cells) => widthOf(cells[i] ?? ''))) + COLUMN_GAP,
  );
  const room = Math.max(MIN_RESULT_WIDTH, io.columns - taken.reduce((sum, width) => sum + width, 0));
  const unwritten = [...new Set(report.tests.flatMap((one) => unwrittenIn(io, one) ?? []))];
  const hasRoom = unwritten.every((text) => displayWidth(text) <= room);
  const rows = parts.flatMap(({ head, tests }) => [
    [head, '', '', ''],
    ...tests.map((one) =>
      testRow(
        io,
        one,
        room,
        hasRoom,
        failures.find(({ test }) => test.id === one.id),
      ),
    ),
  ]);
  const [test = '', seeds = '', points = ''] = heads;
  const columns = [
    { title: test },
    { title: seeds, align: 'right' as const },
    { title: points, align: 'right' as const },
    { title: said(io, 'result') },
  ];
  io.out(renderTable(io, columns, rows));
  const remarks = [
    ...(hasRoom ? [] : unwritten),
    ...(report.tests.some(({ status }) => status === 'void') ? [said(io, VOID)] : []),
    ...report.tests.flatMap(({ id, note }) => (note === undefined ? [] : [`${id}: ${said(io, note)}`])),
  ];
  if (remarks.length > 0) io.out('');
  for (const line of remarks.flatMap((text) => wrap(text, io.columns))) io.out(line);
}

function widthOf(cell: string): number {
  return displayWidth(stripVTControlCharacters(cell));
}

function testRow(
  io: Io,
  test: TestReport,
  room: number,
  hasRoom: boolean,
  failure: Failure | undefined,
): string[] {
  const isUnwritten = unwrittenIn(io, test) !== undefined;
  const result = isUnwritten && !hasRoom ? said(io, 'not implemented') : resultOf(io, test, failure);
  return [...cellsOf(io, test), wrap(result, room).join('\n')].map((cell, i) =>
    i > 0 && test.status === 'pass' ? io.colors.dim(cell) : cell,
  );
}

/** Returns the cells of a row, except for the result. */
function cellsOf(io: Io, test: TestReport): string[] {
  const earned = earnedBy(test);
  const points = test.points === 0 ? '' : outOf(io, formatPoints(earned), formatPoints(test.points));
  return [`  ${mark(io, test)} ${test.id}`, outOf(io, test.passed, test.runs.length), points];
}

function mark({ colors, ascii }: Io, { status }: TestReport): string {
  if (status === 'pass') return colors.green(ascii ? '+' : '✓');
  if (status === 'fail') return colors.red(ascii ? 'x' : '✗');
  return colors.yellow('?');
}

function resultOf(io: Io, test: TestReport, failure: Failure | undefined): string {
  if (test.status === 'void') return said(io, `void: never reached "${test.missing.join('", "')}"`);
  const verdict = verdictOf(test);
  if (verdict === undefined) return boundsOf(io, test);
  return unwrittenIn(io, test) ?? said(io, summaryOf(failure?.verdict ?? verdict));
}

/** Returns a test's first failing verdict. */
function verdictOf({ runs }: TestReport): Failed | undefined {
  for (const { verdict } of runs) if (verdict.status === 'fail') return verdict;
  return undefined;
}

/** Returns the message of the `NotImplemented` error, if the test failed with one. */
function unwrittenIn(io: Io, test: TestReport): string | undefined {
  const verdict = test.status === 'fail' ? verdictOf(test) : undefined;
  if (verdict?.notImplemented !== true) return undefined;
  return said(io, `not implemented: ${visibleText(verdict.message)}`);
}

/** Returns the measured value that came closest to its bound, e.g. `24 of 30 messages`. */
function boundsOf(io: Io, test: TestReport): string {
  let tightest: { readonly text: string; readonly share: number } | undefined;
  for (const { bounds } of test.runs) {
    for (const { name, value, atMost } of bounds) {
      if (atMost === undefined || atMost === 0) continue;
      const share = value / atMost;
      if (tightest === undefined || share > tightest.share) {
        tightest = { text: outOf(io, formatPoints(value), formatPoints(atMost), plainName(name)), share };
      }
    }
  }
  return tightest?.text ?? '';
}

/** Returns the last line of the report: tests passed, points and seeds. */
export function summaryLine(report: SuiteReport): string {
  const passed = report.tests.filter(({ status }) => status === 'pass').length;
  const { earned, possible } = report.points;
  const total = `${passed} of ${count(report.tests.length, 'test')} passed`;
  const unrun = report.tests.filter(({ status }) => status === 'not-run').length;
  const rest = unrun === 0 ? '' : ` (${unrun} not run to the end)`;
  const points = possible === 0 ? '' : `, ${formatPoints(earned)} of ${formatPoints(possible)} points`;
  return `${total}${rest}${points}, with ${seedsText(report.seeds)}.`;
}

/** Describes the seeds: `seed 7`, or `5 seeds (1 to 5)`. */
export function seedsText(seeds: readonly string[]): string {
  const [first = '', last = ''] = [seeds[0], seeds.at(-1)];
  return seeds.length === 1 ? `seed ${first}` : `${seeds.length} seeds (${first} to ${last})`;
}
