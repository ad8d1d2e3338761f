/*
 * Reconstructs the tasks, attempts and files of a run's last job.
 *
 * The protocol is the student's, so we can't read a task's number from a message. Instead we watch what a worker does
 * after a message from the coordinator. If it calls map for the lines of split 3, that is an attempt at map 3.
 */
import { outputPath, type Application, type Job } from '@lockstep/api';
import { fieldsOf, observationsOf, requestBehind } from '@lockstep/test-harness/explain';
import type {
  Fact,
  FailedRun,
  ObservationFact,
  ReceivedFact,
  ReturnedFact,
  SentFact,
  Stamp,
  DeviceCallFact,
} from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import { makeApp } from '../src/apps.ts';
import { COORDINATOR } from '../src/boot.ts';
import { BLOCK_BYTES } from '../src/file-stores.ts';
import type { JobSpec } from '../src/job-board.ts';
import { textOfValue, type TraceObservation } from '../src/trace-observations.ts';
import type { CombineReturned, ReduceArguments, MapReduceObservation } from '../src/seen.ts';
import { partitionOf, splitsOf, type InputLine } from '../src/sequential.ts';
import { say } from './words.ts';

/** A failed run of this lab. */
export type Run = FailedRun<MapReduceObservation | TraceObservation>;

/** Where a step came from: the messages that its node was handling. */
type Origin = Parameters<typeof requestBehind>[1];

/** A map task with its input and the first byte of its split, or a reduce task with its output. */
export interface Task {
  readonly name: Sentence;
  readonly path: string;
  readonly start?: number;
  readonly attempts: Attempt[];
}

/** A call of map for a line of the input `path`, or of reduce for a key. */
export interface Call extends Stamp, Pick<Origin, 'lines'> {
  readonly argument: string;
  readonly path?: string;
  /** The first line of the input with that text. */
  line?: Line | undefined;
  hasReturned: boolean;
  returnedMs?: number;
}

/** A call of combine. */
export type Combination = ObservationFact<CombineReturned>;

/** What a worker did because of one message from the coordinator. */
export interface Attempt {
  readonly node: string;
  readonly request: ReceivedFact | ReturnedFact;
  readonly calls: Call[];
  readonly combinations: Combination[];
  readonly reductions: ObservationFact<ReduceArguments>[];
  /** Its calls of other workers. */
  readonly fetches: SentFact[];
  task?: Task | undefined;
}

/** A line of an input, with the pairs that map emits for it. A bad record has no lists. */
export interface Line extends InputLine {
  readonly task: Task;
  readonly keys: readonly string[] | undefined;
  readonly pairs: readonly (readonly [key: string, value: string])[] | undefined;
  /** How many lines of its input have the same text. */
  copies: number;
  readonly calls: Call[];
}

/** A file, from its first append until it's removed or its disk is lost. A shared file has no node. */
export interface File {
  readonly path: string;
  readonly node: string | undefined;
  readonly appends: (DeviceCallFact & {
    readonly attempt: Attempt | undefined;
    readonly bytes: Uint8Array;
  })[];
  readonly bytes: number[];
  /** A read in the handler of a `fetch` counts for the attempt that sent it. */
  readonly reads: (DeviceCallFact & {
    readonly reader: Attempt | undefined;
    readonly fetch: SentFact | undefined;
  })[];
  /** The latest rename that hasn't failed. */
  renamed?: { readonly to: string; readonly use: DeviceCallFact };
}

/** The last job of a run. */
export class JobRecord {
  /** The run, without the facts of earlier jobs. */
  readonly run: Run;
  readonly job: Job;
  readonly app: Application;
  readonly blockBytes: NonNullable<JobSpec['blockBytes']>;
  readonly lines: Line[] = [];
  readonly maps: Task[];
  readonly reduces: Task[];
  readonly attempts: Attempt[] = [];
  readonly files: File[] = [];
  readonly #isTagged: boolean;
  readonly #senders = new Map<SentFact, Attempt>();
  /** The files that exist now, by node and path. */
  readonly #existingFiles = new Map<string, File>();
  /** Each worker's latest attempt since it booted. */
  readonly #latestAttempts = new Map<string, Attempt>();
  /** The latest call of the application, by node and argument. */
  readonly #latestCalls = new Map<string, Call>();

  constructor(wholeRun: Run, { job, app, blockBytes }: TraceObservation & { kind: 'posting' }) {
    const posted = observationsOf(wholeRun, 'job-posted').at(-1);
    const postedMs = posted?.atMs ?? 0;
    this.run = { ...wholeRun, facts: wholeRun.facts.filter(({ atMs }) => atMs >= postedMs) };
    this.job = job;
    this.#isTagged = posted?.seen.isTagged === true;
    this.blockBytes = blockBytes ?? { shared: BLOCK_BYTES, local: BLOCK_BYTES };
    this.app = makeApp(app, { draw: () => 0, failures: 0 });

    // First, the work that the job requires.
    const splits = splitsOf(job, posted?.seen.records ?? {});
    this.maps = splits.map(({ path, start, lines }, number) => {
      const task: Task = { name: say('map task', { number }), path, start, attempts: [] };
      for (const line of lines) this.#addLine(task, line);
      return task;
    });
    this.reduces = Array.from({ length: job.reduceTasks }, (_, number) => reduceTask(job, number));

    // Then what the workers did, and which task each attempt was for.
    for (const fact of this.run.facts) this.#track(fact);
    this.#matchAttemptsToTasks();
  }

  /** Returns the reduce task that the contract gives a key. */
  taskOf(key: string): Task | undefined {
    const partition = unlessThrown(() => partitionOf(this.app, key, this.job));
    return partition === undefined ? undefined : this.reduces[partition];
  }

  /** Returns the values that a call of combine or reduce got. */
  valuesIn({ seen }: ObservationFact<CombineReturned | ReduceArguments>): string[] {
    return seen.values === '' ? [] : seen.values.split('\n').map((text) => this.#untagged(text));
  }

  /** Each execution of a nondeterministic map ends its values with another tag. */
  #untagged(value: string): string {
    return this.#isTagged ? value.replace(/,"\d+"\]$/, ']') : value;
  }

  /** Runs map on a line, to learn what a correct worker would emit. */
  #addLine(task: Task, line: InputLine): void {
    const emitted: [string, string][] = [];
    const emit = (key: string, value: unknown): void => {
      emitted.push([key, this.#untagged(textOfValue(value))]);
    };
    const pairs = unlessThrown(() => {
      void this.app.map(line.text, { path: task.path, count: () => undefined, emit });
      return emitted;
    });
    this.lines.push({ ...line, task, pairs, keys: pairs?.map(([key]) => key), copies: 1, calls: [] });
  }

  #track(fact: Fact<MapReduceObservation | TraceObservation>): void {
    if (fact.kind === 'crash') this.#latestAttempts.delete(fact.node);
    if (fact.kind === 'used') this.#trackFileUse(fact);
    // A reduce attempt may begin with a fetch, and never get as far as a file or a call of reduce.
    if (fact.kind === 'sent' && fact.to !== COORDINATOR) this.#trackFetch(fact);
    if (fact.kind !== 'seen') return;

    const { seen } = fact;
    if (seen.kind === 'disk-lost') this.#forgetFilesOf(seen.node);
    if (seen.kind === 'reduce-input')
      return void this.#attemptBehind(fact)?.reductions.push({ ...fact, seen });
    if (seen.kind === 'combined') return void this.#beneficiaryOf(fact)?.combinations.push({ ...fact, seen });
    const hasReturned = seen.kind === 'mapped' || seen.kind === 'reduced';
    if ('line' in seen) this.#trackCall(fact, { argument: seen.line, path: seen.path, hasReturned });
    else if ('key' in seen) this.#trackCall(fact, { argument: seen.key, hasReturned });
  }

  #trackFetch(call: SentFact): void {
    const attempt = this.#attemptBehind(call);
    if (attempt === undefined) return;
    attempt.fetches.push(call);
    this.#senders.set(call, attempt);
  }

  /** Returns the request of another worker that a step serves. */
  #fetchBehind(step: Origin): SentFact | undefined {
    const request = requestBehind(this.run, step);
    return request?.kind === 'received' && request.call.node !== COORDINATOR ? request.call : undefined;
  }

  /** Returns the attempt for which a step works. It runs on another worker if the step serves a fetch. */
  #beneficiaryOf(step: Stamp & Origin): Attempt | undefined {
    const fetch = this.#fetchBehind(step);
    return fetch === undefined ? this.#attemptBehind(step) : this.#senders.get(fetch);
  }

  #forgetFilesOf(node: string): void {
    for (const [id, file] of this.#existingFiles) {
      if (file.node === node) this.#existingFiles.delete(id);
    }
  }

  /** Records that a call of map or reduce began or returned. */
  #trackCall(fact: Stamp & Origin, details: Omit<Call, keyof Stamp>): void {
    const { node, atMs, event, lines } = fact;
    const id = `${node} ${details.argument}`;
    if (details.hasReturned) {
      const begun = this.#latestCalls.get(id);
      if (begun === undefined) return;
      begun.hasReturned = true;
      begun.returnedMs = atMs;
      return;
    }
    const call = { node, atMs, event, lines, ...details };
    this.#latestCalls.set(id, call);
    this.#attemptBehind(fact)?.calls.push(call);
  }

  /** Applies a call such as `local.append` or `shared.rename` to our copy of the files. */
  #trackFileUse(use: DeviceCallFact): void {
    const [store, method] = use.name.split('.');
    const args = Object.fromEntries(fieldsOf(use.args));
    const { to, bytes } = args;
    const path = String(args['path']);
    const node = store === 'local' ? use.node : undefined;
    const id = `${node} ${path}`;
    const file = this.#existingFiles.get(id) ?? { path, node, appends: [], bytes: [], reads: [] };
    const attempt = this.#attemptBehind(use);

    if (method === 'read')
      file.reads.push({ ...use, reader: this.#beneficiaryOf(use), fetch: this.#fetchBehind(use) });
    if (bytes instanceof Uint8Array) {
      if (file.appends.length === 0) this.files.push(file);
      file.appends.push({ ...use, attempt, bytes });
      for (const byte of bytes) file.bytes.push(byte);
      this.#existingFiles.set(id, file);
    }
    const hasSucceeded = use.error === undefined;
    if (hasSucceeded && (method === 'remove' || method === 'rename')) this.#existingFiles.delete(id);

    // Only a rename has a target.
    if (typeof to !== 'string') return;
    if (hasSucceeded) {
      file.renamed = { to, use };
      this.#existingFiles.set(`${node} ${to}`, file);
    }
    // The output's name identifies the task, even if the attempt reduced no key or the wrong ones.
    if (attempt !== undefined) attempt.task ??= this.reduces.find((task) => task.path === to);
  }

  /** Returns the attempt that a worker's step belongs to. The first step after a message starts a new attempt. */
  #attemptBehind(step: Stamp & Origin): Attempt | undefined {
    const { node } = step;
    const request = node === COORDINATOR ? undefined : requestBehind(this.run, step);
    // A record without source lines doesn't link every step to its message, so the latest attempt stands in.
    if (request === undefined) return this.#latestAttempts.get(node);
    const isFromCoordinator = request.call.node === COORDINATOR || request.call.to === COORDINATOR;
    if (!isFromCoordinator) return this.#latestAttempts.get(node);

    const known = this.attempts.findLast((attempt) => attempt.request === request);
    if (known !== undefined) return known;
    const attempt = { node, request, calls: [], combinations: [], reductions: [], fetches: [] };
    this.attempts.push(attempt);
    this.#latestAttempts.set(node, attempt);
    return attempt;
  }

  /** Gives each line its calls of map, and each task its attempts. */
  #matchAttemptsToTasks(): void {
    const idOf = ({ task, text }: Line): string => `${task.path}\n${text}`;
    const linesById = Map.groupBy(this.lines, idOf);
    for (const equalLines of linesById.values()) {
      for (const line of equalLines) line.copies = equalLines.length;
    }

    for (const attempt of this.attempts) {
      const tasks: (Task | undefined)[] = [];
      for (const call of attempt.calls) {
        if (call.path === undefined) {
          tasks.push(this.taskOf(call.argument));
          continue;
        }
        // We can't tell equal lines apart, so a call counts for all of them.
        const lines = linesById.get(`${call.path}\n${call.argument}`) ?? [];
        for (const line of lines) line.calls.push(call);
        call.line = lines[0];
        const task = lines[0]?.task;
        if (task !== undefined && lines.every((line) => line.task === task)) tasks.push(task);
      }
      // A faulty attempt may stray into its neighbours' lines or keys, so its middle call decides.
      const middle = Math.floor((tasks.length - 1) / 2);
      attempt.task ??= tasks[middle];
      attempt.task?.attempts.push(attempt);
    }
  }
}

function reduceTask(job: Job, number: number): Task {
  return { name: say('reduce task', { number }), path: outputPath(job.output, number), attempts: [] };
}

/** Calls a function of the application, which may throw on purpose. */
function unlessThrown<T>(call: () => T): T | undefined {
  try {
    return call();
  } catch {
    return undefined;
  }
}
