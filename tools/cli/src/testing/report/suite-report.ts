import {
  avoidedNote,
  AWARDED,
  creditFor,
  DATA_RACE,
  deduct,
  deductionSchema,
  deductionsInCourse,
  dividePoints,
  findCeiling,
  firstViolation,
  isAvoidable,
  isVoid,
  keyOf,
  missedSituations,
  nodeMajor,
  raceCheckSchema,
  sum,
  type Deduction,
  type LoadedImplementation,
  type RaceCheck,
} from '@lockstep/runs';
import type { Text } from '@lockstep/sentences';
import type { LabInfo, Row, TestInfo } from '@lockstep/test-harness/runner';
import { failureVerdictSchema } from '@lockstep/test-harness/trace';
import * as z from 'zod';
import { pointsOfMissing, scoringOf } from '../../labs/course-scoring.ts';

/** The format version of `lockstep test --json`. */
export const TEST_VERSION = 'lockstep-test/1';

const implementation = z.strictObject({ name: z.string(), hash: z.string() });

const run = z.strictObject({
  seed: z.string(),
  verdict: z.union([z.strictObject({ status: z.literal('pass') }), failureVerdictSchema]),
  void: z.boolean().describe('True if the run passed but missed a situation that every run must reach.'),
  traceHash: z
    .string()
    .describe('A 64-bit hash of all events, in hex. Empty if the process crashed during the run.'),
  simulatedMs: z.number(),
  reached: z.array(z.string()).describe("Which of the test's target situations occurred in this run."),
  counters: z.record(z.string(), z.number()).describe('Counters, summed over all nodes.'),
  faults: z.record(z.string(), z.number()).describe('How often each kind of fault occurred.'),
  bounds: z
    .array(
      z.strictObject({
        name: z.string(),
        value: z.number(),
        atLeast: z.number().exactOptional(),
        atMost: z.number().exactOptional(),
      }),
    )
    .describe('Each measured value and its bounds.'),
});

const testReport = z.strictObject({
  id: z.string(),
  part: z.string(),
  title: z.string(),
  points: z.number(),
  earned: z
    .number()
    .exactOptional()
    .describe('Partial credit for a test that failed. If absent, the points follow from `status`.'),
  note: z
    .string()
    .exactOptional()
    .describe("Why the test earns points even though it failed or didn't reach a situation."),
  status: z.enum(['pass', 'fail', 'void', 'not-run']),
  passed: z.int().describe('The number of runs that passed, not counting void runs.'),
  missing: z
    .array(z.string())
    .describe("The required situations that at least one run didn't reach. Such a run is void."),
  rare: z
    .array(z.strictObject({ name: z.string(), reached: z.int(), atLeast: z.int(), of: z.int() }))
    .describe('Situations that occurred in fewer runs than the grader requires.'),
  failure: z.string().exactOptional().describe('The failure file for the shortest failing run.'),
  runs: z.array(run).describe('The runs, in seed order. Further seeds replace void runs.'),
});

/** The results of a suite for one implementation, as `lockstep test --json` writes them. */
export const suiteReportSchema = z.strictObject({
  version: z.literal(TEST_VERSION),
  lab: z.string(),
  contract: z.string(),
  nodeMajor: z.int(),
  implementation,
  layers: z.record(z.string(), implementation),
  seeds: z.array(z.string()),
  points: z.strictObject({ earned: z.number(), possible: z.number() }),
  deductions: z.array(deductionSchema).exactOptional().describe('What parts lose for safety violations.'),
  ceiling: z
    .strictObject({ percent: z.number(), test: z.string(), property: z.string(), before: z.number() })
    .exactOptional()
    .describe("The course's cap on the lab's points, if a violation or a data race has triggered it."),
  tests: z.array(testReport),
  knownFailures: z
    .array(
      z.strictObject({
        test: z.string(),
        seed: z.string(),
        verdict: failureVerdictSchema,
        failure: z.string().exactOptional(),
      }),
    )
    .exactOptional()
    .describe('Failures with other seeds, from repeating or checking earlier ones. They cost no points.'),
  heldBy: z
    .strictObject({ step: z.string(), test: z.string(), seed: z.string(), verdict: failureVerdictSchema })
    .exactOptional()
    .describe("With `--step`: an earlier step's failure, which fails the command although `tests` pass."),
  raceCheck: raceCheckSchema.exactOptional(),
  unrun: z.array(z.string()).exactOptional().describe("The chosen tests of MIT's that have no counterpart."),
});

/** See {@link suiteReportSchema}. */
export interface SuiteReport extends Omit<z.infer<typeof suiteReportSchema>, 'tests'> {
  readonly tests: readonly TestReport[];
}
/** One test of a {@link SuiteReport}. */
export interface TestReport extends Omit<z.infer<typeof testReport>, 'note'> {
  readonly note?: Text;
}

/** Returns a report as `--json` writes it, with its notes in English. */
export function inEnglish(report: SuiteReport): z.infer<typeof suiteReportSchema> {
  const tests = report.tests.map((test) => {
    const { note, ...rest } = test;
    return note === undefined ? rest : { ...test, note: String(note) };
  });
  const check = report.raceCheck;
  if (check?.problem === undefined) return { ...report, tests };
  return { ...report, tests, raceCheck: { ...check, problem: String(check.problem) } };
}

/** Builds a report from the rows of a suite's runs. Points follow the settings of the course. */
export function makeReport(
  loaded: LoadedImplementation,
  tests: readonly TestInfo[],
  seeds: readonly string[],
  rows: readonly Row[],
  raceCheck?: RaceCheck,
): SuiteReport {
  const { credit, awarded = [] } = scoringOf(loaded.lab);
  const asked = new Set(seeds);
  const byRun = new Map(rows.map((row) => [keyOf(row), row]));
  const scores = tests.map((test) => {
    const spare = rows.filter((row) => row.test === test.id && !asked.has(row.seed));
    const runs = [
      ...seeds.flatMap((seed) => byRun.get(keyOf({ test: test.id, seed })) ?? []),
      ...spare.sort((a, b) => Number(a.seed) - Number(b.seed)),
    ];
    const report = makeTestReport(loaded.lab, test, seeds, runs);
    const points = test.points * creditFor(credit, report.passed, seeds.length);
    return { test, runs, report, asked: seeds.length, points };
  });
  const divided = dividePoints(scores, loaded.lab.costs ?? [], credit);
  const reports = scores.map(({ report, points }) => {
    if (awarded.includes(report.id) && report.status !== 'pass')
      return { ...report, earned: report.points, note: AWARDED };
    const own = divided.get(report.id);
    if (own !== undefined) return { ...report, earned: own.points, note: own.note };
    return points === earnedBy(report) ? report : { ...report, earned: points };
  });
  const deductions = deductionsOf(loaded.lab, reports);
  const granted = pointsOfMissing(loaded.lab, tests);
  const before = deduct(sum(reports.map(earnedBy)) + granted, deductions);
  const ceiling = ceilingOf(loaded.lab, rows, raceCheck);
  const { points = {}, hiddenPoints = 0 } = loaded.lab.course ?? {};
  const worth = sum(Object.values(points)) + hiddenPoints;
  const layers = Object.entries(loaded.layers).map(([id, { bundle }]) => [
    id,
    { name: bundle.name, hash: bundle.hash },
  ]);
  return {
    version: TEST_VERSION,
    lab: loaded.lab.id,
    contract: loaded.lab.contract,
    nodeMajor: nodeMajor(),
    implementation: { name: loaded.bundle.name, hash: loaded.bundle.hash },
    layers: Object.fromEntries(layers),
    seeds: [...seeds],
    points: {
      earned: ceiling === undefined ? before : Math.min(before, (worth * ceiling.percent) / 100),
      possible: sum(reports.map(({ points }) => points)) + granted,
    },
    ...(deductions.length > 0 && { deductions }),
    ...(ceiling && { ceiling: { ...ceiling, before } }),
    tests: reports,
    ...(raceCheck && { raceCheck }),
  };
}

function deductionsOf({ parts, firstSteps, course }: LabInfo, reports: readonly TestReport[]): Deduction[] {
  const graded = parts.flatMap(({ id, tests }) => (id === firstSteps?.id ? [] : tests));
  const tests = graded.map((test) => {
    const report = reports.find(({ id }) => id === test.id);
    const violation = firstViolation(test, report?.runs ?? []);
    return { id: test.id, possible: test.points, points: report && earnedBy(report), violation };
  });
  return deductionsInCourse(course, tests);
}

/** Returns the lowest ceiling that the graded tests have triggered. */
function ceilingOf(
  lab: LabInfo,
  rows: readonly Row[],
  raceCheck: RaceCheck | undefined,
): ReturnType<typeof findCeiling> {
  const { safetyCeiling = 100, raceCeiling = 100, awarded = [] } = scoringOf(lab);
  const { points = {}, otherSuites = {} } = lab.course ?? {};
  const graded = [points, ...Object.values(otherSuites)]
    .flatMap((one) => Object.keys(one))
    .filter((id) => !awarded.includes(id));
  const plan = { safetyCeiling, hidden: new Set<string>(), lab };
  const unsafe = findCeiling(
    plan,
    graded.map((id) => ({ id, status: 'fail' })),
    rows,
  );
  const race = raceCheck?.races.find(({ test }) => graded.includes(test));
  if (race !== undefined && raceCeiling < (unsafe?.percent ?? 100))
    return { percent: raceCeiling, test: race.test, property: DATA_RACE };
  return safetyCeiling < 100 ? unsafe : undefined;
}

/** The points that a test has earned. */
export function earnedBy({ status, points, earned }: TestReport): number {
  return earned ?? (status === 'pass' ? points : 0);
}

function makeTestReport(
  lab: LabInfo,
  test: TestInfo,
  seeds: readonly string[],
  rows: readonly Row[],
): TestReport {
  const missed = Object.keys(test.situations).filter((name) =>
    rows.some((row) => missedSituations(test, row).includes(name)),
  );
  const avoided = missed.filter((name) => isAvoidable(test, name));
  const voided = rows.filter((row) => isVoid(test, row));
  const failed = rows.filter(({ verdict }) => verdict.status === 'fail');
  const status = statusOf(rows.length, seeds.length, failed.length, voided.length);
  return {
    id: test.id,
    part: lab.parts.find(({ tests }) => tests.some(({ id }) => id === test.id))?.id ?? '',
    title: test.title,
    points: test.points,
    ...(status === 'pass' && avoided.length > 0 ? { note: avoidedNote(avoided) } : {}),
    status,
    passed: rows.length - failed.length - voided.length,
    missing: missed.filter((name) => !isAvoidable(test, name)),
    rare: rareSituations(test, rows),
    runs: rows.map((row) => makeRun(row, voided.includes(row))),
  };
}

function statusOf(runs: number, wanted: number, failed: number, voided: number): TestReport['status'] {
  if (failed > 0) return 'fail';
  if (runs < wanted) return 'not-run';
  return runs - voided < wanted ? 'void' : 'pass';
}

function rareSituations(test: TestInfo, rows: readonly Row[]): TestReport['rare'] {
  return Object.entries(test.situations).flatMap(([name, rule]) => {
    if (rule === 'always' || isAvoidable(test, name)) return [];
    const reached = rows.filter((row) => row.reached.includes(name)).length;
    // With only a few runs, compare the fraction of runs rather than their number.
    const isFrequent = reached >= rule.atLeast || reached * rule.of >= rule.atLeast * rows.length;
    return isFrequent ? [] : [{ name, reached, atLeast: rule.atLeast, of: rule.of }];
  });
}

function makeRun(row: Row, voided: boolean): TestReport['runs'][number] {
  return {
    seed: row.seed,
    verdict: { ...row.verdict },
    void: voided,
    traceHash: row.traceHash,
    simulatedMs: row.simulatedMs,
    reached: [...row.reached],
    counters: { ...row.counters },
    faults: { ...row.faults },
    bounds: row.bounds.map((bound) => ({ ...bound })),
  };
}
