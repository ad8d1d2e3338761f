/* What MIT's tester or handout demands costs points. Whatever else looks wrong is advice. */
import type { Violation } from '@lockstep/test-harness/suite';
import { NOT_IMPLEMENTED, withStack } from '../../run/judging.ts';
import { blockedGoroutines } from '../../run/stacks.ts';
import type { Difference } from './folder.ts';
import { COORDINATOR, type Job } from './job.ts';
import { quoted, type WrongKey } from './steps.ts';
import { broken, say } from './words.ts';

/** Which of MIT's tests a job stands for. With `ours`, it has faults that MIT's tester doesn't inject. */
export type MitTestKind = 'plain' | 'early exit' | 'crash' | 'ours';

/** In our own tests, a job has this long after the last fault. It's the longest limit of any year. */
const PATIENCE_MS = 180_000;
/** MIT's tester needs a moment to notice an exit and read the files. */
const POLL_MS = 20;
/** How long workers get to exit after the coordinator, and how long if that costs points. */
const [EXIT_MS, LONGEST_EXIT_MS] = [15_000, 120_000];

/** The names under which results and advice.ts know these demands. */
const ADVICE: Readonly<Record<string, string>> = {
  'job completion': 'Done() never true',
  output: 'Done() too early',
  completion: 'early exit',
  'worker exit': "workers don't exit",
  'no crash': 'a process failed',
};

/** Fails the run, or only records advice. */
export function failOrAdvise({ world }: Job, counts: boolean, violation: Violation): void {
  if (counts) world.fail(violation);
  world.note(violation.message);
  world.bound(`advice: ${ADVICE[violation.property] ?? violation.property}`, 1, {});
}

/** Starts a job, and fails if the workers are still the skeleton's. */
async function begin(job: Job): Promise<void> {
  await job.start();
  await job.world.sleep(1);
  const haveReturned = job.processes.slice(1).every(({ end }) => end !== undefined && end.isSuspect !== true);
  if (haveReturned && Object.keys(job.counts).length === 0 && job.warnings.size === 0 && !job.isOver)
    job.world.fail(broken('not implemented/Worker', {}, NOT_IMPLEMENTED));
}

/** Runs a job to its end, and judges it. */
export async function judge(job: Job, standard: MitTestKind): Promise<void> {
  const { world, tester, folder } = job;
  const limitMs =
    standard === 'ours' ? PATIENCE_MS : standard === 'crash' ? tester.crashLimitMs : tester.limitMs;
  const deadline = (): number => (standard === 'ours' ? job.disturbedMs : job.startMs) + limitMs;
  await begin(job);
  if (
    standard === 'early exit' &&
    (await job.runUntil(() => job.running.length < job.processes.length, deadline))
  )
    await checkFirstExit(job);
  if (!(await job.runUntil(() => job.isOver, deadline))) {
    // The script kills the processes at its limit, and then accepts a right output. But the handout demands Done().
    const counts =
      standard === 'early exit' ||
      standard === 'ours' ||
      tester.isGoTest ||
      folder.difference() !== undefined;
    return failOrAdvise(
      job,
      counts,
      unfinished(job, limitMs, standard === 'ours' && job.disturbedMs > job.startMs),
    );
  }
  await world.sleep(POLL_MS);
  checkCoordinator(job, standard);
  const early = folder.isComplete ? undefined : wrongOutput(job, 'at exit');
  const looksNow = standard === 'crash' ? tester.isGoTest : standard !== 'ours' && tester.isStrict;
  if (early !== undefined && looksNow) world.fail(early);
  const mustExit = standard === 'early exit' && tester.isGoTest;
  const overMs = world.now;
  const waitMs = mustExit ? LONGEST_EXIT_MS : EXIT_MS;
  await job.runUntil(
    () => job.running.length === 0,
    () => overMs + waitMs,
  );
  const wrong = wrongOutput(job, 'at the end');
  if (wrong !== undefined) failOrAdvise(job, standard !== 'ours' || !folder.isComplete, wrong);
  if (early !== undefined) failOrAdvise(job, false, early);
  for (const { node } of job.running.slice(0, 1))
    failOrAdvise(
      job,
      mustExit,
      broken('worker exit/running', { node, seconds: waitMs / 1000 }, { kind: 'liveness' }),
    );
}

/** Describes a job that has run out of time. Its processes have no effects after this. */
function unfinished(job: Job, limitMs: number, isAfterFault = false): Violation {
  const when = say(isAfterFault ? 'after the fault' : 'after the start', { seconds: limitMs / 1000 });
  const difference = job.folder.isComplete ? undefined : job.folder.difference();
  const what = difference === undefined ? say('difference/complete', {}) : describe(job, difference);
  const stack = job.running.flatMap((process) => blockedGoroutines(process.node, process.go.stacks()));
  const facts = { kind: 'liveness', node: COORDINATOR, lead: difference && leadOf(job, difference) } as const;
  return withStack(broken('job completion/late', { when, what }, facts), stack);
}

/** Compares the output with that of a sequential run. */
function wrongOutput(job: Job, when: 'at exit' | 'at the end'): Violation | undefined {
  const difference = job.folder.difference();
  if (difference === undefined) return undefined;
  const what = describe(job, difference);
  return broken(
    job.folder.isComplete ? 'leftover file/read' : `output/${when}`,
    { what },
    { lead: leadOf(job, difference) },
  );
}

async function checkFirstExit(job: Job): Promise<void> {
  await job.world.sleep(POLL_MS);
  checkCoordinator(job, 'early exit');
  const exits = job.processes.flatMap(({ node, end }) =>
    end?.kind === 'exit' ? { node, atMs: end.atMs } : [],
  );
  const [exit] = exits.sort((a, b) => a.atMs - b.atMs);
  const difference = job.folder.difference();
  if (exit === undefined || difference === undefined) return;
  const values = { node: exit.node, what: describe(job, difference) };
  failOrAdvise(
    job,
    job.tester.isStrict,
    broken('completion/exit', values, { events: [exit], lead: leadOf(job, difference) }),
  );
}

function checkCoordinator(job: Job, standard: MitTestKind): void {
  const { end, panicFrames = [] } = job.processes[0] ?? {};
  if (end?.isSuspect !== true) return;
  const violation = broken('no crash/process', { node: COORDINATOR, what: end.text }, { kind: 'crash' });
  const counts = !job.folder.isComplete || (job.tester.isGoTest && standard !== 'ours');
  failOrAdvise(job, counts, withStack(violation, panicFrames));
}

function leadOf({ folder }: Job, { key, paths }: Difference): WrongKey {
  return {
    kind: 'key',
    key,
    paths: paths.map((path) => folder.nameOf(path)),
    group: folder.groups.get(key) ?? [],
  };
}

function describe(
  { folder }: Job,
  { kind, key, found, expected, paths, missing }: Difference,
): ReturnType<typeof say> {
  const names = paths.map((path) => folder.nameOf(path));
  const lines = { key: quoted(key), found: quoted(found, 260), expected: quoted(expected, 260) };
  return say(`difference/${kind}`, { ...lines, names, missing, total: folder.groups.size });
}
