import { fit, visibleText } from '@lockstep/test-harness/text';
import { labelOf } from '@lockstep/test-harness/trace';
import { localize, localizeVerdict, type Io } from '../../terminal/io.ts';
import { GRADER_SEEDS } from '../../terminal/options.ts';
import { outOf, renderTable } from '../../terminal/table.ts';
import { msg, pluralize, type Text } from '@lockstep/sentences';
import type { BugReport } from './report.ts';

/** Grading should catch every catalogued bug with at least this probability. */
export const WANTED_CHANCE = 0.95;

/** With fewer seeds, the confidence interval is too wide to be worth showing. */
const MIN_SEEDS_FOR_INTERVAL = 50;

/** Prints which tests catch which bug, and a summary. */
export function showBugs(io: Io, reports: readonly BugReport[]): void {
  const rows = reports.flatMap((report) => [headOf(io, report), ...testsOf(io, report)]);
  const columns = [
    { title: localize(io, 'bug') },
    { title: localize(io, 'caught'), align: 'right' },
    { title: localize(io, msg`in ${GRADER_SEEDS} seeds`) },
    { title: localize(io, 'reason') },
  ] as const;
  io.out(renderTable(io, columns, rows));
  io.out('');
  for (const line of summaryOf(reports)) io.out(io.colors.bold(localize(io, line)));
}

function headOf(io: Io, { id, seeds, seedsCaught, chanceAtLeast, changesNoRun }: BugReport): string[] {
  const { bold, red, yellow } = io.colors;
  const chance = seeds < MIN_SEEDS_FOR_INTERVAL ? '' : `≥ ${percent(chanceAtLeast)}`;
  const isWeak = seeds >= MIN_SEEDS_FOR_INTERVAL && chanceAtLeast < WANTED_CHANCE;
  const missed = red(localize(io, changesNoRun === true ? 'not reached: no run differs' : 'not caught'));
  const remark = seedsCaught === 0 ? missed : isWeak ? yellow(localize(io, 'weak')) : '';
  return [bold(id), outOf(io, seedsCaught, seeds), chance, remark];
}

function testsOf(io: Io, { caughtBy }: BugReport): string[][] {
  const room = Math.max(20, io.columns - 72);
  return caughtBy.map((caught) => {
    const { test, seeds, furtherSeeds, isStated } = caught;
    const further = furtherSeeds === 0 ? '' : ` + ${furtherSeeds}`;
    const reason = fit(
      visibleText(localize(io, msg`${labelOf(caught)}: `) + localizeVerdict(io, caught)),
      room,
    );
    const remark = isStated
      ? reason
      : io.colors.yellow(localize(io, msg`not declared in the bug file: `) + reason);
    return [`  ${test}`, `${seeds}${further}`, '', remark];
  });
}

function summaryOf(reports: readonly BugReport[]): Text[] {
  const caught = reports.filter(({ seedsCaught }) => seedsCaught > 0).length;
  const seeds = Math.max(0, ...reports.map((report) => report.seeds));
  const unreached = reports.filter(({ changesNoRun }) => changesNoRun === true).length;
  const [bugs, tried] = [pluralize(reports.length, 'bug'), pluralize(seeds, 'seed')];
  const total = msg`${caught} of ${bugs} caught, with ${tried}.`;
  const first =
    unreached === 0 ? total : msg`${total} ${unreached} changed no run, because no test reaches the code.`;
  if (seeds < MIN_SEEDS_FOR_INTERVAL) return [first];
  const good = reports.filter(({ chanceAtLeast }) => chanceAtLeast >= WANTED_CHANCE).length;
  const rates = reports.map((report) => report.seedsCaught / report.seeds).sort((a, b) => a - b);
  const median = rates[Math.floor(rates.length / 2)] ?? 0;
  return [
    first,
    msg`Grading with ${GRADER_SEEDS} seeds catches ${good} of ${reports.length} bugs with a probability of
      at least ${percent(WANTED_CHANCE)} (lower end of the 95 % interval).`,
    msg`A single seed catches the median bug with a probability of ${percent(median)}.`,
  ];
}

function percent(share: number): string {
  return `${(100 * share).toFixed(1)} %`;
}
