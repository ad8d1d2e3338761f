/* What the contract and the handout allow the world to do; see `checkBehaviors`. */
import type { Behaviors, CountedRun } from '@lockstep/test-harness/suite';
import { crashedBetween, HOST_BEHAVIORS, observed } from '../../../test-harness/test/host-behaviors.ts';
import { COORDINATOR } from '../src/boot.ts';
import type { TraceObservation } from '../src/trace-observations.ts';
import type { MapReduceObservation } from '../src/seen.ts';

type Run = CountedRun<MapReduceObservation | TraceObservation>;

/** The state of a job at a fault. */
interface Stage {
  readonly isMapped: boolean;
  /** The reduce tasks whose output exists. */
  readonly outputs: readonly number[];
  readonly reduceTasks: number;
  /** How many records the job has skipped. */
  readonly skipped: number;
  readonly hasFailed: boolean;
}

const START: Stage = { isMapped: false, outputs: [], reduceTasks: 0, skipped: 0, hasFailed: false };

/** Returns the job's state at each restart of the coordinator, or of a worker, within a job. */
function atRestarts({ facts }: Run, isCoordinator: boolean): Stage[] {
  let stage = START;
  const crashed = new Set<string>();
  return facts.flatMap((fact, index) => {
    if (fact.kind === 'crash' && stage.reduceTasks > 0) crashed.add(fact.node);
    if (fact.kind === 'boot' && crashed.has(fact.node) && (fact.node === COORDINATOR) === isCoordinator) {
      // A script may boot the machines just before it posts the next job.
      const isNext = facts
        .slice(index, index + 40)
        .some((next) => next.kind === 'seen' && next.seen.kind === 'job-posted');
      return isNext ? [] : stage;
    }
    if (fact.kind !== 'seen') return [];
    const { seen } = fact;
    if (seen.kind === 'job-posted') {
      stage = { ...START, reduceTasks: seen.reduceTasks };
      crashed.clear();
    } else if (seen.kind === 'reducing') stage = { ...stage, isMapped: true };
    else if (seen.kind === 'file-changed' && seen.how === 'rename')
      stage = { ...stage, outputs: [...stage.outputs, Number(seen.path.slice(-5))] };
    else if (seen.kind === 'progressed')
      stage = { ...stage, skipped: seen.progress.skipped, hasFailed: seen.progress.state === 'failed' };
    return [];
  });
}

const coordinatorRestarts = (holds: (stage: Stage) => boolean) => (run: Run) =>
  atRestarts(run, true).filter(holds);
const workerRestarts = (holds: (stage: Stage) => boolean) => (run: Run) =>
  atRestarts(run, false).filter(holds);
const hasGap = ({ outputs }: Stage): boolean => Math.max(-1, ...outputs) >= outputs.length;

const uses = ({ of }: Run, name: string) => of('used').filter((use) => use.name === name);
const refused = (name: string, why: string) => (run: Run) =>
  uses(run, name).filter(({ error }) => error?.includes(why));

/** Returns the calls that finished before the previous call of their node. */
function overtaking(calls: ReturnType<typeof uses>): ReturnType<typeof uses> {
  const previousEndMs = new Map<string, number>();
  return calls.filter(({ node, endMs }) => {
    const before = previousEndMs.get(node) ?? 0;
    previousEndMs.set(node, endMs ?? 0);
    return endMs !== undefined && endMs < before;
  });
}

const progresses = (run: Run) => observed(run, 'progressed').map(({ progress }) => progress);
const pausesOf = ({ of }: Run, isCoordinator: boolean) =>
  of('pause').filter(({ node }) => (node === COORDINATOR) === isCoordinator);

const behaviors: Behaviors<MapReduceObservation | TraceObservation> = {
  ...HOST_BEHAVIORS,
  'The coordinator restarts in the map phase.': coordinatorRestarts(({ isMapped }) => !isMapped),
  'The coordinator restarts before the first output.': coordinatorRestarts(
    (stage) => stage.isMapped && stage.outputs.length === 0,
  ),
  'The coordinator restarts while only the first outputs exist.': coordinatorRestarts(
    (stage) => !hasGap(stage) && stage.outputs.length > 0 && stage.outputs.length < stage.reduceTasks,
  ),
  "The coordinator restarts while a later output exists and an earlier one doesn't.":
    coordinatorRestarts(hasGap),
  'The coordinator restarts while an output above the tenth exists and another is missing.':
    coordinatorRestarts(
      ({ outputs, reduceTasks }) => Math.max(...outputs) >= 10 && outputs.length < reduceTasks,
    ),
  'The coordinator restarts after the last output.': coordinatorRestarts(
    (stage) => stage.outputs.length === stage.reduceTasks,
  ),
  'The coordinator restarts after it has skipped a record.': coordinatorRestarts(
    ({ skipped }) => skipped > 0,
  ),
  'The coordinator is paused.': (run) => pausesOf(run, true),
  'A worker restarts in the map phase.': workerRestarts(({ isMapped }) => !isMapped),
  'A worker restarts in the reduce phase.': workerRestarts(
    (stage) => stage.isMapped && stage.outputs.length < stage.reduceTasks,
  ),
  'A worker starts after the last output.': workerRestarts(
    (stage) => stage.outputs.length === stage.reduceTasks,
  ),
  'A worker is paused.': (run) => pausesOf(run, false),
  'A local disk is lost.': (run) => observed(run, 'disk-lost'),
  'A local append fails.': refused('local.append', 'failed'),
  'A local read fails.': refused('local.read', 'failed'),
  'A local file is gone when it is fetched.': refused('local.read', 'there is no file'),
  'A crash interrupts a local append.': (run) =>
    uses(run, 'local.append').filter(
      ({ node, atMs, endMs }) => endMs === undefined && crashedBetween(run, node, atMs, Infinity),
    ),
  'A crash keeps part of an append.': (run) => observed(run, 'append-torn'),
  'A shared read overtakes an earlier one.': (run) =>
    overtaking(run.of('used').filter(({ name }) => /^shared\.(?:read|size|list)$/.test(name))),
  'A local read overtakes an earlier one.': (run) => overtaking(uses(run, 'local.read')),
  'A call to the shared file system fails.': ({ of }) =>
    of('used').filter(({ name, error }) => name.startsWith('shared.') && error?.includes('failed')),
  'Two attempts race to commit one output.': refused('shared.rename', 'already'),
  'An input is missing.': refused('shared.size', 'there is no file'),
  'A job has no map tasks.': (run) => observed(run, 'job-posted').filter(({ mapTasks }) => mapTasks === 0),
  'A map task gets a backup.': (run) => progresses(run).some(({ map }) => map.backups > 0),
  'A reduce task gets a backup.': (run) => progresses(run).some(({ reduce }) => reduce.backups > 0),
  'Map output is lost after an output exists.': (run) =>
    progresses(run).some(
      ({ map, reduce, state }) => state === 'running' && reduce.done > 0 && map.running > 0,
    ),
  'A job fails.': (run) => progresses(run).some(({ state }) => state === 'failed'),
};

export default { behaviors };
