import { randomBytes } from 'node:crypto';
import { ChildKeeper } from '../process/child-keeper.ts';
import { cacheCompiled, lacksCompiled } from '../process/compiled-program.ts';
import type { ChildExit, ChildOptions } from '../process/child-process.ts';
import { bundleOf } from '../bundle/program-cache.ts';
import type { Job, Row, RunRepeat } from '../protocol/job.ts';
import { childOptions, DEFAULT_HEAP_MB, type ChildSettings } from './child-options.ts';
import { labProgram, labsProgram } from '../bundle/programs.ts';
import { STEP_BUDGET, type StepBudget } from '../child/step-counter.ts';
import type { StackEnd } from '../process/stack-end.ts';
import { firstIssue, parseChildLine } from '../protocol/row-schema.ts';
import type { ChildMessage, RunRequest } from '../protocol/wire.ts';
import { codeOf, type JobCode } from './job-code.ts';

/** The default port of Node's inspector. */
const DEBUGGER_PORT = 9229;
/** A child that is silent for this much of its own time is stuck somewhere its watchdog can't interrupt. */
const SILENCE_MS = 60_000;
/**
 * Node can lose the watchdog's interruption, if it arrives while a promise is being rejected. So a run that isn't
 * counted gets only this much longer than the watchdog allows, and is then repeated like any other suspect.
 */
const LOST_INTERRUPT_MS = 5000;
/** How much longer the watchdog waits for a run that is known to end. Its `inspect()` may still hang. */
const RECORDING_PATIENCE = { event: 10, run: 100 };

/** The outcome of one child's runs. */
export interface Attempt {
  /** The index in the job of a run that the child started but didn't finish. */
  readonly openRun: number | undefined;
  /** The run that hung, and where. Only a counted run can hang. */
  readonly hang: Extract<ChildMessage, { kind: 'hang' }> | undefined;
  /** The run that must be repeated to find out whether it hangs. */
  readonly suspect: Extract<ChildMessage, { kind: 'suspect' }> | undefined;
  /** The child finished every run. */
  readonly isComplete: boolean;
  /** True if the child reported any progress. */
  readonly hasBegun: boolean;
  readonly end: ChildExit;
  /** The heap available to the code, not counting the extra space for a recording. */
  readonly heapMb: number;
  /** Errors thrown by the harness or the suite, by run. */
  readonly defects: ReadonlyMap<number, string>;
}

/** The options of `runJob`. */
export interface RunJobOptions {
  /** Aborts the job. The outcome then has the rows so far. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Keeps the child for the next job, to save its start-up time. Use it only for code that won't attack later jobs,
   * such as variants of one implementation.
   */
  readonly keeper?: ChildKeeper | undefined;
  /** Called during long runs. */
  readonly onRepeat?: ((repeat: RunRepeat) => void) | undefined;
}

/** The options of one attempt. */
export interface AttemptOptions extends RunJobOptions, Pick<RunRequest, 'isCounted' | 'interruptMs'> {
  /** Called with the CPU time that the child has used since the last call, in ms. */
  readonly onCpu: (ms: number) => void;
  /** Default: `fatal`, unless the machine doesn't support that or a debugger is attached. */
  readonly stackEnd?: StackEnd;
}

/** Returns how much a job's code may compute in one event. */
export function budgetOf({ limits = {} }: Job): StepBudget {
  return { steps: limits.eventSteps ?? STEP_BUDGET.steps, cpuMs: limits.eventCpuMs ?? STEP_BUDGET.cpuMs };
}

/**
 * Executes some of the job's runs in one child.
 *
 * @param runs indexes into the job's runs.
 * @param onRow called with the index and the row of each finished run.
 */
export async function attempt(
  job: Job,
  runs: readonly number[],
  onRow: (run: number, row: Row) => void,
  { onCpu, onRepeat, ...options }: AttemptOptions,
): Promise<Attempt> {
  const { signal, keeper = new ChildKeeper(1), stackEnd, isCounted, interruptMs: sliceMs } = options;
  const { lab, suites = [], record, recordChoices, limits } = job;
  const token = randomBytes(16).toString('hex');
  const isDebugged = job.debug !== undefined;
  const { script, child } = await startOf(job, keeper, {
    heapMb: limits?.heapMb,
    record,
    recordChoices,
    isDebugged,
    stackEnd,
    hasWasm: lab.dialect !== undefined,
  });
  // Accept compiled code only from a child that hasn't run untrusted code yet.
  const sendsCompiled = suites.length === 0 && keeper.isNew && lacksCompiled(script, child);
  const compiled = (data: string): void => {
    if (sendsCompiled) cacheCompiled(script, data);
  };
  const reader = new MessageReader(job, runs, token, { onRow, onCpu, onRepeat, compiled });
  const code = await codeOf(job, isCounted && lab.dialect === undefined);
  const patience = job.areFinite === true && !isCounted ? RECORDING_PATIENCE : { event: 1, run: 1 };
  const budget = { ...budgetOf(job), steps: patience.run * budgetOf(job).steps };
  const interruptMs = patience.event * sliceMs;
  const silenceMs = isCounted ? Math.max(SILENCE_MS, 3 * budget.cpuMs) : interruptMs + LOST_INTERRUPT_MS;
  const end = await keeper.ask(child, {
    input: () =>
      JSON.stringify({
        ...requestFor(job, code, runs, token),
        budget,
        isCounted,
        interruptMs,
        sendsCompiled,
        sendsRepeats: onRepeat !== undefined,
      } satisfies RunRequest),
    onLine: (line) => reader.read(line),
    signal,
    ...(isDebugged ? {} : { silenceMs }),
  });
  if (end.killed === 'silence' && !isCounted) reader.suspectOpenRun();
  return { ...reader.state, end, heapMb: limits?.heapMb ?? DEFAULT_HEAP_MB };
}

/** How a child is started. */
interface Start {
  readonly script: string;
  readonly child: ChildOptions;
}

const lastStarts = new WeakMap<ChildKeeper, Start & { readonly key: string; readonly code: unknown }>();

/** Checking that a program is up to date takes longer than a short run, so we do it once for a child and its code. */
async function startOf(job: Job, keeper: ChildKeeper, settings: ChildSettings): Promise<Start> {
  const { lab, suites = [], together, implementation: code } = job;
  const program =
    together === undefined || lab.dialect !== undefined
      ? labProgram(lab.id, lab.folder, suites, lab.dialect?.id)
      : labsProgram(together);
  const key = JSON.stringify([program, settings]);
  const last = keeper.isNew || suites.length > 0 ? undefined : lastStarts.get(keeper);
  if (last?.code === code && last.key === key) return last;
  const script = await bundleOf(program);
  const start = { script, child: childOptions(script, settings), key, code };
  lastStarts.set(keeper, start);
  return start;
}

function requestFor(
  job: Job,
  code: JobCode,
  runs: readonly number[],
  token: string,
): Omit<RunRequest, 'budget' | 'isCounted' | 'interruptMs' | 'sendsCompiled'> {
  return {
    kind: 'run',
    token,
    lab: job.lab.id,
    ...code,
    runs: runs.flatMap((run) => job.runs[run] ?? []),
    untilFailure: job.untilFailure === true,
    record: job.record === true,
    recordChoices: job.recordChoices === true,
    explore: job.explore === true,
    inspect: job.inspect === true,
    tellPlaces: job.tellPlaces === true,
    ...(job.debug === undefined ? {} : { debug: { port: DEBUGGER_PORT, ...job.debug } }),
  };
}

/** Callbacks for a child's messages. */
interface Listeners extends Pick<RunJobOptions, 'onRepeat'> {
  readonly onRow: (run: number, row: Row) => void;
  readonly onCpu: (ms: number) => void;
  readonly compiled: (data: string) => void;
}

/** Reads the child's lines. It accepts only lines with the right token, for the requested runs, in order. */
class MessageReader {
  readonly #job: Job;
  readonly #runs: readonly number[];
  readonly #token: string;
  readonly #on: Listeners;
  readonly #defects = new Map<number, string>();
  /** The index in `#runs` of the run that should be in progress. */
  #next = 0;
  #isOpen = false;
  #hang: Attempt['hang'];
  #suspect: Attempt['suspect'];
  #cpuMs = 0;
  #isComplete = false;

  constructor(job: Job, runs: readonly number[], token: string, on: Listeners) {
    this.#job = job;
    this.#runs = runs;
    this.#token = token;
    this.#on = on;
  }

  get state(): Omit<Attempt, 'end' | 'heapMb'> {
    return {
      openRun: this.#isOpen ? this.#runs[this.#next] : undefined,
      hang: this.#hang,
      suspect: this.#suspect,
      isComplete: this.#isComplete,
      hasBegun: this.#next > 0 || this.#isOpen || this.#isComplete,
      defects: this.#defects,
    };
  }

  /** Returns true at the child's last message. */
  read(line: string): boolean {
    const message = parseChildLine(line, this.#token);
    if (message === undefined) return false;
    this.#take(message);
    return 'kind' in message && message.kind === 'end';
  }

  /** Treats the run in progress as if the child had interrupted it. */
  suspectOpenRun(): void {
    this.#stopped({ kind: 'suspect', run: this.#next, cpuMs: this.#cpuMs, eventCpuMs: 0 });
  }

  #take(message: NonNullable<ReturnType<typeof parseChildLine>>): void {
    if (!('kind' in message))
      return this.#defect(this.#next, `the child's answer is malformed: ${firstIssue(message)}`);
    if ('cpuMs' in message && message.cpuMs > this.#cpuMs) {
      this.#on.onCpu(message.cpuMs - this.#cpuMs);
      this.#cpuMs = message.cpuMs;
    }
    switch (message.kind) {
      case 'compiled':
        if (this.#next === 0 && !this.#isOpen) this.#on.compiled(message.data);
        return;
      case 'start':
        if (message.run === this.#next && this.#next < this.#runs.length) this.#isOpen = true;
        return;
      case 'row':
        return this.#row(message);
      case 'hang':
      case 'suspect':
        return this.#stopped(message);
      case 'defect':
        return this.#defect(message.run, message.message);
      case 'repeat':
        return this.#on.onRepeat?.(message);
      case 'end':
        this.#isComplete = !this.#isOpen && this.#suspect === undefined && this.#next === this.#runs.length;
        return;
      case 'lab':
      case 'beat':
        return;
    }
  }

  #isUnderWay(run: number): boolean {
    return this.#isOpen && run === this.#next;
  }

  #close(): number | undefined {
    this.#isOpen = false;
    return this.#runs[this.#next++];
  }

  #row({ run, wallMs, result, places }: Extract<ChildMessage, { kind: 'row' }>): void {
    if (!this.#isUnderWay(run)) return;
    const position = this.#runs[run] ?? -1;
    const asked = this.#job.runs[position];
    if (asked?.test !== result.test || asked.seed !== result.seed) return;
    this.#close();
    this.#on.onRow(position, { ...result, wallMs, ...(places === undefined ? {} : { places }) });
  }

  #stopped(message: Extract<ChildMessage, { kind: 'hang' | 'suspect' }>): void {
    if (!this.#isUnderWay(message.run)) return;
    const run = this.#close();
    if (run === undefined) return;
    if (message.kind === 'hang') this.#hang = { ...message, run };
    else this.#suspect = { ...message, run };
  }

  #defect(run: number, message: string): void {
    if (!this.#isUnderWay(run)) return;
    const position = this.#close();
    if (position !== undefined) this.#defects.set(position, message);
  }
}
