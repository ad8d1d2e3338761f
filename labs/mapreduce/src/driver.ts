import type { Coordinator, JobProgress, MapReduceWorker, PhaseProgress } from '@lockstep/api';
import type { BootContext, Sentence } from '@lockstep/test-harness/suite';
import { inspector } from '@lockstep/test-harness/services';
import { textOf } from '@lockstep/test-harness/suite';
import type { Held, HeldBytes } from './held-bytes.ts';
import type { MapReduceObservation } from './seen.ts';
import { say } from './words.ts';

/** The lab's handle on one boot of a machine. */
export type Driver = CoordinatorDriver | WorkerDriver;

/** Drives the coordinator. It reads the progress after each event, and reports changes to the judges. */
export class CoordinatorDriver {
  readonly role = 'coordinator';
  progress: JobProgress | undefined;
  readonly #coordinator: Coordinator;
  readonly #context: BootContext<MapReduceObservation>;
  readonly #inspect: () => void;
  #shown = '';

  constructor(coordinator: Coordinator, context: BootContext<MapReduceObservation>) {
    this.#coordinator = coordinator;
    this.#inspect = inspector(coordinator, context.show);
    this.#context = context;
  }

  sample(): void {
    this.#inspect();
    // An exception here is the implementation's crash, or its `NotImplemented`.
    const reported = this.#coordinator.progress();
    // Most events change nothing, and comparing is much cheaper than copying.
    if (this.progress !== undefined && isSame(reported, this.progress)) return;
    let progress: JobProgress;
    try {
      progress = this.#context.copy(reported, 'the progress');
    } catch (error) {
      const what = error instanceof Error ? error.message : 'progress() gave something that cannot be copied';
      return this.#context.observe({ kind: 'misused', what });
    }
    const lacking = describeInvalidProgress(progress);
    if (lacking !== undefined)
      return this.#context.observe({
        kind: 'misused',
        what: say('shape of progress', { what: textOf(lacking) }),
      });
    const shown = JSON.stringify(progress);
    if (shown === this.#shown) return;
    this.#show(progress);
    const isNews = progress.state !== this.progress?.state;
    this.#shown = shown;
    this.progress = progress;
    const text = isNews ? { text: say('job is', { state: progress.state }) } : {};
    this.#context.observe({ kind: 'progressed', ...text, progress });
  }

  /** Shows the progress on the page of a run. */
  #show(progress: JobProgress): void {
    const { show } = this.#context;
    if (show === undefined) return;
    show('job/state', progress.state);
    show('job/workers', progress.workers);
    for (const phase of ['map', 'reduce'] as const) {
      const { done, total } = progress[phase];
      const isNews = done !== (this.progress?.[phase].done ?? 0);
      show(
        `job/${phase}`,
        describePhase(progress[phase]),
        isNews ? say('counts', { done, total, phase }) : undefined,
      );
    }
  }
}

type Fields = Readonly<Record<string, unknown>>;

/** True if a value has the same fields as `known`, in the same order. */
function isSame(value: unknown, known: unknown): boolean {
  if (typeof known !== 'object' || known === null) return value === known;
  if (typeof value !== 'object' || value === null || value.constructor !== known.constructor) return false;
  const names = Object.keys(known);
  let count = 0;
  for (const name in value) {
    if (name !== names[count++] || !isSame((value as Fields)[name], (known as Fields)[name])) return false;
  }
  return count === names.length;
}

/** Describes a phase's progress. */
function describePhase({ done, total, running }: PhaseProgress): Sentence {
  return say('phase as held', { done, total, running });
}

/** Drives a worker, and controls its machine's speed. */
export class WorkerDriver {
  readonly role = 'worker';
  isFinished = false;
  readonly #worker: MapReduceWorker;
  readonly #context: BootContext<MapReduceObservation>;
  readonly #speed: { pace: number };
  readonly #held: HeldBytes;
  readonly #inspect: () => void;

  constructor(
    worker: MapReduceWorker,
    context: BootContext<MapReduceObservation>,
    speed: { pace: number },
    held: HeldBytes,
  ) {
    this.#worker = worker;
    this.#context = context;
    this.#speed = speed;
    this.#held = held;
    this.#inspect = inspector(worker, context.show);
  }

  /** The most intermediate data that the worker has buffered between two disk writes. */
  get mostHeld(): Held {
    return this.#held.peak;
  }

  /** Multiplies the time that the application takes on this machine. */
  setPace(pace: number): void {
    this.#speed.pace = pace;
  }

  sample(): void {
    this.#inspect();
    const status: unknown = this.#worker.status();
    if (status !== 'working' && status !== 'finished') {
      this.#context.observe({ kind: 'misused', what: 'status() gave neither "working" nor "finished"' });
    } else if (status === 'finished' && !this.isFinished) {
      this.isFinished = true;
      this.#context.observe({ kind: 'worker-finished', text: say('finished', {}) });
    }
  }
}

/** Describes what's wrong with the shape of a progress object, if anything. */
export function describeInvalidProgress(progress: unknown): string | undefined {
  if (typeof progress !== 'object' || progress === null) return 'it is no object';
  const { state, map, reduce, inputBytes, counters, skipped, workers } = progress as Record<string, unknown>;
  if (state !== 'running' && state !== 'succeeded' && state !== 'failed')
    return 'its state is none of the three';
  for (const [name, phase] of Object.entries({ map, reduce })) {
    for (const field of ['total', 'done', 'running', 'backups', 'attempts']) {
      if (!isCount(phase, field)) return `${name}.${field} is no count`;
    }
  }
  for (const field of ['total', 'done'])
    if (!isCount(inputBytes, field)) return `inputBytes.${field} is no count`;
  if (typeof counters !== 'object' || counters === null) return 'its counters are no object';
  for (const [name, value] of Object.entries(counters))
    if (!Number.isFinite(value)) return `the counter ${name} is no number`;
  if (!isCount({ skipped }, 'skipped')) return 'skipped is no count';
  return isCount({ workers }, 'workers') ? undefined : 'workers is no count';
}

function isCount(holder: unknown, field: string): boolean {
  if (typeof holder !== 'object' || holder === null) return false;
  const value = (holder as Readonly<Record<string, unknown>>)[field];
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
