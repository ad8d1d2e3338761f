/*
 * Random faults rarely find the bugs of this lab, so these are aimed at late workers. They know nothing of a solution's
 * RPCs or file names. They see only its file operations, and its calls of Map and Reduce.
 */
import type { Draw } from '@lockstep/test-harness/suite';
import type { Fault, Faults, Job } from './job.ts';
import type { Step } from './steps.ts';
import type { Process } from './process.ts';

/** A phase, by the name of its function. */
export type Phase = 'Map' | 'Reduce';

/** Kills a worker. */
export const CRASH: Fault = { kind: 'crash' };

/** This is past the timeout of 10 s, even for a coordinator that looks only every 5 s. */
export const LATE_MS = 16_000;

/** Stops a worker's goroutine for a while. */
export function stall(ms: number): Fault {
  return { kind: 'stall', until: (elapsedMs) => elapsedMs >= ms };
}

/** At each step, the first of these that has a fault wins. */
export function combined(...all: readonly Faults[]): Faults {
  return (worker, step) =>
    all.reduce<Fault | undefined>((found, one) => found ?? one(worker, step), undefined);
}

/** Gives the attempts at one input or key these faults, in order. It's the first one after `skipped` calls. */
export function inAttempts(phase: Phase, skipped: number, ...faults: Fault[]): Faults {
  let target: string | undefined;
  return (_, { kind, subject }) =>
    kind === phase && skipped-- <= 0 && (target ??= subject) === subject ? faults.shift() : undefined;
}

/** Injects a fault before the `count`-th step of this kind that follows a call of the phase's function. */
export function atStep(phase: Phase, kind: Step['kind'], count: number, fault = CRASH): Faults {
  return (worker, step) =>
    worker.task?.kind === phase && step.kind === kind && --count === 0 ? fault : undefined;
}

/** Crashes a worker before each kind of step, in both phases. */
export function crashesEverywhere(draw: Draw): Faults {
  const kinds = ['write', 'create', 'rename', 'remove', 'call'] as const;
  const phases = ['Map', 'Reduce'] as const;
  return combined(...phases.flatMap((phase) => kinds.map((kind) => atStep(phase, kind, draw.integer(2, 4)))));
}

/** Crashes the first attempt at each input and each key, before a step of a drawn kind or else before its next RPC. */
export function crashesInEveryTask(draw: Draw): Faults {
  const seen = new Set<string>();
  const doomed = new Map<Process, Step['kind']>();
  return (worker, { kind, subject }) => {
    if ((kind === 'Map' || kind === 'Reduce') && !seen.has(subject)) {
      seen.add(subject);
      doomed.getOrInsertComputed(worker, () => draw.pick([kind, 'create', 'write', 'rename', 'call']));
    }
    return doomed.has(worker) && (kind === 'call' || kind === doomed.get(worker)) ? CRASH : undefined;
  };
}

/**
 * Freezes a worker at the start of a task, or before it creates the task's first file. It continues when others have
 * redone its work: after a map, once the reduces have begun, and after a reduce, once the output is complete.
 *
 * @param sequel returns the faults that apply from then on.
 */
export function lateWorker(
  phase: Phase,
  at: 'start' | 'create',
  sequel?: (late: Process, next: Step) => Faults,
): Faults {
  let late: Process | undefined;
  let after: Faults | undefined;
  return (worker, step) => {
    if (late !== undefined) return after?.(worker, step);
    const isDue =
      at === 'start'
        ? beginsTask(phase, worker, step)
        : step.kind === 'create' && worker.task?.kind === phase;
    if (!isDue && !isLastChance(phase, worker.job, step)) return undefined;
    const { job } = (late = worker);
    let redoneMs = Infinity;
    const until = (elapsedMs: number): boolean => {
      if (phase === 'Map' ? job.counts.Reduce !== undefined : job.folder.isComplete)
        redoneMs = Math.min(redoneMs, elapsedMs);
      // The other worker still has to report.
      if (elapsedMs < redoneMs + 100 && !job.isOver) return false;
      after = sequel?.(worker, step);
      return true;
    };
    return { kind: 'freeze', until };
  };
}

/** A design may never take the step that we're waiting for. A call near the end of the phase then has to do. */
function isLastChance(phase: Phase, { counts, folder }: Job, { kind }: Step): boolean {
  return (
    kind === phase && (counts[phase] ?? 0) > 0.7 * (phase === 'Map' ? folder.inputs : folder.groups).size
  );
}

function beginsTask(phase: Phase, { job, previous }: Process, { kind, subject }: Step): boolean {
  if (phase === 'Map') return kind === 'Map' || (kind === 'open' && /\/pg-\w+\.txt$/.test(subject));
  const isOutput = kind === 'create' && subject.includes('mr-out');
  return job.counts.Reduce !== undefined && previous === 'call' && (kind === 'open' || isOutput);
}

/**
 * Considers a crash before each step of a late worker, and picks the first that leaves a file shorter than the worker
 * found it. A crash anywhere else would lose no data. Files that a reduce has already read don't matter.
 */
export function crashAtWorst(late: Process, next: Step): Faults {
  const { folder, deeds } = late.job;
  const paths = deeds.flatMap(({ kind, subject = '', to }) => to ?? (kind === 'write' ? subject : []));
  const sizes = new Map(paths.map((path) => [path, folder.find(path)?.size ?? 0]));
  const touched = new Set([next.subject]);
  const isDamaged = (path: string): boolean =>
    (folder.find(path)?.size ?? 0) < (sizes.get(path) ?? 0) && !wasRead(late.job, path);
  return (worker, { subject, to = subject }) => {
    if (worker !== late) return undefined;
    if ([...touched].some(isDamaged)) return CRASH;
    touched.add(subject).add(to);
    return undefined;
  };
}

/**
 * Freezes a worker before it creates a file. It continues just before the next attempt at its task renames one. So two
 * attempts can't share a temporary file.
 */
export function overlappingAttempts(phase: Phase): Faults {
  let frozen: [late: Process, next: Step] | undefined;
  let rival: Process | undefined;
  let after: Faults | undefined;
  return (worker, step) => {
    if (after !== undefined) return after(worker, step);
    if (frozen === undefined && step.kind === 'create' && worker.task?.kind === phase) {
      frozen = [worker, step];
      return { kind: 'freeze', until: (elapsedMs) => after !== undefined || elapsedMs >= LATE_MS };
    }
    if (frozen === undefined || frozen[0] === worker) return undefined;
    const [late, next] = frozen;
    if (step.subject === next.subject || step.subject === late.task?.subject) rival = worker;
    if (step.kind !== 'rename' || worker !== rival) return undefined;
    after = crashAtWorst(late, next);
    return stall(500);
  };
}

function wasRead({ deeds }: Job, path: string): boolean {
  return deeds.some(({ kind, subject }) => kind === 'open' && subject === path);
}

/** Crashes the workers that are reducing when a late worker returns. Its report must not pass for theirs. */
export function crashOthers(late: Process): Faults {
  const doomed = new Set(late.job.running.filter((other) => other !== late && other.task?.kind === 'Reduce'));
  return (worker, { kind }) => (kind !== 'call' && doomed.delete(worker) ? CRASH : undefined);
}

/** One fault of a random job, as plain data. */
export interface DrawnFault {
  readonly phase: Phase;
  readonly before: Step['kind'];
  readonly count: number;
  readonly kind: Fault['kind'];
  readonly ms: number;
}

/** Draws a kind of step first, because a uniform choice would nearly always be a write. */
export function drawFault(draw: Draw): DrawnFault {
  const phase = draw.pick(['Map', 'Reduce'] as const);
  return {
    phase,
    before: draw.pick([phase, 'open', 'create', 'write', 'rename', 'call'] as const),
    count: draw.integer(1, 8),
    kind: draw.pick(['crash', 'stall', 'freeze'] as const),
    ms: draw.integer(9900, draw.pick([12_000, 25_000])),
  };
}

/** Injects drawn faults. Each process gets at most one, because other tests are about a late worker's crash. */
export function drawnFaults(plan: readonly DrawnFault[]): Faults {
  const struck = new Set<Process>();
  const all = combined(
    ...plan.map(({ phase, before, count, kind, ms }) =>
      atStep(phase, before, count, { kind, until: (elapsedMs) => elapsedMs >= ms }),
    ),
  );
  return (worker, step) => {
    const fault = struck.has(worker) ? undefined : all(worker, step);
    if (fault !== undefined) struck.add(worker);
    return fault;
  };
}
