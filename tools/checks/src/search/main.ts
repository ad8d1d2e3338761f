/* `npm run search` looks for seeds with which correct code loses points. */
import { writeWhole } from '@lockstep/files';
import { showFailure } from '@lockstep/cli/failures/failure-view';
import { runRecorded } from '@lockstep/cli/failures/run-again';
import { showPass } from '@lockstep/cli/failures/show-pass';
import { writeFailures } from '@lockstep/cli/failures/write-failures';
import { EXIT, UsageError } from '@lockstep/cli/terminal/exit';
import { interruptible } from '@lockstep/cli/terminal/interrupt';
import { processIo } from '@lockstep/cli/terminal/io';
import { engine, failureContext, testsOf } from '@lockstep/runs';
import { makeFailure } from '@lockstep/test-harness/trace';
import { TURNS } from '@lockstep/test-harness/vitest';
import { Command, InvalidArgumentError, Option } from 'commander';
import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../files.ts';
import { missingPrograms } from '../programs.ts';
import { correctDesigns, type Design } from './designs.ts';
import { FAILED_SEEDS, saveFailedSeed } from './failed-seeds.ts';
import { describeFinding, headroomTable, report } from './report.ts';
import { rotate, turnOfWeek } from './rotation.ts';
import { search } from './search.ts';
import type { Finding } from './tally.ts';

interface Options {
  readonly minutes?: number;
  readonly seeds?: number;
  readonly firstSeed?: number;
  readonly seed?: string;
  readonly test?: readonly string[];
  readonly jobs?: number;
  readonly list?: true;
  readonly rotation?: string | true;
}

const DEFAULT_MINUTES = 10;
const ROTATION_MINUTES = 120;
const MAX_MINUTES = 7 * 24 * 60;
const HEADROOM = 'dist/headroom.tsv';

const io = processIo();

async function main(patterns: readonly string[], options: Options): Promise<number> {
  if (options.rotation !== undefined) {
    if (patterns.length > 0) throw new UsageError('--rotation takes no designs.');
    return interruptible((signal) => searchInRotation(options, signal));
  }
  const all = await correctDesigns(await engine.discoverLabs());
  const unknown = patterns.find((pattern) => !all.some(({ id }) => matcher([pattern]).test(id)));
  if (unknown !== undefined) throw new UsageError(`No design matches "${unknown}". --list prints them all.`);
  const designs = all.filter(({ id }) => matcher(patterns).test(id));
  if (options.seed !== undefined) return repeat(designs, matcher(options.test), options.seed);
  if (options.list !== true) return interruptible((signal) => searchAndReport(designs, options, signal));
  for (const { id } of designs) io.out(id);
  return 0;
}

async function searchAndReport(
  designs: readonly Design[],
  options: Options,
  interrupt: AbortSignal,
): Promise<number> {
  const { seeds, firstSeed = randomInt(1e6, 1e12), jobs = availableParallelism() } = options;
  const { minutes = seeds === undefined ? DEFAULT_MINUTES : MAX_MINUTES } = options;
  const usable = missingPrograms().includes('Go') ? designs.filter(({ kind }) => kind !== 'go') : designs;
  if (usable.length < designs.length) io.err("Go isn't installed, so its example doesn't run.");
  io.err(`The seeds start at ${firstSeed}. Ctrl-C ends the search, and prints its report.`);
  const onFinding = (finding: Finding): void => {
    saveFailedSeed(finding);
    io.err(describeFinding(finding));
  };
  const signal = endingAfter(minutes, interrupt);
  const tests = matcher(options.test);
  const tallies = await search(usable, { engine, tests, firstSeed, seeds, jobs, signal, onFinding });
  if (!tallies.some(({ runs }) => runs > 0))
    throw new UsageError(signal.aborted ? 'The search ended before its first run.' : 'No test matches.');
  writeWhole(join(ROOT, HEADROOM), headroomTable(tallies));
  io.out(`${report(io, designs, tallies)}\n${HEADROOM} has the headroom of every limit.`);
  if (tallies.every(({ findings }) => findings.length === 0)) return interrupt.aborted ? EXIT.interrupted : 0;
  io.out(`The failed runs are now tests in ${FAILED_SEEDS}. Commit that file with your fix.`);
  return EXIT.failed;
}

async function searchInRotation(options: Options, interrupt: AbortSignal): Promise<number> {
  const { rotation, firstSeed = randomInt(1e6, 1e9), minutes = ROTATION_MINUTES } = options;
  const firstTurn = rotation === true ? turnOfWeek(Date.now()) : Number(rotation);
  const isOk = await rotate(io, { firstTurn, firstSeed, signal: endingAfter(minutes, interrupt), interrupt });
  if (interrupt.aborted) return EXIT.interrupted;
  return isOk ? 0 : EXIT.failed;
}

function endingAfter(minutes: number, interrupt: AbortSignal): AbortSignal {
  const timeUp = new AbortController();
  setTimeout(() => timeUp.abort(), minutes * 60_000).unref();
  return AbortSignal.any([interrupt, timeUp.signal]);
}

/** Records one run, and prints its report. */
async function repeat([design, other]: readonly Design[], tests: RegExp, seed: string): Promise<number> {
  if (design === undefined || other !== undefined) throw new UsageError('--seed needs exactly one design.');
  const loaded = await design.load();
  const [test, ...others] = testsOf(loaded.lab).filter(({ id }) => tests.test(id));
  if (test === undefined || others.length > 0) throw new UsageError('--seed needs exactly one --test.');
  const { id, title, about } = test;
  const row = await runRecorded(loaded, { test: id, seed });
  if (row === undefined) return EXIT.interrupted;
  const failure = makeFailure(row, { ...(await failureContext(engine, loaded)), test: { id, title, about } });
  if (failure === undefined) return showPass(io, loaded.lab, row, 'passes.');
  const [written] = await writeFailures(io, [failure], loaded);
  showFailure(io, failure, { ...written });
  if (design.kind === 'timing' || design.kind === 'stack')
    io.out('  No folder has this design, so add --recorded to that command.');
  return EXIT.failed;
}

/** A pattern matches the start of an id, up to a slash. `*` stands for any text without a slash. */
function matcher(patterns: readonly string[] = []): RegExp {
  const sources = patterns.map((pattern) => pattern.split('*').map(RegExp.escape).join('[^/]*'));
  return new RegExp(sources.length === 0 ? '' : `^(?:${sources.join('|')})(?:/|$)`);
}

function whole(text: string): number {
  if (!/^[1-9]\d{0,14}$/.test(text)) throw new InvalidArgumentError('It must be a whole number, 1 or more.');
  return Number(text);
}

function minutesOf(text: string): number {
  if (Number(text) > 0 && Number(text) <= MAX_MINUTES) return Number(text);
  throw new InvalidArgumentError(`It must be above 0, and at most ${MAX_MINUTES}.`);
}

const command = new Command('npm run search --')
  .description('Runs all code that we call correct with new seeds. Exits with 1 if a run fails.')
  .argument('[designs...]', "such as raft, kv/go or '*/worked' (default: all)")
  .option(
    '--minutes <n>',
    `how long to search (default: ${DEFAULT_MINUTES}, or ${ROTATION_MINUTES} with --rotation)`,
    minutesOf,
  )
  .option('--seeds <n>', 'give each test this many seeds, however long that takes', whole)
  .option('--first-seed <n>', 'where the seeds start (default: at random)', whole)
  .option('--test <ids...>', "only these tests, such as kv/B or '*/*/scale-worlds'")
  .option('--jobs <n>', 'how many runs at once (default: one for each core)', whole)
  .addOption(
    new Option('--seed <seed>', 'repeat one run, and explain it').conflicts([
      'seeds',
      'firstSeed',
      'minutes',
    ]),
  )
  .addOption(
    new Option('--rotation [turn]', "run what the release gate only samples, from this turn or this week's")
      .choices([...Array(TURNS).keys()].map(String))
      .conflicts(['seeds', 'seed', 'test', 'jobs', 'list']),
  )
  .option('--list', 'print the designs')
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : EXIT.usage))
  .parse();

try {
  process.exitCode = await main(command.args, command.opts<Options>());
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  command.error(error.message);
}
