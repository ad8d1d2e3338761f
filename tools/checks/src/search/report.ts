import type { Io } from '@lockstep/cli/terminal/io';
import { renderTable, type Column } from '@lockstep/cli/terminal/table';
import type { Design } from './designs.ts';
import type { Approach, Finding, Tally } from './tally.ts';

const CLOSEST_SHOWN = 10;

/** Describes a failure, with the command that repeats it. */
export function describeFinding({ design, test, seed, message }: Finding): string {
  return `✗ ${design} fails ${test}. ${message}\n  npm run search -- ${design} --test ${test} --seed ${seed}`;
}

/** Formats each test's runs, the smallest headrooms, the failures, and what the search has covered. */
export function report(io: Io, designs: readonly Design[], all: readonly Tally[]): string {
  const tallies = all.filter(({ runs }) => runs > 0);
  const tests = [...new Set(all.map(({ test }) => test.id))].sort().map((id) => {
    const own = tallies.filter(({ test }) => test.id === id);
    return { id, own, closest: approachesOf(own, 'risks')[0] };
  });
  const counts = tests.map(({ id, own, closest }) => [
    id,
    ...[own.length, sum(own, 'runs'), sum(own, 'voids'), findingsOf(own).length].map(String),
    closest === undefined ? '' : percent(closest),
  ]);
  const smallest = tests
    .flatMap(({ closest }) => closest ?? [])
    .sort((a, b) => a.headroom - b.headroom)
    .slice(0, CLOSEST_SHOWN)
    .map(
      (one) =>
        `${percent(one).padStart(7)}  ${one.test} on ${one.design}, seed ${one.seed}\n` +
        `         ${one.name}: ${figure(one.value)}, and the limit is ${figure(one.limit)}`,
    );
  const columns = ['designs', 'runs', 'void', 'failed', 'headroom'].map((title): Column => ({
    title,
    align: 'right',
  }));
  const findings = findingsOf(tallies);
  const reached = new Set(tallies.map(({ design }) => design));
  const kinds = [...Map.groupBy(designs, ({ kind }) => kind)].map(
    ([kind, own]) => `${kind} ${own.filter((design) => reached.has(design)).length} of ${own.length}`,
  );
  return [
    renderTable(io, [{ title: 'test' }, ...columns], counts),
    ...(smallest.length === 0 ? [] : [['The smallest headrooms:', ...smallest].join('\n')]),
    ...findings.map(describeFinding),
    `Designs that ran: ${kinds.join(', ')}. Of their ${all.length} tests, ${tallies.length} got a seed.\n` +
      `${findings.length} of ${sum(tallies, 'runs')} runs failed.`,
  ].join('\n\n');
}

/** Lists the closest approach to every limit as tab-separated values, closest first. */
export function headroomTable(tallies: readonly Tally[]): string {
  const rows = approachesOf(tallies, 'approaches').map((one) =>
    [percent(one), one.design, one.test, one.seed, one.name, figure(one.value), figure(one.limit)].join('\t'),
  );
  return ['headroom\tdesign\ttest\tseed\tmeasure\tvalue\tlimit', ...rows, ''].join('\n');
}

function approachesOf(
  tallies: readonly Tally[],
  which: 'approaches' | 'risks',
): (Approach & Pick<Finding, 'design' | 'test'>)[] {
  return tallies
    .flatMap(({ [which]: approaches, design, test }) =>
      approaches.map((one) => ({ ...one, design: design.id, test: test.id })),
    )
    .sort((a, b) => a.headroom - b.headroom);
}

function findingsOf(tallies: readonly Tally[]): Finding[] {
  return tallies.flatMap(({ findings }) => findings);
}

function sum(tallies: readonly Tally[], field: 'runs' | 'voids'): number {
  return tallies.reduce((total, tally) => total + tally[field], 0);
}

function percent({ headroom }: Approach): string {
  return `${(100 * headroom).toFixed(1)}%`;
}

function figure(value: number): number {
  return Number(value.toFixed(value < 100 ? 2 : 0));
}
