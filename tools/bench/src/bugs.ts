/** Measures how much CPU time a lab's general tests need to find each safety bug of its catalogue. */
import { parseArgs } from 'node:util';
import { buildReference, ChildKeeper, discoverLabs, runJob } from '@lockstep/test-harness/runner';
import type { Job } from '@lockstep/test-harness/runner';
import { builtOrThrow, layerBundles } from '../../../test-harness/runner/src/bundle/reference-bundles.ts';
import { median, print } from './measure.ts';
import { safetyBugs } from './safety-bugs.ts';

const USAGE = `tsx bugs.ts LAB… [--half tuning|held-out] [--bug REGEX] [--test REGEX] [--without REGEX] [--seconds 40]
Runs the general tests in the suite's order, one seed after another, until the first failure.`;

/** The CPU time of a search, and the run that ended it. */
interface Found {
  readonly seconds: number;
  readonly run?: string;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    half: { type: 'string' },
    bug: { type: 'string', default: '' },
    test: { type: 'string', default: '' },
    without: { type: 'string', default: '^$' },
    seconds: { type: 'string', default: '40' },
  },
});
const limit = Number(values.seconds);
/** All bugs share one child, so its start and its warm-up don't count for each of them. */
const keeper = new ChildKeeper();

async function firstFailure(job: Omit<Job, 'runs'>, tests: readonly string[]): Promise<Found> {
  let seconds = 0;
  // The suites were written against the default seeds, so those would flatter them.
  for (let seed = 101; seconds < limit; seed++) {
    const runs = tests.map((test) => ({ test, seed: String(seed) }));
    const outcome = await runJob({ ...job, runs, untilFailure: true }, () => undefined, { keeper });
    if (outcome.internalError !== undefined) throw new Error(outcome.internalError);
    seconds += (outcome.cpuMs ?? NaN) / 1000;
    for (const { test, verdict } of outcome.rows)
      if (verdict.status === 'fail') return { seconds, run: `${test}, seed ${seed}: ${verdict.property}` };
  }
  return { seconds: Infinity };
}

function shown(seconds: number): string {
  return seconds === Infinity ? `>${limit}` : seconds.toFixed(2);
}

const labs = await discoverLabs();
const times: number[] = [];
for (const lab of labs.filter(({ id }) => positionals.includes(id))) {
  const tests = lab.parts
    .flatMap((part) => part.tests)
    .filter(({ id, general }) => general && id.match(values.test) && !id.match(values.without))
    .map(({ id }) => id);
  if (tests.length === 0) throw new Error(`no general test of ${lab.id} matches`);
  const layers = await layerBundles(labs, lab);
  for (const { id, file, half } of safetyBugs(lab)) {
    if (!id.match(values.bug) || half !== (values.half ?? half)) continue;
    const implementation = builtOrThrow(await buildReference(lab, file));
    const { seconds, run = '' } = await firstFailure({ lab, implementation, layers }, tests);
    times.push(seconds);
    print(`${id.padEnd(48)} ${half.padEnd(8)} ${shown(seconds).padStart(6)}  ${run}`);
  }
}
await keeper.close();
const found = times.filter(Number.isFinite).length;
print(
  times.length === 0 ? USAGE : `Found ${found} of ${times.length}. Median: ${shown(median(times))} CPU s.`,
);
process.exitCode = times.length === 0 ? 2 : 0;
