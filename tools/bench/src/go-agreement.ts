/* Runs MIT's tests beside our counterparts, and prints where the verdicts differ. */
import { isText } from '@lockstep/sentences';
import { go } from '@lockstep/go';
import { discoverLabs, readSubmission, REPO_ROOT, type CourseTest } from '@lockstep/test-harness/runner';
import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import PQueue from 'p-queue';
import { print, quoted } from './measure.ts';
import {
  buildTests,
  copySources,
  filesIn,
  hasScript,
  inside,
  runInCopy,
  runToEnd,
  scriptCommand,
} from './mit-tests.ts';

/** What {@link compareWithMit} runs. */
export interface AgreementOptions {
  /** How many of MIT's tests run at once, and how often each runs at least. */
  readonly jobs: number;
  readonly count: number;
  readonly seeds: number;
  readonly race: boolean;
}

/** Why a run has failed, or `undefined` for a pass. */
type Failure = string | undefined;

/** The tests of one of MIT's packages, in a copy of a repository. */
interface Suite {
  readonly src: string;
  readonly lab: string;
  readonly path: string;
  readonly tests: readonly CourseTest[];
}

/** The lab of each of MIT's packages, and the folders that it has had, latest first. */
const PACKAGES = {
  mr: ['mapreduce', 'mr'],
  kvsrv: ['kv', 'kvsrv1', 'kvsrv'],
  lock: ['kv', 'kvsrv1/lock'],
  raft: ['raft', 'raft1', 'raft'],
  rsm: ['kv', 'kvraft1/rsm'],
  kvraft: ['kv', 'kvraft1', 'kvraft'],
  shardctrler: ['shardkv', 'shardctrler', 'shardmaster'],
  shardkv: ['shardkv', 'shardkv1', 'shardkv'],
} as const;
/** What MapReduce's script calls its tests. */
const IN_SCRIPT: Readonly<Record<string, string>> = {
  TestWc: 'wc',
  TestIndexer: 'indexer',
  TestMapParallel: 'map parallelism',
  TestReduceParallel: 'reduce parallelism',
  TestJobCount: 'job count',
  TestEarlyExit: 'early exit',
  TestCrashWorker: 'crash',
};
const OUTCOMES = ['both pass', 'both fail', 'only MIT fails', 'only Lockstep fails', 'not compared'] as const;
type Outcome = (typeof OUTCOMES)[number];
/** MIT fails a test that takes 120 s, but only once it has ended. */
const SECONDS = { test: 150, script: 900, lockstep: 3600 };
/** A busy loop would starve the other tests until they miss their limits. */
const CPU_SECONDS = 60;

/** Compiling and simulating would starve MIT's tests, and all runs of the script use the same socket. */
const [computing, scripts, sleeping] = [
  new PQueue({ concurrency: 1 }),
  new PQueue({ concurrency: 1 }),
  new PQueue(),
];

/** Repeats MIT's test until two runs agree, unless both sides pass at once. Half of the runs must fail to count. */
export async function compare(
  ours: Failure,
  runTheirs: (attempt: number) => Promise<Failure>,
  count: number,
): Promise<{ readonly outcome: Outcome; readonly details?: string }> {
  const failures: string[] = [];
  let runs = 0;
  const isUndecided = (): boolean =>
    (runs === 1 && ours !== undefined) || (runs < 3 && failures.length === 1);
  while (runs < count || isUndecided()) {
    const failure = await runTheirs(runs++);
    if (failure !== undefined) failures.push(failure);
  }
  if (failures.length === 0 && ours === undefined) return { outcome: 'both pass' };
  const details = `MIT failed ${failures.length} of ${runs} (${failures[0] ?? 'ok'}); Lockstep: ${ours ?? 'ok'}`;
  if (2 * failures.length >= runs)
    return { outcome: ours === undefined ? 'only MIT fails' : 'both fail', details };
  return { outcome: ours === undefined ? 'both pass' : 'only Lockstep fails', details };
}

/** Compares the tests that match each folder's pattern. They have names such as `raft/TestBackup3B`. */
export async function compareWithMit(
  folders: readonly (readonly [path: string, run: string])[],
  scratch: string,
  options: AgreementOptions,
): Promise<void> {
  sleeping.concurrency = options.jobs;
  const all = folders.map(async ([folder, run]) => {
    const suites = await suitesIn(folder, mkdtempSync(join(scratch, 'copy-')), new RegExp(run));
    if (suites.length === 0) print(`${folder}: no test matches ${run}`);
    const outcomes = (await Promise.all(suites.map((suite) => compareSuite(folder, suite, options)))).flat();
    print(`${folder}: ${totals(outcomes)}`);
    return outcomes;
  });
  print(`In all: ${totals((await Promise.all(all)).flat())}`);
}

function totals(outcomes: readonly Outcome[]): string {
  return OUTCOMES.map((kind) => `${kind}: ${outcomes.filter((one) => one === kind).length}`).join(', ');
}

async function suitesIn(folder: string, scratch: string, run: RegExp): Promise<Suite[]> {
  const src = copySources(folder, scratch);
  const read = await readSubmission({ name: 'src', path: src }, { isOwn: true });
  if (!read.ok) throw new Error(`${folder}: ${String(read.message)}`);
  const labs = await computing.add(() => discoverLabs());
  return Object.entries(PACKAGES).flatMap(([name, [lab, ...places]]) => {
    const path = places.map((place) => join(src, place)).find((one) => filesIn(one).length > 0);
    const info = labs.find(({ id }) => id === lab);
    if (path === undefined || info === undefined) return [];
    const dialect = go.recognize(info, read.sources);
    if (isText(dialect)) print(`${folder} ${name}: refused: ${String(dialect)}`);
    const known = isText(dialect) ? [] : (go.courseTests?.(info, dialect, read.sources) ?? []);
    const tests = known.filter((test) => test.package === name && run.test(`${name}/${test.name}`));
    return tests.length === 0 ? [] : { src, lab, path, tests };
  });
}

async function compareSuite(folder: string, suite: Suite, options: AgreementOptions): Promise<Outcome[]> {
  const flags = options.race ? '-race' : '';
  const prepared = computing.add(async () => {
    await buildTests(suite.src, suite.lab, suite.path, flags);
    // Failing runs cost the most, and one of them decides.
    const first = await ourFailures(suite, options, ['--seed', '1']);
    const tests = suite.tests.filter((test) => test.tests.every((id) => first.get(id) === undefined));
    if (tests.length === 0 || options.seeds === 1) return first;
    const others = ['--first-seed', '2', '--seeds', `${options.seeds - 1}`];
    return new Map([...first, ...(await ourFailures({ ...suite, tests }, options, others))]);
  });
  const ours = await prepared.catch((error: Error) => print(`${folder}: not compared. ${error.message}`));
  if (!ours) return suite.tests.map(() => 'not compared');
  const runTheirs = hasScript(suite.src, suite.lab) ? scriptRunner(suite, flags) : testRunner(suite);
  const results = suite.tests.map(async ({ package: name, name: test, tests }) => {
    const failure = tests.map((id) => ours.get(id)).find(Boolean);
    const compared = tests.some((id) => ours.has(id))
      ? compare(failure, (attempt) => runTheirs(test, attempt), options.count)
      : Promise.reject(new Error('Lockstep ran no counterpart.'));
    const { outcome, details } = await compared.catch(
      (error: Error) => ({ outcome: 'not compared', details: error.message }) as const,
    );
    if (details !== undefined) print(`${folder} ${name}/${test}: ${outcome}. ${details}`);
    return outcome;
  });
  return Promise.all(results);
}

/** Runs `lockstep test` as a student would, and returns the result of each of our tests. */
async function ourFailures(
  { path, tests }: Suite,
  { race }: AgreementOptions,
  seeds: readonly string[],
): Promise<Map<string, Failure>> {
  const file = join(mkdtempSync(join(path, 'results-')), 'results.json');
  const command = [process.execPath, join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs'), 'test', '--json', file];
  command.push('--run', `^(${tests.map(({ name }) => name).join('|')})$`, '--jobs', '1');
  command.push(race ? '--race' : '--no-race', ...seeds);
  const { output } = await runToEnd(inside(path, quoted(...command)), SECONDS.lockstep);
  if (!existsSync(file)) throw new Error(output);
  const results = JSON.parse(readFileSync(file, 'utf8')) as {
    tests: { id: string; status: string; runs: { seed: string; verdict: { property?: string } }[] }[];
    raceCheck?: { races: unknown[] };
  };
  // Lockstep reports each race once, and not for each test.
  const raced = results.raceCheck?.races.length ? 'a data race in this package' : undefined;
  return new Map(
    results.tests.map(({ id, status, runs }) => {
      const failed = runs.find(({ verdict }) => verdict.property !== undefined);
      const why = failed ? `seed ${failed.seed}, ${failed.verdict.property}` : status;
      return [id, status === 'pass' ? raced : `${id}, ${why}`];
    }),
  );
}

type Runner = (test: string, attempt: number) => Promise<Failure>;

/** Each run gets its own process, because a panic would end the others, and its own copy of the files. */
export function testRunner({ src, path }: Pick<Suite, 'src' | 'path'>): Runner {
  if (filesIn(path).every((name) => !name.endsWith('_test.go')))
    return () => Promise.reject(new Error("The folder lacks MIT's tests."));
  return async (test) => {
    const limited = `ulimit -t ${CPU_SECONDS} && ./tests -test.run ${quoted(`^${test}$`)}`;
    const command = inside(relative(src, path), `${limited} || { echo "exit status $?"; false; }`);
    const { isOk, output } = await sleeping.add(() => runInCopy(src, command, SECONDS.test));
    if (output.includes('no tests to run')) throw new Error("MIT's package lacks this test.");
    const reason = /(?:panic:|[Ff]atal|apply error|DATA RACE|(?<=^ +)\w+\.go:\d+: ).{0,100}/m.exec(
      output,
    )?.[0];
    const exit = /exit status \d+(?=\n$)/.exec(output)?.[0];
    if (reason === undefined && exit === 'exit status 137')
      throw new Error(`MIT's test used over ${CPU_SECONDS} s of CPU time.`);
    return isOk ? undefined : (reason ?? exit ?? `no end within ${SECONDS.test} s`);
  };
}

/** The script can't choose tests, so they share its runs. */
function scriptRunner({ src }: Suite, flags: string): Runner {
  const runs: ReturnType<typeof runToEnd>[] = [];
  // The script's processes leave our process group, and would keep a pipe open.
  const command = `${scriptCommand(src, flags)} > bench.log 2>&1`;
  const runOnce = async (): ReturnType<typeof runToEnd> => {
    await runToEnd(command, SECONDS.script);
    return runToEnd(inside(src, "grep -a -e ' test[.:]' main/bench.log"), SECONDS.test);
  };
  return async (test, attempt) => {
    const { output } = await (runs[attempt] ??= scripts.add(runOnce));
    const name = `${IN_SCRIPT[test]} test`;
    if (!output.includes(name)) throw new Error("MIT's script didn't start this test.");
    return output.includes(`${name}: PASS`) && !output.includes(`${name}: FAIL`) ? undefined : 'FAIL';
  };
}
