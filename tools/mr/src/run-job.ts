import { msg, unpackText, type Text } from '@lockstep/sentences';
import { resolve } from 'node:path';
import type { JobProgress } from '@lockstep/api';
import { checkOutputFolder } from '@lockstep/files';
import { describeProcessExit, Supervisor, type ProcessExit } from '@lockstep/host';
import { encodingNamed } from '@lockstep/test-harness/decode';
import { bundleOf, type Program } from '@lockstep/test-harness/programs';
import { describeChange, hasChanged } from './changed-inputs.ts';
import {
  fingerprint,
  COORDINATOR,
  JobRefusedError,
  type InputOptions,
  type JobSpec,
  type ChildMessage,
  type Settings,
} from './job-spec.ts';
import { checkLimit, countMapTasks } from './limits.ts';
import { digestsOf, toPlainText } from './plain-text.ts';
import { buildApp, digestOf, findInputs, sampleLines } from './prepare.ts';
import { LostProgressCounter } from './lost-progress.ts';
import { Workspace, type OutputFolderState } from './workspace.ts';

/** The options of `runJob`. */
export interface RunJobOptions extends InputOptions {
  /** The name of a shipped application, or a file. */
  readonly app: string;
  readonly inputs: readonly string[];
  readonly out: string;
  readonly reduceTasks: number;
  /** The coordinator and workers, from `toNodeModule`. The default is the reference. */
  readonly code?: string;
  /** The number of worker processes, or `sequential` to run the whole job in one process without a coordinator. */
  readonly workers: number | 'sequential';
  readonly splitBytes?: number;
  readonly options?: Readonly<Record<string, string>>;
  /** Stops the job early. Committed outputs are kept. */
  readonly signal?: AbortSignal;
  readonly events?: JobEvents;
}

/** The events of a job. */
export interface JobEvents {
  /** The output folder is ready. */
  started?(folderState: OutputFolderState, committed: number): void;
  /** Called if another version of Lockstep wrote the outputs. The whole job then runs again to check them. */
  verifying?(): void;
  progress?(progress: JobProgress): void;
  /** A process has exited and will be restarted. */
  died?(id: string, exit: ProcessExit): void;
  /** Called with the nodes' pids whenever they may have changed. */
  processes?(pids: ReadonlyMap<string, number>): void;
}

/** The outcome of a job. */
export interface JobOutcome {
  /** `finished-before` means that all outputs already existed. */
  readonly end: 'succeeded' | 'failed' | 'interrupted' | 'finished-before';
  /** Why it failed. */
  readonly failure?: Text;
  /** The last progress report. */
  readonly progress?: JobProgress;
  /** The number of committed outputs, including those from earlier runs. */
  readonly committed: number;
}

/**
 * Runs a MapReduce job as local processes, or resumes an interrupted job. The outputs appear in the output
 * folder only once all of them are complete.
 *
 * @throws {@link JobRefusedError} if the job is invalid, or the output folder can't be used.
 */
export async function runJob(options: RunJobOptions): Promise<JobOutcome> {
  const [app, inputs, program] = await Promise.all([
    buildApp(options.app),
    findInputs(options.inputs, options.out),
    bundleOf(MR_PROGRAM),
  ]);
  const { reduceTasks, splitBytes, replacesInvalid, options: set = {} } = options;
  const out = resolve(options.out);
  const spec: JobSpec = {
    app: { path: '', digest: app.digest },
    ...(options.code === undefined ? {} : { code: { path: '', digest: digestOf(options.code) } }),
    options: set,
    sample: [],
    inputs,
    reduceTasks,
    ...(splitBytes === undefined ? {} : { splitBytes }),
    ...(options.encoding === undefined ? {} : { encoding: standardName(options.encoding) }),
    ...(replacesInvalid === undefined ? {} : { replacesInvalid }),
    out,
  };
  checkSize(spec, options);
  // The workspace decides whose folder it is, once it holds the lock.
  checkOutputFolder(options.out, { inputs: options.inputs, isOurs: () => true });
  const job = { fingerprint: fingerprint(spec, await digestsOf(inputs)), reduceTasks };
  await using workspace = await Workspace.open(out, job);
  const committed = await workspace.committed();
  options.events?.started?.(workspace.found, committed);
  const { found, relation } = workspace;
  if (found === 'finished' && relation === 'same') return { end: 'finished-before', committed };
  if (relation !== 'same') options.events?.verifying?.();
  const texts = await toPlainText(inputs, workspace.makeFolder('inputs'), spec);
  const placed: JobSpec = {
    ...spec,
    out: relation === 'same' ? await workspace.stage() : workspace.scratch(),
    inputs: texts,
    sample: sampleLines(texts),
    app: { ...spec.app, path: workspace.place('app.mjs', app.code) },
  };
  const code =
    spec.code === undefined || options.code === undefined
      ? {}
      : { code: { ...spec.code, path: workspace.place('mapreduce.cjs', options.code) } };
  // The workers watch only the files that they read, which may be converted copies.
  const ran =
    failureFromChange(spec) ?? (await new JobRun({ ...placed, ...code }, options, workspace, program).run());
  const outcome = ran.end === 'succeeded' ? { ...ran, ...failureFromChange(spec) } : ran;
  if (outcome.end !== 'succeeded') return { ...outcome, committed: await workspace.committed() };
  if (relation !== 'same') await workspace.adopt();
  if (found === 'finished') return { end: 'finished-before', committed };
  return await publish(outcome, workspace, reduceTasks);
}

function failureFromChange({ inputs }: JobSpec): End | undefined {
  const changed = inputs.find(hasChanged);
  return changed && { end: 'failed', failure: describeChange(changed) };
}

function checkSize({ inputs, reduceTasks, splitBytes }: JobSpec, { workers }: RunJobOptions): void {
  checkLimit(
    'mapTasks',
    inputs.reduce((sum, { bytes }) => sum + countMapTasks(bytes, splitBytes), 0),
  );
  checkLimit('reduceTasks', reduceTasks);
  if (workers !== 'sequential') checkLimit('workers', workers);
}

/** A student's coordinator may report success too early. */
async function publish(outcome: End, workspace: Workspace, reduceTasks: number): Promise<JobOutcome> {
  const committed = await workspace.committed();
  if (committed < reduceTasks) {
    const failure = `the coordinator reported success with only ${committed} of ${reduceTasks} outputs`;
    return { ...outcome, end: 'failed', failure, committed };
  }
  await workspace.publish();
  return { ...outcome, committed };
}

/** `latin1` and `windows-1252` must describe the same job. */
function standardName(encoding: string): string {
  const name = encodingNamed(encoding);
  if (name !== undefined) return name;
  throw new JobRefusedError(
    msg`There is no encoding ${encoding}. Use a name such as windows-1252, gbk or shift_jis.`,
  );
}

/** The program that every job process runs. */
export const MR_PROGRAM: Program = { name: 'mr', source: `import './tools/mr/src/child.ts';` };

type End = Omit<JobOutcome, 'committed'>;

/** The job fails if its processes crash this many times each, on average, without making progress. */
const DEATHS_PER_MACHINE = 4;

/** It also fails after this many file errors for each process. */
const FILE_ERRORS_PER_MACHINE = 3;

/** It also fails after this many {@link LostProgressCounter} for each process, unless crashes explain them. */
const SETBACKS_PER_MACHINE = 2;

/** And it fails once no worker has responded for this long. They are then stuck in a record that may never end. */
const MAX_SILENCE_MS = 5 * 60_000;

const LOST_OUTPUT =
  'the workers keep timing out and losing their output. ' +
  'If single records are that slow, use --sequential in place of --workers';

const NO_RESPONSE =
  'no worker has responded for five minutes. If single records are that slow, use --sequential in place of --workers';

/** A process that crashes at startup must not starve the others. */
const RESTART_AFTER_MS = 100;

/** One run of a job, until its last process has exited. */
class JobRun {
  readonly #spec: JobSpec;
  readonly #options: RunJobOptions;
  readonly #workspace: Workspace;
  readonly #machines: Supervisor<Settings, ChildMessage>;
  /** The number of crashes since the job last made progress. */
  #deaths = 0;
  /** The number of file errors since then. */
  #fileErrors = 0;
  readonly #lostProgress = new LostProgressCounter();
  readonly #machineCount: number;
  #silence: NodeJS.Timeout | undefined;
  #progress: JobProgress | undefined;
  readonly #outcome = Promise.withResolvers<End>();

  constructor(spec: JobSpec, options: RunJobOptions, workspace: Workspace, program: string) {
    this.#spec = spec;
    this.#options = options;
    this.#workspace = workspace;
    const count = options.workers === 'sequential' ? 1 : options.workers + 1;
    this.#machineCount = count;
    this.#machines = new Supervisor({
      program,
      restartAfterMs: RESTART_AFTER_MS,
      received: (_, message) => {
        if (message.kind === 'progress') this.#note(message.progress);
        else if (message.kind === 'input-changed') this.#end('failed', unpackText(message.reason));
        else if (message.kind === 'file-error') {
          if (++this.#fileErrors > FILE_ERRORS_PER_MACHINE * count)
            this.#end('failed', `the job keeps failing to read or write its files: ${message.reason}`);
        } else {
          const what = message.kind === 'bad-app' ? options.app : 'The implementation';
          this.#outcome.reject(
            new JobRefusedError(msg`${what} can't be used: ${message.reason.replace(/\.$/, '')}.`),
          );
        }
      },
      ended: (id, exit) => {
        this.#lostProgress.count = 0;
        const hasTooManyCrashes = ++this.#deaths > DEATHS_PER_MACHINE * count;
        if (hasTooManyCrashes) this.#end('failed', msg`${id} keeps crashing: ${describeProcessExit(exit)}`);
        else options.events?.died?.(id, exit);
        this.#reportProcesses();
        return !hasTooManyCrashes;
      },
    });
  }

  async run(): Promise<End> {
    const { signal } = this.#options;
    const interrupt = (): void => this.#end('interrupted');
    signal?.addEventListener('abort', interrupt);
    try {
      if (signal?.aborted === true) interrupt();
      else this.#start();
      this.#reportProcesses();
      return await this.#outcome.promise;
    } finally {
      signal?.removeEventListener('abort', interrupt);
      await this.#machines.end();
      clearTimeout(this.#silence);
    }
  }

  #start(): void {
    const { workers } = this.#options;
    const spec = this.#spec;
    const start = (id: string, settings: (folder: string) => Settings): void =>
      this.#machines.start(id, () => {
        try {
          return settings(this.#workspace.makeFolder(id));
        } catch (error) {
          // A restart comes from a timer, where nothing else would catch this.
          this.#outcome.reject(error);
          return undefined;
        }
      });
    if (workers === 'sequential') return start(workers, (folder) => ({ role: workers, spec, folder }));
    const ids = [COORDINATOR, ...Array.from({ length: workers }, (_, n) => `w${n + 1}`)];
    const addresses = this.#workspace.makeAddresses(ids);
    for (const id of ids) {
      const role = id === COORDINATOR ? id : 'worker';
      start(id, (folder) => ({ role, spec, id, addresses, folder }));
    }
  }

  #note(progress: JobProgress): void {
    const before = this.#progress;
    this.#progress = progress;
    const isFurther =
      before === undefined ||
      progress.map.done > before.map.done ||
      progress.reduce.done > before.reduce.done;
    if (isFurther) this.#deaths = this.#fileErrors = 0;
    this.#options.events?.progress?.(progress);
    this.#reportProcesses();
    if (progress.state === 'running') this.#failIfStuck(progress);
    else this.#end(progress.state, progress.failure);
  }

  #failIfStuck(progress: JobProgress): void {
    this.#lostProgress.note(progress);
    if (this.#lostProgress.count > SETBACKS_PER_MACHINE * this.#machineCount)
      this.#end('failed', LOST_OUTPUT);
    if (progress.workers === 0) {
      this.#silence ??= setTimeout(() => this.#end('failed', NO_RESPONSE), MAX_SILENCE_MS);
    } else {
      clearTimeout(this.#silence);
      this.#silence = undefined;
    }
  }

  #reportProcesses(): void {
    this.#options.events?.processes?.(this.#machines.pids);
  }

  #end(end: End['end'], failure?: Text): void {
    this.#outcome.resolve({
      end,
      ...(failure === undefined ? {} : { failure }),
      ...(this.#progress === undefined ? {} : { progress: this.#progress }),
    });
  }
}
