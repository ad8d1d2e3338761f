import { sum } from '@lockstep/runs/points/credit';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { REPO_ROOT, type LabInfo, type Row } from '@lockstep/test-harness/runner';
import { median, print } from './measure.ts';
import { runReference } from './reference.ts';

/** The number of seeds to time. The time for the first seed includes the warm-up. */
const SEEDS = 5;

/**
 * Prints the cost of one seed of each lab on the reference, and the command line's start-up time.
 *
 * @param all the labs in which to find lower layers. Default: `labs`.
 */
export async function benchSuite(labs: readonly LabInfo[], all: readonly LabInfo[] = labs): Promise<void> {
  const seeds = Array.from({ length: SEEDS }, (_, index) => String(index + 1));
  for (const lab of labs) {
    const { rows, wallMs } = await runReference(all, lab, seeds);
    const runMs = sum(rows.map((row) => row.wallMs));
    const events = sum(rows.map((row) => row.counters.events));
    const simulatedMs = sum(rows.map((row) => row.simulatedMs));
    print(`${lab.title}: ${rows.length} runs, ${Math.round(simulatedMs / SEEDS / 1000)} simulated s a seed`);
    printParts(lab, rows);
    print(`  one seed of the whole suite   ${(wallMs / SEEDS / 1000).toFixed(2)} s of wall clock (bound 3)`);
    print(
      `  events while it runs          ${Math.round((events / runMs) * 1000).toLocaleString('en')} a second`,
    );
    print(`  simulated over real time      ${Math.round(simulatedMs / wallMs)} times`);
  }
  print(`lockstep --help answers in      ${helpMs().toFixed(0)} ms (bound 150)`);
}

/**
 * The running time, in seconds, of the original course's tests for each part. They spend most of that time waiting.
 * We measured two public Go solutions (from 2021 and 2023) on a two-core machine.
 */
const COURSE_SECONDS: Readonly<Record<string, readonly [low: number, high: number]>> = {
  'raft/A': [12.8, 13.1],
  'raft/B': [26.1, 32.2],
  'raft/C': [116.6, 124.4],
  'raft/D': [119.5, 123.1],
};

/** Prints each part's simulated seconds next to the course's, and the faults that occurred. */
function printParts(lab: LabInfo, rows: readonly Row[]): void {
  for (const { id, title } of lab.parts) {
    const own = rows.filter(({ test }) => test.startsWith(`${lab.id}/${id}/`));
    const seconds = sum(own.map(({ simulatedMs }) => simulatedMs)) / SEEDS / 1000;
    const course = COURSE_SECONDS[`${lab.id}/${id}`];
    const beside = course === undefined ? '' : ` (the course: ${course[0]}-${course[1]} s)`;
    const faults = new Map<string, number>();
    for (const row of own) {
      for (const [name, times] of Object.entries(row.faults))
        faults.set(name, (faults.get(name) ?? 0) + times);
    }
    const shown = [...faults].map(([name, times]) => `${Math.round(times / SEEDS)} ${name}`);
    print(
      `  part ${id}, ${title}: ${seconds.toFixed(1)} simulated s${beside}; faults: ${shown.join(', ') || 'none'}`,
    );
  }
}

/** Returns the median start-up time of the command line. */
function helpMs(): number {
  const bin = join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs');
  const times = Array.from({ length: 5 }, () => {
    const start = performance.now();
    spawnSync(process.execPath, [bin, '--help']);
    return performance.now() - start;
  });
  return median(times);
}
